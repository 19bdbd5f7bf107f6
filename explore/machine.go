package explore

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	machine "paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
)

// MachineProcesses is the number of processes in a search of a replicated machine.
const MachineProcesses = 3

// CatchingUp is the property that all replicas come to the same instance after the faults, without a new
// command. The epilogue checks it, and that a new command is then applied as well.
const CatchingUp = "Catching up"

// MachineBounds are those of a search of a replicated machine.
type MachineBounds struct {
	Scene Scene
	// Durable makes the machine a state.Durable. With Buffered, only a Sync makes its writes durable.
	Durable, Buffered bool
	// Change breaks the replicas on purpose, unless it is zero.
	Change rig.Change
	// Crashes and Recoveries bound how often the subject of the scene crashes and starts again.
	Crashes, Recoveries int
}

// Check returns an error if the scene cannot be played with a variant.
func (b MachineBounds) Check(v seasons.Variant) error { return planFor(v).checkScene(b.Scene) }

// Machine is the model of a replicated machine on a variant that b.Check accepts. Each
// replica saves its machine after any new instance, and keeps no history beyond that.
func Machine(v seasons.Variant, b MachineBounds) Model {
	s := b.Scene
	c := rig.Config{
		Durable: b.Durable, Flushes: func() bool { return !b.Buffered }, Change: b.Change, Later: later,
		Limits: machine.Limits{Sessions: 2, ResultBytes: 8, ReplyBytes: 16},
		Part:   replica.Config{ImageBytes: 1, Silence: (lending - 1) * time.Second},
	}
	if s.version != nil { // The clocks stand still, and differ.
		c.FirstVersion, c.Version = 1, s.version
		c.Clock = func(h seasons.Host) time.Time { return time.Unix(int64(h.Net.Self()), 0) }
	}
	v = rig.With(v, c)
	m := planFor(v).model(Bounds{Processes: MachineProcesses, Crashes: b.Crashes, Recoveries: b.Recoveries})
	m.Build = func(h *Host) Part { return buildReplicated(h, v, s) }
	m.Symmetric, m.Fragile, m.Tangled = nil, []process.ID{s.subject}, true
	m.Prologue, m.Epilogue = s.prologue, epilogue(s.subject, v.Recovers)
	for i, calls := range s.calls {
		for j, c := range calls {
			m.Calls[i] = append(m.Calls[i], Call{fmt.Sprintf("%s (call %d)", c.Name, j+1), c.Do})
		}
	}
	m.Cut = s.lost
	for _, f := range b.marks(m.Crashes > 0 && m.Recoveries > 0 && !m.Volatile) {
		m.Sometimes = append(m.Sometimes, Mark{f.String(), func(o sim.Observation, _ bool) bool {
			return is(f)(o)
		}})
	}
	return m
}

// marks are those of the scene, and those of a restart between each two of its steps.
func (b MachineBounds) marks(restarts bool) []process.Fact {
	marks := slices.Clone(b.Scene.marks)
	if !restarts {
		return marks
	}
	if b.Scene.version != nil && b.Scene.subject == away { // Its restart completes an upgrade.
		return append(marks, appliedInNewVersion)
	}
	if b.Durable && b.Scene.subject != away {
		marks = append(marks, sim.StartedOnMark)
	} else {
		marks = append(marks, sim.StartedOnImage)
	}
	if b.Scene.subject == away && slices.Contains(marks, process.Fact(sim.ImageInstalled)) {
		marks = append(marks, startedAhead, installResumed)
	}
	if b.Scene.subject == away && b.Durable && !b.Buffered {
		marks = append(marks, sim.StartedHalfRestored)
	}
	return marks
}

// event is a mark that only a search makes.
type event string

const (
	truncated      event = "history truncated"
	startedAhead   event = "start with a machine that is ahead of the broadcast"
	installResumed event = "start between the checkpoint of an image and its history"

	termBegun           event = "term begun"
	appliedInTerm       event = "command of a term applied"
	appliedInNewVersion event = "command of a new version applied"
)

func (e event) String() string     { return string(e) }
func (event) Judge() process.Judge { return nil }

// is tells the observations of a fact.
func is(f process.Fact) func(o sim.Observation) bool {
	return func(o sim.Observation) bool { return o.Of == sim.Noted{Fact: f} }
}

// healing is how many ticks each half of the epilogue takes. It allows for a transfer, and for a loan
// that expires.
const healing = 6 + lending

// epilogue first keeps p3 away, while the others must drop their history (SM5). Then p3 must catch up.
func epilogue(subject process.ID, recovers bool) []Act {
	leader := process.ID(1)
	if subject == leader {
		leader++
	}
	// The links do not retransmit. A change of leaders makes the broadcast send again.
	anew := func(lost loss, at ...process.ID) []Act {
		return slices.Concat(acts(all, elect(0), at...), acts(lost, elect(leader), at...))
	}
	rounds := func(lost loss, at ...process.ID) []Act {
		return slices.Repeat(acts(lost, Call{Do: func(h *Host) {
			giveUp().Do(h)
			tick().Do(h)
			heartbeat().Do(h)
		}}, at...), healing)
	}
	audit := onReplica("", func(r *replicated) { r.replica.Audit(r.replica.Applied()) })
	rest := onReplica("", func(r *replicated) { r.note(rests{r.replica.Applied(), r.tob.Next()}) })
	serve := onReplica("", func(r *replicated) {
		r.note(serves(strings.HasSuffix(string(r.replica.Ledger()), "z ")))
	})
	return slices.Concat(
		[]Act{{Process: subject, Start: recovers, Lost: all}},
		anew(apart(away), 1, 2), rounds(apart(away), 1, 2), acts(all, audit, 1, 2),
		anew(nil, 1, 2, 3), rounds(nil, 1, 2, 3), acts(all, rest, 1, 2, 3),
		acts(nil, submit("z"), subject), acts(all, serve, subject))
}

// rests is the fact that a replica has had the time to catch up.
type rests struct{ applied, delivered register.Instance }

// serves is the fact that a replica has applied its last command, or has not.
type serves bool

func (f rests) String() string      { return fmt.Sprintf("rests before L%d", f.applied) }
func (f serves) String() string     { return fmt.Sprintf("serves(%t)", bool(f)) }
func (rests) Judge() process.Judge  { return &catchingUp{} }
func (serves) Judge() process.Judge { return &catchingUp{} }

// catchingUp is the judge of CatchingUp.
type catchingUp struct{ next register.Instance }

func (*catchingUp) Checks(process.Fact) []string { return []string{CatchingUp} }

func (j *catchingUp) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	switch f := f.(type) {
	case rests:
		if j.next == 0 {
			j.next = f.delivered
		}
		if f != (rests{j.next, j.next}) {
			fail(CatchingUp, "%v has applied all below L%d and delivered all below L%d: expected L%d",
				p, f.applied, f.delivered, j.next)
		}
	case serves:
		if !f {
			fail(CatchingUp, "%v has caught up, but does not apply a new command", p)
		}
	}
}
