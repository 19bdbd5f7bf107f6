package digest

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/zeebo/xxh3"

	"paxon/register"
)

func TestDG6ALoadedLedgerGoesOn(t *testing.T) {
	for _, has := range []Interval{{1, 2}, {7, 300}, {4000, 70000}} {
		kept := ledger(has.From, has.To, has.From)
		loaded := Load(kept.Stored("d"), "d")
		require.Equal(t, has, loaded.Has())
		require.Equal(t, has.To > 2, loaded.EndsWith(register.Value("usual")))
		require.Equal(t, has.To == 2, loaded.EndsWith(register.Value("other")))
		extend(&loaded, has.To, has.To+5000)
		extend(kept, has.To, has.To+5000)
		require.Equal(t, kept.Stored("d"), loaded.Stored("d"))

		c := clusterOf(&loaded, ledger(has.From, has.To+5000))
		c.exchange(enough)
		require.Equal(t, has.From, c[0].With(2).Differs.From)
	}
}

func TestDG6OtherBytesLoadAsEmpty(t *testing.T) {
	stored := ledger(1, 100).Stored("d")
	others := [][]byte{nil, stored[:len(stored)-1], append(bytes.Clone(stored), 0)}
	others = append(others, ledger(1, 100).Stored("e"))
	for at := 0; at < len(stored); at = 2*at + 1 {
		damaged := bytes.Clone(stored)
		damaged[at] ^= 1
		others = append(others, damaged)
	}
	for i, other := range others {
		require.Zero(t, Load(other, "d"), i)
	}
}

func TestAStoredLedgerHasFormat1(t *testing.T) {
	stored := ledger(3, 5000).Stored("NAME")
	require.Equal(t, "paxon digests 1 NAME\n\x03\x00\x00\x00\x00\x00\x00\x00\x88\x13", string(stored[:31]))
	require.Equal(t, "cfda7a2d643992d5a9be8eb49b5d66d2", fmt.Sprintf("%x", sha256.Sum256(stored))[:32])
}

// The input replaces the first bytes of a stored ledger, and the checksum is made to fit.
func FuzzLoad(f *testing.F) {
	sound := ledger(1, 100).Stored("d")
	f.Add(sound[:64])
	f.Add(append(storedHead("d"), bytes.Repeat([]byte{0xff}, 16)...))
	f.Fuzz(func(t *testing.T, input []byte) {
		require.Zero(t, Load(input[:min(len(input), 1<<10)], "d"))
		stored := bytes.Clone(sound[:len(sound)-8])
		copy(stored, input)
		stored = binary.LittleEndian.AppendUint64(stored, xxh3.Hash(stored))
		g := Load(stored, "d")
		if g.EndsWith(nil); !g.Has().Empty() {
			require.True(t, bytes.Equal(stored, g.Stored("d")))
		}
		clusterOf(&g, ledger(1, 100)).exchange(2)
	})
}
