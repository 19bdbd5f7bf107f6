package tob

import (
	"slices"

	"paxon/process"
	"paxon/register"
)

// A keeper forgets the register of an instance when its own history has the decision durably. A remote
// acceptor has no history, and its copy may be the last durable trace of a decision. So it answers until a
// majority of the keepers has taken a checkpoint beyond the instance. One of these is correct.
//
// The Checkpoint of a remote process is that floor alone. It is durable before any copy goes, and the
// registers are silent below it for ever (trap Q14, docs/traps.md). Heartbeats report it as
// Progress.Stable, so that learners keep the history that an ASK may need.

// RemoteAhead is the Limits.Ahead of an acceptor that keeps no history. It spans two of the longest
// intervals between checkpoints: one that is being released, and one that is being decided meanwhile.
func (l Limits) RemoteAhead() uint64 { return l.Ahead + 2*l.checkpointInterval(l.Clients) }

func (s historyless) retrieve(c Checkpoint) {
	t, floor := s.t, c.Next
	t.remote = &remote{waits: map[Client]*wait{}}
	if t.Roles.assisted() {
		t.remote.auxiliary = auxiliary{known: floor, held: floor, outdated: true}
		t.adoptConfigurations(c)
	}
	t.next, t.checkpoint.durable = floor, floor
	t.Consensus.Forget(floor)
	t.Consensus.Settle(floor)
}

// release raises the floor as far as the heartbeats of the keepers allow.
func (t *TOB) release() {
	var stable []register.Instance
	for _, p := range t.Roles.Keepers {
		stable = append(stable, t.peers[p].durable)
	}
	slices.Sort(stable)
	floor := min(t.next, stable[len(stable)-process.Majority(len(stable))])
	if w := t.remote.waits[t.own]; w != nil {
		floor = min(floor, w.since)
	}
	if t.checkpoint.busy || floor <= t.checkpoint.durable {
		return
	}
	t.checkpoint.busy = true
	if t.Roles.accepts(t.self) {
		t.Consensus.Settle(floor)
	}
	t.store(Checkpoint{Next: floor})
}
