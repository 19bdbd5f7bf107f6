package tob

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
)

// A newcomer pulls the history from instance 1 on. If its beginning is dropped, the newcomer cannot compute
// the table of clients and the configurations. With a machine it installs a snapshot. Otherwise it gets both
// from a peer, and copies the history that is left. Here p1 keeps instances 80 to 99:
//
//	p4 → p1   PULL(L1)
//	p1 → p4   UPDATE(L80+0,next=L100)   p1 cannot help
//	p4 → p1   PULLBASE
//	p1 → p4   BASE(L80,L100)            the Checkpoint at 100; the history of p4 begins at 80
//	p4 → p1   PULL(L80)                 delivered batches have no duplicates, so they need no table
//
// So the history survives the replacement of all processes. The table becomes durable with the first
// checkpoint, from 100 on. A newcomer that crashes before has a history without a table, and asks again.
//
// A cluster that continues a backup begins with a table that does not follow from its history. Its newcomers
// take a BASE even if the history is whole: see Parts.Restored.

// copying is the state of a newcomer whose table of clients is not that of nextBatch.
type copying struct {
	until     register.Instance // The table is that of this instance, 0 once the history is there.
	tableless bool              // A crash has taken the table, or the history cannot give it.
	refusals  int               // So many more times a doubtful BASE is refused.
}

// baseRefusals lets each of a few peers offer its BASE at several heartbeats.
const baseRefusals = 64

// covers reports whether instance l must come from a history, and not from a decision.
func (c copying) covers(l register.Instance) bool { return c.tableless || l < c.until }

// Copying reports whether this process is a newcomer that still copies the history. Its table of clients and
// its configurations are then not those of Next.
func (t *TOB) Copying() bool { return t.copying.covers(t.next) }

// newcomer reports whether this process may skip instances without a snapshot.
func (t *TOB) newcomer() bool { return !t.Images && t.outside() }

// outside reports whether this process joins, and is no member yet.
func (t *TOB) outside() bool {
	c := t.Configurations
	return c.Joins() && !slices.Contains(c.Latest().Members, t.self)
}

func (t *TOB) onPullBase(from process.ID) {
	switch first, _ := t.History.Bounds(); {
	case t.copying.covers(t.next), t.onTheWay(from, t.peer(from).answered):
	case t.assists(from):
		t.answer(from, Base{first, t.Configurations.checkpoint(t.next)})
	default:
		t.answer(from, Base{first, t.table().Checkpoint()})
	}
}

func (t *TOB) onBase(from process.ID, m Base) {
	c := m.Checkpoint
	needed := t.copying.tableless || t.newcomer() && m.First > t.next
	if !needed || !c.Sound() || t.checkpoint.busy || c.Next < max(m.First, t.next, t.copying.until) {
		return
	}
	if t.copying.refusals > 0 && c.doubtful(from) {
		t.copying.refusals--
		return
	}
	t.skipTo(c, max(m.First, t.next))
	t.checkpoint.base = c.Next
	t.Consensus.Settle(t.next)
	t.CheckpointSoon()
	t.pull(from)
}

// doubtful reports whether the BASE of a restored cluster may have a replayed table, as newcomers of earlier
// builds do. Such a table begins without a horizon. A founder's table is never replayed.
func (c Checkpoint) doubtful(from process.ID) bool {
	decided, _ := fromRows(c.Clients)
	_, latest, _ := parseDecided(decided, Configuration{})
	founder := func(h Home) bool { return h.Default }
	return c.Horizon == 0 || !founder(latest.Home(from)) && slices.ContainsFunc(latest.Homes, founder)
}

// copied is follow for an instance below the table.
func (t *TOB) copied(l register.Instance, batch register.Value) (delivered register.Value, messages int) {
	for s := frame.ScanRuns(batch); s.Next(); {
		messages += int(s.Run.Count)
	}
	if l+1 == t.copying.until {
		t.copying = copying{}
	}
	return batch, messages
}

// checkpoint is a Checkpoint with the configurations, and without clients.
func (c *Configurations) checkpoint(next register.Instance) Checkpoint {
	return Checkpoint{Next: next, Clients: toRows(c.decided)}
}
