package explore

import (
	"slices"

	"paxon/process"
	"paxon/sim"
)

// Act is one step of a script: a call at one process, and all that follows from it, in one fixed order.
// Storage comes first, then timers, then the oldest message. The act ends when none of these is left.
// A script uses up no bounds, and shows no marks. It cannot use shared disks.
type Act struct {
	Process process.ID
	// Do is the call. It may be nil. It is left out at a process that is down.
	Do func(h *Host)
	// Crash makes the process crash after the call, with all that it has stored. Start then starts a process
	// that is down.
	Crash, Start bool
	// Lost returns true for the messages that never arrive. With nil, all arrive at processes that are up.
	Lost func(from, to process.ID, m process.Message) bool
}

// mostOfAct bounds the choices that follow from one act.
const mostOfAct = 10_000

// player plays scripts.
type player struct {
	*search
	state     state    // Without messages.
	flying    []uint32 // The messages, the oldest first.
	violation *sim.Violation
	trace     *tracer // Nil but in replays.
}

// playerAt begins at a state, whose messages are lost.
func (x *search) playerAt(s state, trace *tracer) *player {
	return &player{search: x, state: slices.Clone(s[:x.at.messages]), trace: trace}
}

// begin is the state after Model.Prologue.
func (x *search) begin(s state, trace *tracer) (state, *sim.Violation) {
	if len(x.model.Prologue) == 0 {
		return s, nil
	}
	p := x.playerAt(s, trace)
	for i := range x.model.Prologue {
		p.play(i)
	}
	return p.state, p.violation
}

// end plays Model.Epilogue. It returns the state of a violation, or else the state given. Many states lead to
// the same one after some acts, so the search remembers those from which the rest has violated nothing.
func (x *search) end(s state, trace *tracer) (state, *sim.Violation) {
	p := x.playerAt(s, trace)
	clear(p.state[x.at.budget:])
	var passed []ending
	var buf []byte
	for i := len(x.model.Prologue); i < len(x.acts); i++ {
		at := ending{act: i}
		at.state, buf = x.hashNamed(p.state, 0, buf[:0])
		if _, known := x.endings.Load(at); known {
			break
		}
		if p.play(i); p.violation != nil {
			return p.state, p.violation
		}
		passed = append(passed, at)
	}
	for _, at := range passed {
		x.endings.Store(at, nil)
	}
	return slices.Clone(s), nil
}

// ending is a state before an act of the epilogue.
type ending struct {
	state Hash
	act   int
}

func (p *player) local(id process.ID) *local { return p.locals.at(p.state[id-1]) }

// play plays the act of a number.
func (p *player) play(i int) {
	a := p.acts[i]
	if a.Do != nil && p.local(a.Process).up {
		p.choose(choice{a.Process, input{kind: act, a: uint32(i)}})
	}
	if l := p.local(a.Process); a.Crash && l.up {
		p.choose(choice{a.Process, input{crash, uint32(l.storing), uint32(l.unforced)}})
	}
	if a.Start && !p.local(a.Process).up {
		p.choose(choice{a.Process, input{kind: start}})
	}
	for range mostOfAct {
		c, some := p.next(a)
		if !some || p.violation != nil {
			return
		}
		p.choose(c)
	}
	p.violation = &sim.Violation{Property: NoPanic, Detail: "the processes never come to rest in a script"}
	p.state[a.Process-1] = p.failed(p.local(a.Process), input{kind: act}, p.violation).id
}

// next is the choice that an act makes now.
func (p *player) next(a Act) (c choice, some bool) {
	for _, id := range p.all {
		switch l := p.local(id); {
		case l.puts > 0:
			return choice{id, input{kind: durable}}, true
		case l.forcing > 0:
			return choice{id, input{kind: forced}}, true
		case len(l.timers) > 0:
			return choice{id, input{kind: fire}}, true
		}
	}
	for len(p.flying) > 0 {
		m := p.messages.at(p.flying[0])
		p.flying = p.flying[1:]
		if p.local(m.to).up && !m.lostBy(a.Lost) {
			return choice{m.to, input{kind: receive, a: m.id}}, true
		}
	}
	return choice{}, false
}

// choose makes a choice, unless a property has fallen.
func (p *player) choose(c choice) {
	if p.violation != nil {
		return
	}
	p.show(p.state, c, p.trace)
	t := p.step(p.local(c.process), c.in)
	t.use(byScript)
	p.state[c.process-1], p.flying = t.to.id, append(p.flying, t.sends...)
	p.violation = p.judge(p.state, t)
}
