package brokenconsensus

import (
	"time"

	"paxon/consensus"
	"paxon/consensus/consensustest"
	"paxon/register"
	"paxon/seasons"
)

// done is what a propose calls.
type done = func(decision register.Value, ok bool, higher register.Round)

// request is one propose, with everything that a flaw may use.
type request struct {
	k     register.Round
	v     register.Value
	done  done
	sound consensus.Consensus
	reg   register.Register
	host  seasons.Host
}

// proposed makes sound consensus in which only propose is replaced by a flaw.
func proposed(flaw func(r request)) consensustest.Factory {
	return func(h seasons.Host, registers register.Array, _ register.Config) consensus.Array {
		return array{consensus.New(registers), registers, h, flaw}
	}
}

type array struct {
	consensus.Array
	registers register.Array
	host      seasons.Host
	flaw      func(r request)
}

func (a array) At(l register.Instance) consensus.Consensus {
	return instance{a.Array.At(l), a, l}
}

type instance struct {
	consensus.Consensus
	array array
	l     register.Instance
}

func (i instance) Propose(k register.Round, v register.Value, done done) {
	i.array.flaw(request{k, v, done, i.Consensus, i.array.registers.At(i.l), i.array.host})
}

// roundsRestart is Fig. 13 as printed: after a crash, a process uses the rounds of its earlier
// incarnations again (trap 1: rounds that restart; docs/traps.md).
func roundsRestart(r request) {
	k := r.k
	k.Incarnation = 1
	r.sound.Propose(k, r.v, r.done)
}

// readIgnored writes its own value, even if it has read another one.
func readIgnored(r request) {
	r.reg.Read(r.k, func(_ register.Value, ok bool, higher register.Round) {
		if !ok {
			r.done(nil, false, higher)
			return
		}
		r.reg.Write(r.k, r.v, func(ok bool, higher register.Round) { r.done(r.v, ok, higher) })
	})
}

// decidesEarly takes a read for a decision.
func decidesEarly(r request) {
	r.reg.Read(r.k, func(v register.Value, ok bool, higher register.Round) {
		if ok && len(v) == 0 {
			v = r.v
		}
		r.done(v, ok, higher)
	})
}

// ownValue returns its own value, even if another one is decided.
func ownValue(r request) {
	r.sound.Propose(r.k, r.v, func(_ register.Value, ok bool, higher register.Round) {
		r.done(r.v, ok, higher)
	})
}

// inventsValue proposes a value that no caller has proposed.
func inventsValue(r request) { r.sound.Propose(r.k, register.Value("invented"), r.done) }

// alwaysAborts aborts every propose. Agreement holds, and termination does not.
func alwaysAborts(r request) {
	r.host.Clock.After(time.Millisecond, func() { r.done(nil, false, r.k) })
}

// mute proposes, and never calls done.
func mute(r request) {
	r.sound.Propose(r.k, r.v, func(register.Value, bool, register.Round) {})
}

// completesTwice calls done twice.
func completesTwice(r request) {
	r.sound.Propose(r.k, r.v, func(d register.Value, ok bool, higher register.Round) {
		r.done(d, ok, higher)
		r.done(d, ok, higher)
	})
}

// synchronous calls done before Propose has returned.
func synchronous(r request) { r.done(r.v, true, register.Round{}) }

// namelessAbort does not name the round that won.
func namelessAbort(r request) {
	r.sound.Propose(r.k, r.v, func(d register.Value, ok bool, _ register.Round) {
		r.done(d, ok, register.Round{})
	})
}

// deafToCancel goes on with a propose after Cancel.
func deafToCancel(_ seasons.Host, registers register.Array, _ register.Config) consensus.Array {
	return deaf{consensus.New(registers)}
}

type deaf struct{ consensus.Array }

func (a deaf) At(l register.Instance) consensus.Consensus { return deafInstance{a.Array.At(l)} }

type deafInstance struct{ consensus.Consensus }

func (deafInstance) Cancel() {}

// acceptsOwn returns its own last proposal as the value that its copy has accepted.
func acceptsOwn(_ seasons.Host, registers register.Array, _ register.Config) consensus.Array {
	return own{consensus.New(registers), map[register.Instance]register.Value{}}
}

type own struct {
	consensus.Array
	proposed map[register.Instance]register.Value
}

func (a own) At(l register.Instance) consensus.Consensus {
	return ownInstance{a.Array.At(l), a, l}
}

func (a own) Accepted(l register.Instance, k register.Round) (register.Value, bool) {
	v, ok := a.Array.Accepted(l, k)
	if p := a.proposed[l]; ok && p != nil {
		return p, true
	}
	return v, ok
}

type ownInstance struct {
	consensus.Consensus
	array own
	l     register.Instance
}

func (i ownInstance) Propose(k register.Round, v register.Value, done done) {
	i.array.proposed[i.l] = v
	i.Consensus.Propose(k, v, done)
}
