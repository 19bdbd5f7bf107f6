package vertical

import (
	"slices"
	"time"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/internal/ballots"
)

// proposer is the consensus of all instances at one process. A proposal is pending until it returns.
type proposer struct {
	ballots.Proposer[flight]
	master   master
	handover handover
	clock    process.Clock
	witness  process.Witness

	epoch   epoch
	decided register.Value // While the done of a propose runs: its decision.

	timeout   time.Duration // The patience is timeout << doublings.
	doublings int
	watching  bool // The timer is set.
}

type proposal = ballots.Proposal[flight]

// flight is how far a proposal has come.
type flight struct {
	started bool // Its read or write is in flight.
	watched bool // It was in flight when the timer was set.
}

// rival is the highest ballot that this process knows of.
func (p *proposer) rival() register.Round {
	return p.epoch.ballot.Max(p.epoch.lostTo).Max(p.Promised())
}

// nextRound is tob.Parts.Ballot.
func (p *proposer) nextRound() register.Round { return p.Next(p.epoch.ballot, p.epoch.lostTo) }

// Propose starts a proposal once the epoch of its round is open.
func (p *proposer) Propose(o proposal) {
	if p.epoch.ballot.Less(o.Round) {
		p.begin(o.Round)
	}
	p.Pending = append(p.Pending, o)
	switch {
	case p.outdated(o):
		p.clock.After(0, p.resume) // Done must not run before Propose returns.
	case p.epoch.open:
		p.start(&p.Pending[len(p.Pending)-1])
	}
}

// begin begins epoch k. The proposals in flight stop now, and abort when the master has answered.
func (p *proposer) begin(k register.Round) {
	for i, o := range p.Pending {
		p.Array.At(o.Instance).Cancel()
		p.Pending[i].State = flight{}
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
		p.Suffix.Read(k, p.handover.next, func(ok bool, higher register.Round) {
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
		p.handover.ask(e.ballot, e.members, p.Suffix.Unused(), func() {
			p.witness.Note(completes{e.ballot, e.members, p.Suffix.Unused()})
			p.master.complete(e.ballot, e.members)
		})
	}
	p.resume()
}

func (p *proposer) outdated(o proposal) bool { return o.Round.Less(p.epoch.ballot.Max(p.epoch.lostTo)) }

// resume starts or aborts the proposals that wait. The caller of an aborted one may begin another epoch.
func (p *proposer) resume() {
	due := func(o proposal) bool { return !o.State.started && (p.epoch.open || p.outdated(o)) }
	for i := slices.IndexFunc(p.Pending, due); i >= 0; i = slices.IndexFunc(p.Pending, due) {
		if o := p.Pending[i]; p.outdated(o) {
			p.Drop(o.Instance, o.Instance+1)
			o.Done(nil, false, p.epoch.ballot.Max(p.epoch.lostTo))
		} else {
			p.start(&p.Pending[i])
		}
	}
}

// start leaves the read out if READALL has found the instance empty.
func (p *proposer) start(o *proposal) {
	l, done := o.Instance, o.Done
	ends := func(decision register.Value, ok bool, higher register.Round) {
		p.Drop(l, l+1)
		p.epoch.lostTo, p.decided = p.epoch.lostTo.Max(higher), decision
		done(decision, ok, higher)
		p.decided = nil
	}
	if o.State.started = true; p.Suffix.Empty(l) {
		consensus.Write(p.Registers.At(l), o.Round, o.Value, ends)
	} else {
		p.Array.At(l).Propose(o.Round, o.Value, ends)
	}
	p.watch()
}

// watch begins a new epoch if a proposal stays in flight for the patience. A member has probably failed.
func (p *proposer) watch() {
	if p.watching || !slices.ContainsFunc(p.Pending, func(o proposal) bool { return o.State.started }) {
		return
	}
	p.watching = true
	for i, o := range p.Pending {
		p.Pending[i].State.watched = o.State.started
	}
	p.clock.After(p.timeout<<p.doublings, func() {
		p.watching = false
		if !slices.ContainsFunc(p.Pending, func(o proposal) bool { return o.State.watched }) {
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
	p.Proposer.Settle(next)
	p.handover.settle(next)
}

func (p *proposer) Forget(below register.Instance) {
	p.Proposer.Forget(below)
	p.handover.settle(below)
}
