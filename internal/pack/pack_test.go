package pack_test

import (
	"bytes"
	"encoding/hex"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/pack"
)

func TestAnIntegerHasItsShortestForm(t *testing.T) {
	for v, want := range map[uint64]string{
		0: "00", 127: "7f", 128: "cc80", 255: "ccff", 256: "cd0100", 65535: "cdffff", 65536: "ce00010000",
		math.MaxUint32: "ceffffffff", 1 << 32: "cf0000000100000000", math.MaxUint64: "cfffffffffffffffff",
	} {
		b := pack.AppendUint(nil, v)
		require.Equal(t, want, hex.EncodeToString(b))
		got, n := pack.ParseUint(b)
		require.Equal(t, v, got)
		require.Len(t, b, n)
		for cut := range b {
			_, n := pack.ParseUint(b[:cut])
			require.Zero(t, n, "%d bytes of %s", cut, want)
		}
		_, n = pack.ParseBin(b)
		require.Zero(t, n, "%s is no binary", want)
	}
}

func TestABinaryHasItsShortestForm(t *testing.T) {
	for size, want := range map[int]string{
		0: "c400", 255: "c4ff", 256: "c50100", 65535: "c5ffff", 65536: "c600010000",
	} {
		payload, header := bytes.Repeat([]byte{7}, size), pack.BinHeaderSize(size)
		b := pack.AppendBins(nil, payload)
		require.Equal(t, want, hex.EncodeToString(b[:header]))
		require.Equal(t, 2*len(b), pack.BinsSize([][]byte{payload, payload}))
		got, n := pack.ParseBin(b)
		require.Equal(t, payload, got)
		require.Len(t, b, n)
		for _, cut := range []int{0, header - 1, len(b) - 1} {
			_, n := pack.ParseBin(b[:cut])
			require.Zero(t, n, "%d bytes of %s", cut, want)
		}
		_, n = pack.ParseUint(b)
		require.Zero(t, n, "%s is no integer", want)
	}
}

func TestALongerFormOfABinaryIsRead(t *testing.T) {
	for _, empty := range [][]byte{{0xc5, 0, 0}, {0xc6, 0, 0, 0, 0}} {
		_, n := pack.ParseBin(empty)
		require.Len(t, empty, n)
	}
}
