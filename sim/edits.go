package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// DefaultEdits is the Config.Edits of paxon sim.
const DefaultEdits = 5

// Edited reports whether the run of a seed has edits. A third of the seeds do, those that leave 2 when
// divided by 3. The others make the same runs as without Config.Edits. With Config.Joins, all seeds do.
func (c Config) Edited(seed uint64) bool {
	return c.Variant.Fixed == "" && (c.Joins || c.Edits > 0 && seed%3 == 2)
}

// editing is the part of a run that changes its members. It does as an operator does: it calls Edit, starts
// new processes, and switches a process off as soon as that has left.
type editing struct {
	*runner
	spares  int        // The processes after the founders. They join.
	draws   *rand.Rand // Nil if a schedule is played.
	budget  int        // So many edits are still to be drawn.
	layered bool
	joins   *joining // Nil without Config.Joins.

	chain  chain
	held   int // The members of this epoch hold all earlier instances, as an edit has told.
	calls  []*editCall
	named  map[process.ID]bool // The spares that an edit has named.
	left   map[process.ID]bool // They are switched off, or about to be.
	reused map[process.ID]bool // A new machine has taken their number.
	// protected are never killed: see Layered.Protect.
	protected []process.ID
	// proposed are the configurations of the next epoch that leaders have proposed.
	proposed []tob.Configuration
}

func newEditing(r *runner, spares int) *editing {
	return &editing{
		runner: r, spares: spares,
		named: map[process.ID]bool{}, left: map[process.ID]bool{}, reused: map[process.ID]bool{},
	}
}

// spareCount is the number of spares, also of a run without edits.
func (e *editing) spareCount() int {
	if e == nil {
		return 0
	}
	return e.spares
}

// attach begins to follow the world of the runner.
func (e *editing) attach(limits tob.Limits) {
	auxiliary := func(p process.ID) bool { return e.awaited(p) && e.plan.membership.auxiliary(p) }
	e.chain = chain{{
		From: 1, Members: e.plan.roles.KeepersOf(e.founders()), Limits: limits.Agreed(),
		Auxiliaries: e.those(auxiliary),
	}}
	e.plan.medium.found(&e.chain[0], e.config.Disks)
	e.monitor.edits = e
	e.world.turned = func(h *Host) {
		if p, is := h.actor.(*seasons.Process); is && p.TOB().Removed() && !e.left[h.id] {
			e.world.edits.make(ToldRemoved)
			e.release(h.id)
		}
	}
}

// awaited reports whether a process is to run: it is a founder or has been named, and has not left.
func (e *editing) awaited(p process.ID) bool {
	return e == nil || (int(p) <= e.config.Processes || e.named[p]) && !e.left[p]
}

// edit calls Edit at a process, if the faults so far allow every configuration that may come of it. It
// reports whether it has.
func (e *editing) edit(p process.ID, edit tob.Edit) bool {
	h := e.world.Host(p)
	call := &editCall{Edit: edit, by: waiter{p, h.incarnation}, epoch: len(e.chain) - 1, rivals: e.open()}
	if h.up {
		call.Edit = broadcastOf(h).Roles.Assign(edit)
	}
	if !h.up || len(call.rivals) >= mostOpen || !e.permitted(call) {
		return false
	}
	e.record.note(Intervention{Act: ActEdit, Process: p, Edit: edit})
	if slices.ContainsFunc(call.rivals, e.waits) {
		e.world.edits.make(EditsConcurrent)
	}
	e.enter(call)
	for _, q := range slices.Concat(edit.Add, edit.Learn) {
		if e.named[q] = true; e.left[q] {
			e.world.edits.make(RetiredNamed)
		}
	}
	e.world.Call(p, func() {
		e.say(p, "edits: %s", editText(edit))
		broadcastOf(h).Edit(edit, func(c tob.Configuration, err error) {
			e.ended(call, c, err)
			e.perhapsFollow()
		})
	})
	return true
}

// enter makes a call a rival of all earlier ones.
func (e *editing) enter(call *editCall) {
	for _, earlier := range e.calls {
		earlier.rivals = append(earlier.rivals, call)
	}
	e.calls = append(e.calls, call)
}

// release switches a process off for good, because it is said to have left.
func (e *editing) release(p process.ID) {
	if e.left[p] {
		return
	}
	e.demandFree(p)
	e.left[p] = true
	e.markStrangers()
	e.world.At(0, func() { // The process may be in the middle of a turn.
		if e.world.Host(p).up {
			e.say(p, "has left, and is switched off")
			e.world.Crash(p)
		}
	})
	e.world.events.agenda.plan(Intervention{Act: ActKill, Process: p}, 0)
}

// reuse starts a machine with an empty disk under a number that has left. No sound variant gets here.
func (e *editing) reuse(p process.ID) {
	e.world.At(0, func() {
		if h := e.world.Host(p); !h.up {
			h.erase()
			h.incarnation = 0
			e.left[p], e.gone[p], e.crashed[p], e.reused[p] = false, false, false, true
			e.world.Start(p)
		}
	})
	e.world.events.agenda.plan(Intervention{Act: ActStart, Process: p}, 0)
}

// kill takes a process down for good, if the assumptions allow it. It reports whether it has.
func (e *editing) kill(p process.ID) bool {
	// With shared disks one heir is enough for a protected process to leave, and any member may be that heir.
	hasLeft := func(q process.ID) bool { return e.left[q] }
	if slices.Contains(e.protected, p) || e.world.Disks != nil && slices.ContainsFunc(e.protected, hasLeft) {
		return false
	}
	if e.gone[p] || e.left[p] || !e.tolerated(e.possible(), e.outage().with(p, true)) ||
		!e.plan.membership.survives(e, p) {
		return false
	}
	e.record.note(Intervention{Act: ActKill, Process: p})
	e.crashed[p], e.gone[p] = true, true
	if e.world.Host(p).up {
		e.world.Crash(p)
	}
	return true
}

// Operator begins the text of a fact about an edit. The rest is a predicate, such as "edits: add [p4]".
const Operator = "operator: "

// said is a step of the operator, for traces.
type said string

func (said) Judge() process.Judge { return nil }
func (s said) String() string     { return Operator + string(s) }

func (e *editing) say(p process.ID, format string, args ...any) {
	e.monitor.WatchFacts(p).Note(said(fmt.Sprintf(format, args...)))
}

// editText shows an edit, such as "add [p4], remove [p2]".
func editText(e tob.Edit) string {
	var parts []string
	part := func(name string, value any, given bool) {
		if given {
			parts = append(parts, fmt.Sprint(name, " ", value))
		}
	}
	part("add", e.Add, len(e.Add) > 0)
	part("auxiliaries", e.Assist, len(e.Assist) > 0)
	part("learn", e.Learn, len(e.Learn) > 0)
	part("remove", e.Remove, len(e.Remove) > 0)
	part("new disks", len(e.AddDisks), len(e.AddDisks) > 0)
	part("remove disks", e.RemoveDisks, len(e.RemoveDisks) > 0)
	part("leader", e.Leader, e.Leader != 0)
	part("window", e.Limits.Window, e.Limits.Window != 0)
	part("client idle", e.Limits.ClientIdle, e.Limits.ClientIdle != 0)
	part("clients", e.Limits.Clients, e.Limits.Clients != 0)
	if parts == nil {
		return "no change"
	}
	return strings.Join(parts, ", ")
}
