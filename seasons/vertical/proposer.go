package vertical

import (
	"math"
	"slices"
	"time"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
)

// proposer is the consensus of all instances at one process.
type proposer struct {
	consensus.Array // Reads and writes a single instance.
	registers       register.Array
	suffix          *register.Suffix
	master          master
	handover        handover
	clock           process.Clock
	witness         process.Witness

	epoch     epoch
	proposals []proposal     // Those that have not returned, oldest first, at most one in each instance.
	decided   register.Value // While the done of a propose runs: its decision.

	timeout   time.Duration // The patience is timeout << doublings.
	doublings int
	watching  bool // The timer is set.
}

// proposal is a call of Propose.
type proposal struct {
	instance register.Instance
	round    register.Round
	value    register.Value
	done     func(decision register.Value, ok bool, higher register.Round)
	started  bool // Its read or write is in flight.
	watched  bool // It was in flight when the timer was set.
}

// rival is the highest ballot that this process knows of.
func (p *proposer) rival() register.Round {
	return p.epoch.ballot.Max(p.epoch.lostTo).Max(p.suffix.Promised(math.MaxUint64))
}

// nextRound is the ballot. If this process knows of a higher one, it is a round above that.
func (p *proposer) nextRound() register.Round {
	k := p.epoch.ballot
	if rival := p.rival(); k.Number == 0 || k.Less(rival) {
		k.Number = rival.Number + 1
	}
	return k
}

func (p *proposer) propose(o proposal) {
	if p.epoch.ballot.Less(o.round) {
		p.begin(o.round)
	}
	p.proposals = append(p.proposals, o)
	switch {
	case p.outdated(o):
		p.clock.After(0, p.resume) // Done must not run before Propose returns.
	case p.epoch.open:
		p.start(&p.proposals[len(p.proposals)-1])
	}
}

// begin begins epoch k. The proposals in flight stop now, and abort when the master has answered.
func (p *proposer) begin(k register.Round) {
	for i, o := range p.proposals {
		p.Array.At(o.instance).Cancel()
		p.proposals[i].started, p.proposals[i].watched = false, false
	}
	p.handover.cancel()
	p.epoch = epoch{ballot: k}
	p.witness.Note(register.SuffixInvoked{From: p.handover.next, Round: k})
	p.master.add(k, func(earlier lineage, m members, higher register.Round) {
		if p.epoch.lostTo = higher; !higher.IsZero() {
			p.resume()
			return
		}
		p.epoch.earlier, p.epoch.members = earlier, m
		p.witness.Note(begins{k, m, earlier})
		p.suffix.Read(k, p.handover.next, func(ok bool, higher register.Round) {
			if p.epoch.ballot == k {
				p.opened(ok, higher)
			}
		})
	})
}

// opened takes the outcome of READALL.
func (p *proposer) opened(ok bool, higher register.Round) {
	e := &p.epoch
	e.open, e.lostTo = ok, higher
	if ok && e.earlier.with(e.members) != lineage(e.members) {
		p.handover.ask(e.ballot, e.members, p.suffix.Unused(), func() {
			p.witness.Note(completes{e.ballot, e.members, p.suffix.Unused()})
			p.master.complete(e.ballot, e.members)
		})
	}
	p.resume()
}

func (p *proposer) outdated(o proposal) bool { return o.round.Less(p.epoch.ballot.Max(p.epoch.lostTo)) }

// resume starts or aborts the proposals that wait. The caller of an aborted one may begin another epoch.
func (p *proposer) resume() {
	due := func(o proposal) bool { return !o.started && (p.epoch.open || p.outdated(o)) }
	for i := slices.IndexFunc(p.proposals, due); i >= 0; i = slices.IndexFunc(p.proposals, due) {
		if o := p.proposals[i]; p.outdated(o) {
			p.drop(o.instance, o.instance+1)
			o.done(nil, false, p.epoch.ballot.Max(p.epoch.lostTo))
		} else {
			p.start(&p.proposals[i])
		}
	}
}

// start leaves the read out if READALL has found the instance empty.
func (p *proposer) start(o *proposal) {
	l, done := o.instance, o.done
	ends := func(decision register.Value, ok bool, higher register.Round) {
		p.drop(l, l+1)
		p.epoch.lostTo, p.decided = p.epoch.lostTo.Max(higher), decision
		done(decision, ok, higher)
		p.decided = nil
	}
	if o.started = true; p.suffix.Empty(l) {
		consensus.Write(p.registers.At(l), o.round, o.value, ends)
	} else {
		p.Array.At(l).Propose(o.round, o.value, ends)
	}
	p.watch()
}

// watch begins a new epoch if a proposal stays in flight for the patience. A member has probably failed.
func (p *proposer) watch() {
	if p.watching || !slices.ContainsFunc(p.proposals, func(o proposal) bool { return o.started }) {
		return
	}
	p.watching = true
	for i, o := range p.proposals {
		p.proposals[i].watched = o.started
	}
	p.clock.After(p.timeout<<p.doublings, func() {
		p.watching = false
		if !slices.ContainsFunc(p.proposals, func(o proposal) bool { return o.watched }) {
			p.doublings = max(p.doublings-1, 0)
			p.watch()
			return
		}
		k := p.epoch.ballot
		k.Number = p.rival().Number + 1
		p.doublings++
		p.begin(k)
	})
}

func (p *proposer) Settle(next register.Instance) {
	p.drop(0, next)
	p.Array.Settle(next)
	p.handover.settle(next)
}

func (p *proposer) Forget(below register.Instance) {
	p.drop(0, below)
	p.Array.Forget(below)
	p.handover.settle(below)
}

// drop removes the proposals of the instances in [from, below).
func (p *proposer) drop(from, below register.Instance) {
	p.proposals = slices.DeleteFunc(p.proposals, func(o proposal) bool {
		return from <= o.instance && o.instance < below
	})
}

func (p *proposer) At(l register.Instance) consensus.Consensus { return instance{p, l} }

type instance struct {
	proposer *proposer
	l        register.Instance
}

func (i instance) Propose(
	k register.Round, v register.Value,
	done func(decision register.Value, ok bool, higher register.Round),
) {
	i.Cancel()
	i.proposer.propose(proposal{instance: i.l, round: k, value: v, done: done})
}

func (i instance) Cancel() {
	i.proposer.drop(i.l, i.l+1)
	i.proposer.Array.At(i.l).Cancel()
}
