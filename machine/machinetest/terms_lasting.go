package machinetest

import (
	"slices"
	"strings"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
	"paxon/process"
)

// A random run with terms ends with faults that do not heal. All replicas campaign and send commands
// meanwhile. Their answers tell which replicas serve, so the check of SM8 believes no report.

// ordeal is that last part of a run.
type ordeal struct {
	*hunt
	timeout time.Duration // TermTimeout, as the replicas count it.

	asked  map[process.ID]time.Duration // When the plain command that still waits was sent.
	failed map[process.ID]time.Duration // When the replica last did not serve.
	worked time.Duration                // When the newest command was sent that the machine of its job has.
	sent   []jobCommand                 // Those after worked.
	slow   map[process.ID]time.Duration // How long an applier takes for an instance.
}

// jobCommand is a command of a term. Its job may see it by an image, and get no result.
type jobCommand struct {
	at      time.Duration
	replica *rig.Replica
	word    string // As a rig.Ledger has it.
}

const (
	// round is the time between two commands of a replica.
	round = moment / 2
	// prompt is the time in which a replica that serves answers a command.
	prompt = moment
	// blocked is the time of an applier that never returns.
	blocked = time.Hour
)

// endure checks SM8 under one or two lasting faults.
func (h *hunt) endure() {
	t := &ordeal{
		hunt: h, timeout: max(h.rig.Part.TermTimeout, 2*moment),
		asked: map[process.ID]time.Duration{}, failed: map[process.ID]time.Duration{},
		slow: map[process.ID]time.Duration{},
	}
	usual := h.delay
	h.delay = func(p process.ID, w rig.Work) time.Duration {
		if w == rig.Apply && t.slow[p] > 0 {
			return t.slow[p]
		}
		return usual(p, w)
	}
	if !t.watch(0) {
		return
	}
	holder, term := t.holder()
	victim, alone := t.anyKeeper(), t.Random.IntN(3) > 0
	if t.Random.IntN(3) > 0 {
		victim = holder
	}
	if t.strike(victim); !alone {
		t.strike(t.anyKeeper())
	}
	if !t.watch(t.timeout) || !alone || victim == holder || t.slow[victim] == 0 {
		return
	}
	if r := t.replicas[holder]; r != nil && r.Difference() != nil { // The run's deviant is a second fault.
		return
	}
	t.Checks(Steady)
	if _, now := t.holder(); now != term {
		t.Fail(Steady, "%v has lost term %d, although only the machine of %v is slow", holder, term, victim)
	}
	t.at(holder, (*rig.Replica).Withdraw)
	t.pass(round)
	if next, _ := t.holder(); next == victim {
		t.Fail(rig.Working, "%v has claimed a term, although it is at L%d of L%d",
			victim, t.replicas[victim].Applied(), t.delivered())
	}
	t.watch(0)
}

func (t *ordeal) anyKeeper() process.ID {
	up := slices.Collect(t.up())
	return up[t.Random.IntN(len(up))].Self()
}

// holder returns the last term that a replica has applied.
func (t *ordeal) holder() (p process.ID, term uint64) {
	for r := range t.up() {
		if last := r.Agreed().Term; last.Number > term {
			p, term = last.Holder, last.Number
		}
	}
	return p, term
}

// strike cuts a link of a process, often that to its leader, or pauses it, or holds its applier up.
func (t *ordeal) strike(p process.ID) {
	switch kind := t.Random.IntN(6); {
	case kind < 3 && t.config.Faults.Partitions:
		q, _ := t.replicas[p].Part().TOB().Leader.Leader()
		if q == 0 || q == p || kind == 0 {
			q = t.anyKeeper()
		}
		ways := 1 + t.Random.IntN(3)
		t.World.Cut(p, q, p != q && ways&1 > 0)
		t.World.Cut(q, p, p != q && ways&2 > 0)
	case kind == 3 && t.config.Faults.Delay:
		t.World.Pause(p, t.within(2*t.limit()), t.Random.IntN(2) == 0)
	case kind%2 == 0:
		t.slow[p] = blocked
	default:
		t.slow[p] = moment + t.within(moment)
	}
}

// limit is how long a majority may serve without a job. The holder notices its trouble, and a candidate
// doubts. The probe, the claim and the job's command each take their time.
func (t *ordeal) limit() time.Duration { return 2*t.timeout + 4*prompt }

// watch goes on until a job sees a command applied that it has sent after a while, and reports whether
// one does. It gives up if too few replicas serve.
func (t *ordeal) watch(while time.Duration) bool {
	begun := t.World.Now()
	for t.worked <= begun+while {
		if t.World.Now() > begun+while+2*t.limit() || !t.Await(0, func() bool { return true }) {
			return false
		}
		for r := range t.up() {
			t.use(r)
		}
		t.pass(round) // It lasts until the next event, which may be the end of a pause.
		for p, sent := range t.asked {
			if t.World.Now()-sent >= prompt {
				t.failed[p] = t.World.Now()
			}
		}
		for _, c := range t.sent {
			if strings.Contains(string(c.replica.Ledger()), c.word) {
				t.worked = c.at
			}
		}
		t.sent = slices.DeleteFunc(t.sent, func(c jobCommand) bool { return c.at <= t.worked })
		t.Checks(rig.Working)
		since := t.World.Now() - t.limit()
		if serving, enough := t.serving(since); enough && since > max(begun, t.worked) {
			holder, term := t.holder()
			t.Fail(rig.Working, "%v have served for %v, but no job sees a command applied: %v has term %d",
				serving, t.limit(), holder, term)
			return false
		}
	}
	return true
}

// use makes a replica campaign, and send its commands of a round.
func (t *ordeal) use(r *rig.Replica) {
	p, now := r.Self(), t.World.Now()
	if !r.Serving() {
		t.failed[p] = now
		t.at(p, (*rig.Replica).Withdraw)
		return
	}
	if _, waits := t.asked[p]; !waits {
		t.asked[p] = now
		t.submit(p, func(state.Outcome) { delete(t.asked, p) }, t.entry(state.Ticket{}))
	}
	if t.at(p, (*rig.Replica).Campaign); r.Term() > 0 {
		e := t.inTerm(r.Term())
		t.sent = append(t.sent, jobCommand{now, r, string(e.Command) + " "})
		t.submit(p, nil, e)
	}
}

// serving returns the members that have served since a time, and whether they are a majority of those with
// a replica.
func (t *ordeal) serving(since time.Duration) (serving []process.ID, enough bool) {
	for r := range t.up() {
		members := t.config.Variant.Roles.KeepersOf(r.Part().TOB().Configurations.Latest().Members)
		if slices.Contains(members, r.Self()) && t.failed[r.Self()] < since {
			serving = append(serving, r.Self())
			enough = len(serving) >= process.Majority(len(members))
		}
	}
	return serving, enough
}
