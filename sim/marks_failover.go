package sim

import (
	"paxon/omega"
	"paxon/omega/failover"
)

// FailoverMark is a Mark of runs with failover.
type FailoverMark uint8

// The marks of failover.
const (
	LeaderResigned FailoverMark = iota // A process left its leader because that had resigned.
	HintObeyed                         // It left its leader because of a hint.
	HintFalse                          // That leader was up.
	LeaderDeposed                      // It left its leader because a quorum had found that silent.
	LeaderPardoned                     // A deposed process dropped its demerits.
	LeaseReleased                      // A RELEASE of the season lease arrived.
)

// String names what happened.
func (m FailoverMark) String() string {
	return [...]string{
		LeaderResigned: "leader resigned", HintObeyed: "hint obeyed", HintFalse: "false hint obeyed",
		LeaderDeposed: "leader deposed", LeaderPardoned: "deposed process pardoned",
		LeaseReleased: "lease released",
	}[m]
}

// FailoverMarks counts how often each FailoverMark was made.
type FailoverMarks struct{ tally[FailoverMark] }

// Add adds the counts of o.
func (m *FailoverMarks) Add(o *FailoverMarks) { m.add(&o.tally) }

// FailoverMarks returns the counts so far. They are zero without World.Marks.
func (w *World) FailoverMarks() FailoverMarks { return w.failover }

// SometimesInFailover is Sometimes for the marks of failover. It is empty if the runs have none.
func SometimesInFailover(c Config, part Part) []FailoverMark {
	if !c.FailsOver(1) {
		return nil
	}
	return demanded[FailoverMark](planFor(c.Variant).demands(part, c.Liars))
}

// failovers needs the marks of failover. A pardon is rare: an edit must prefer a deposed process.
func (d *demands) failovers(p *plan) {
	if d.part != OfBroadcast {
		return
	}
	d.need(LeaderResigned, HintObeyed, HintFalse, LeaderDeposed)
	if p.undeposed {
		d.waive(LeaderDeposed)
	}
	if leases(p.parts) {
		d.need(LeaseReleased)
	}
}

// mark marks the news in a heartbeat.
func (n *heartbeats) mark(s failover.Standing) {
	w := n.monitor.world
	if s.Left != n.left {
		switch n.left = s.Left; s.Left.Cause {
		case omega.Resigned:
			w.failover.make(LeaderResigned)
		case omega.Silent:
			w.failover.make(LeaderDeposed)
		case omega.Disconnected:
			if w.failover.make(HintObeyed); w.Host(s.Left.Process).up {
				w.failover.make(HintFalse)
			}
		default:
		}
	}
	for _, r := range s.Records {
		if r.Process == n.Self() && r.Pardoned && r.Times > n.pardoned {
			n.pardoned = r.Times
			w.failover.make(LeaderPardoned)
		}
	}
}
