package tob

import (
	"fmt"
	"maps"
	"slices"

	"paxon/register"
)

// A process cannot pull instances that the others have dropped. Its application may get a snapshot instead:
// the effect of all instances below N, with the Checkpoint at N. The snapshot must be durable first. Then:
//
//  1. The Checkpoint is stored.
//  2. The history begins at N. After a crash, retrieve repeats this step.
//  3. The registers below N are forgotten. All others keep their promises.

// Install skips to the checkpoint of a snapshot, and then calls done. It needs Parts.Images. It returns false
// and does nothing while another checkpoint is in flight, or if nothing is left to skip.
//
// Deliver is not called for the skipped instances. A waiting message that they have delivered ends as
// Forgotten. If they have forgotten its client, it ends as Expired.
func (t *TOB) Install(c Checkpoint, done func()) (begun bool) {
	if t.checkpoint.busy || c.Next <= t.next {
		return false
	}
	t.checkpoint.busy = true
	stored := func() {
		if c.Next > t.next {
			t.skipTo(c, c.Next)
		}
		t.checkpoint = checkpointing{durable: c.Next, from: c.Next, bytes: t.checkpoint.bytes}
		t.Consensus.Forget(c.Next)
		t.Consensus.Settle(t.next)
		done()
	}
	if t.Disk == nil {
		t.History.Force(stored) // Done must not run before Install returns.
	} else {
		t.Disk.Put(checkpointKey, c, stored)
	}
	return true
}

// skipTo replaces the state that follows from the delivered instances. The history goes on at first, which is
// at most c.Next.
func (t *TOB) skipTo(c Checkpoint, first register.Instance) {
	for l := t.next; l <= t.highest && len(t.open) > 0; l++ {
		t.cancel(l)
	}
	if first > t.next {
		t.beginHistory(first)
	}
	unheard := len(t.Configurations.Latest().Members) == 0 // This process has never known a leader.
	t.adopt(c)
	t.highest = max(t.highest, t.next-1)
	maps.DeleteFunc(t.awaiting, func(l register.Instance, _ decided) bool { return l < t.next })
	maps.DeleteFunc(t.lastRound, func(l register.Instance, _ uint64) bool { return l < t.next })
	if t.next, t.copying = first, (copying{}); first < c.Next {
		t.copying.until = c.Next
	}
	if t.Configurations.changed {
		t.Configurations.notify()
	}
	// The skipped instances may have delivered the messages of a forgotten client. With renameOwn, they would
	// be delivered again (trap A9, docs/traps.md).
	if t.clients.Forgotten(t.own) && !unheard {
		t.newOwn()
	}
	for _, q := range slices.Clone(t.pool.All) {
		for len(q.Entries) > 0 && q.Entries[0].Last() <= t.clients.Last(q.Client) {
			e := t.pool.Remove(q)
			t.finish(e, e.First, Outcome{Status: Forgotten})
		}
	}
	t.caughtUp()
}

func (t *TOB) beginHistory(next register.Instance) {
	h, ok := t.History.(Beginner)
	if !ok || !t.Images && !t.Configurations.Joins() {
		panic(fmt.Sprintf("tob: a snapshot for a %T: expected Parts.Images and a Beginner", t.History))
	}
	h.Begin(next)
}
