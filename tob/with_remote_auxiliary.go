package tob

import (
	"math"
	"slices"

	"paxon/process"
	"paxon/register"
)

// An auxiliary is a remote acceptor (with_remote.go, with_remote_release.go) that stores nothing in a stable
// period. It delivers no configurations, so it asks for them. Here p1 and p3 are the members, and p2 is the
// auxiliary:
//
//	p1 → p2   HEARTBEAT, stable=1025    p2 knows the configurations only as of L1
//	p2 → p1   PULLBASE
//	p1 → p2   BASE(L1,L1030)            the configurations as of L1030, without clients
//	p3 → p2   HEARTBEAT, stable=1025    all members have a checkpoint: the floor of p2 is L1025
//
// A member takes a checkpoint when a configuration comes into force, so the auxiliaries hear of it soon.
//
// The copies are silent below the floor, and the admission window begins there. That needs no fsync: after a
// crash, the copies answer again with all that they have promised. The floor is stored only before copies are
// dropped (trap Q14, docs/traps.md), and with new configurations.

// auxiliary is the state of an auxiliary. It is zero at other remote processes.
type auxiliary struct {
	known    register.Instance // The configurations are those of this instance, or later ones.
	held     register.Instance // All members have the instances below durably.
	unstored bool              // The last checkpoint has older configurations.
	// outdated says that the leader has not answered an ASK of this incarnation. The keepers may have dropped
	// history up to a floor that the crash has taken. Until then, wait.since is too low to prove that a
	// dropped instance has not delivered the process's own messages. So these are withheld.
	outdated bool
}

// released is the Progress.Stable of a remote process. No ASK needs the history below it.
func (t *TOB) released() register.Instance {
	w := t.remote.waits[t.own]
	switch {
	case !t.Roles.assisted():
		return t.checkpoint.durable
	case w != nil:
		return min(t.remote.held, w.since)
	}
	return t.remote.held
}

// updated takes the standing of the own client from a learner, and reports whether it counts.
func (t *TOB) updated(from process.ID) bool {
	r := t.remote
	if w := r.waits[t.own]; r.outdated && from == t.leader && w != nil {
		r.outdated, w.since = false, t.next
	}
	return !r.outdated
}

// assist follows a heartbeat at an auxiliary.
func (t *TOB) assist(from process.ID) {
	a, o := &t.remote.auxiliary, t.peer(from)
	if t.Roles.keeps(from) && (o.durable > a.known || !slices.Contains(t.Configurations.All(), from)) {
		t.Net.Send(from, PullBase{})
	}
	t.raiseFloor()
}

// raiseFloor gives up the instances that all members have durably. It does not wait for a member that lags
// by nearly an interval between checkpoints. The admission window would close before the member is demoted.
func (t *TOB) raiseFloor() {
	a, latest := &t.remote.auxiliary, &t.Configurations.view.Value.latest
	if len(latest.Members) == 0 {
		return
	}
	least, most := register.Instance(math.MaxUint64), register.Instance(0)
	for _, p := range latest.Members {
		stable := min(t.peer(p).durable, a.known)
		least, most = min(least, stable), max(most, stable)
	}
	interval := t.Limits.checkpointInterval(t.Limits.Clients)
	slack := register.Instance(interval - min(interval, latest.Limits.Window))
	a.held = max(a.held, least)
	floor := max(a.held, most-min(most, slack), t.checkpoint.durable)
	t.Consensus.Settle(floor)
	drops := floor > t.checkpoint.durable && t.Consensus.Highest() >= t.checkpoint.durable
	if (drops || a.unstored) && !t.checkpoint.busy {
		t.checkpoint.busy, a.unstored = true, false
		t.store(t.Configurations.checkpoint(floor))
	}
}

// receive takes only configurations. All other messages are for keepers.
func (s historyless) receive(_ process.ID, m Message) (accepted bool) {
	t := s.t
	switch m := m.(type) {
	case Farewell:
		t.onFarewell(m)
	case Base:
		if !t.Roles.assisted() || !m.Checkpoint.Sound() {
			return true
		}
		a := &t.remote.auxiliary
		if t.adoptConfigurations(m.Checkpoint) {
			a.unstored = true
			t.reconfigured(t.next)
			t.Configurations.notify()
		}
		a.known = max(a.known, m.Checkpoint.Next)
		t.advance(a.known)
		t.raiseFloor()
	}
	return true
}

// adoptConfigurations takes those of a checkpoint, if they are newer.
func (t *TOB) adoptConfigurations(c Checkpoint) (newer bool) {
	v := &t.Configurations.view.Value
	decided, _ := fromRows(c.Clients)
	current, latest, ok := parseDecided(decided, v.founding)
	if newer = !ok || current.Epoch > v.current.Epoch || latest.Epoch > v.latest.Epoch; newer {
		t.Configurations.adopt(decided)
	}
	return newer
}

// Assign returns the edit with the auxiliaries of Add in Assist.
func (r *Roles) Assign(e Edit) Edit { return assigned(e, r.assists) }
