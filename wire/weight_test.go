package wire_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/wire"
)

type nested struct {
	Text  string
	Lists [][]uint64
}

func bounded(tb testing.TB, bytes int) *wire.Codec {
	tb.Helper()
	c, err := wire.New(wire.Vmihailenco, nested{}, omega.Heartbeat{})
	require.NoError(tb, err)
	return c.Bounded(bytes)
}

func TestBoundedCountsTheMemoryOfAllLists(t *testing.T) {
	for weight, v := range map[int]any{
		3*24 + 50*8: nested{string(make([]byte, 9000)), [][]uint64{nil, make([]uint64, 50), {}}},
		20*4 + 9*40: omega.Heartbeat{Hears: make([]process.ID, 20), Extras: make([]omega.Extra, 9)},
	} {
		b, err := bounded(t, 1).Append(nil, v)
		require.NoError(t, err)
		decoded, err := bounded(t, weight).Decode(b)
		require.NoError(t, err)
		require.Equal(t, v, decoded)
		_, err = bounded(t, weight-1).Decode(b)
		require.ErrorContains(t, err, "bytes of memory")
	}
}

// A bound only rejects further inputs.
func FuzzBounded(f *testing.F) {
	free, tight := bounded(f, 0), bounded(f, 64)
	for _, v := range []any{nested{"a", [][]uint64{{1}, nil}}, omega.Heartbeat{Extras: []omega.Extra{{}}}} {
		b, err := free.Append(nil, v)
		require.NoError(f, err)
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		want, wrong := free.Decode(b)
		if got, err := tight.Decode(b); err == nil || wrong != nil {
			require.Equal(t, want, got)
			require.Equal(t, wrong == nil, err == nil)
		}
	})
}
