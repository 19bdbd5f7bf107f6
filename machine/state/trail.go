package state

import (
	"slices"
	"sort"

	"paxon/register"
	"paxon/tob"
)

// Progress is how far an Applier has come.
type Progress struct {
	Next    register.Instance // See Applier.Next.
	Entries uint64
	Sum     uint64
	Bytes   int64 // Of the history that this incarnation has applied.
	// Synced is the instance of a Durable machine's stored head, and 0 for other machines.
	Synced    register.Instance
	MarkBytes int
	// Cut is the last cut, 0 if there is none. With Held, the applier waits there for Applier.Pass.
	Cut  register.Instance
	Held bool

	Agreed Agreed
	Digest Digest // The last one of this incarnation.
	Floor  Floor
	Moved  register.Instance // See tob.Restores.Moved.
	// Proven says that the state comes from an image that this build has written, with the version in force.
	Proven bool
}

// Trail is the progress of an Applier, with the sum after each recent entry. It is a copy, so that the event
// loop never waits for the machine.
type Trail struct {
	Progress
	first  uint64   // The count of entries that sums[0] follows.
	sums   []uint32 // Their low halves.
	starts []start  // The instances that have those entries.
}

// start says how many entries were before an instance.
type start struct {
	instance register.Instance
	entries  uint64
}

// A Trail drops its older half when it reaches one of these lengths.
const (
	trailEntries   = 1 << 21
	trailInstances = 1 << 16
)

// Follow updates the trail. The caller calls it after each change of the Applier.
func (t *Trail) Follow(a *Applier) {
	switch {
	case a.order == nil:
		*t = Trail{}
	case len(a.sums) > 0:
		t.starts = append(t.starts, start{a.last.Instance, t.Entries})
		t.sums = append(t.sums, a.sums...)
	case t.Next == 0 || t.Entries != a.entries || t.Sum != a.sum:
		*t = Trail{first: a.entries, sums: []uint32{uint32(a.sum)}}
	}
	a.sums = a.sums[:0]
	t.Progress = Progress{
		a.Next(), a.entries, a.sum, a.bytes, a.synced.next, a.markBytes, a.cuts.last, a.cuts.held,
		a.agreed, a.digest, a.floor, a.config.Restores.Moved(),
		a.proof == proof{true, a.agreed.Version},
	}
	if len(t.sums) >= trailEntries || len(t.starts) >= trailInstances {
		t.starts = slices.Delete(t.starts, 0, len(t.starts)/2)
		t.sums = slices.Delete(t.sums, 0, int(t.starts[0].entries-t.first))
		t.first = t.starts[0].entries
	}
}

// Sums copies at most so many sums. They begin with the one after first entries, which is from or the oldest
// that is kept.
func (t *Trail) Sums(from uint64, most int) (first uint64, sums []uint32) {
	first = max(from, t.first)
	sums = t.sums[min(first-t.first, uint64(len(t.sums))):]
	return first, slices.Clone(sums[:min(most, len(sums))])
}

// Position is that of the n-th entry, counted from 1. For an entry before the trail it is a later one.
func (t *Trail) Position(n uint64) tob.Position {
	i := sort.Search(len(t.starts), func(i int) bool { return t.starts[i].entries >= n })
	switch {
	case i > 0:
		return tob.Position{Instance: t.starts[i-1].instance, Offset: uint32(n - 1 - t.starts[i-1].entries)}
	case len(t.starts) > 0:
		return tob.Position{Instance: t.starts[0].instance}
	}
	return tob.Position{Instance: t.Next}
}
