package torture

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/history"
	"paxon/tob"
)

// TestReadsShareEntries wants a repeated read to take no memory, and a differing one recorded as it came.
func TestReadsShareEntries(t *testing.T) {
	entry := func(offset uint32, value string) history.Entry {
		return history.Entry{At: tob.Position{Instance: 1, Offset: offset}, Value: value}
	}
	a, b, c := entry(0, "a"), entry(1, "b"), entry(2, "c")
	reads := [][]history.Entry{{a, b}, {b, c}, {a, c}, {a, entry(1, "x")}, {c, a}, nil, {a, b, c}, {a, b, c}}
	var r recorder
	for _, entries := range reads {
		r.add(history.Operation{Kind: history.Read, Entries: slices.Clone(entries)})
	}
	all := r.all()
	for i, entries := range reads {
		require.Equal(t, entries, all[i].Entries)
	}
	require.Same(t, &all[6].Entries[0], &all[7].Entries[0])
}
