package tob

import (
	"paxon/process"
	"paxon/register"
)

// This file uses only exported names, as a sequencer outside of this package would.

// Offers is what the broadcast needs of a consensus with a fast round (season fast). Every process may
// propose in that round. Such a propose is an offer: it never aborts, and may decide another batch.
type Offers interface {
	// Elected tells the leader at each Launch, 0 if there is none.
	Elected(leader process.ID)
	// Round returns the fast round, and whether it is open for offers.
	Round() (k register.Round, open bool)
	// Awaits reports to the leader whether an instance that has begun may end without a proposal of its own.
	// It does so for a bounded time.
	Awaits(l register.Instance) bool
	// Pause closes the fast round for a while: at this process, or at all if it leads.
	Pause()
}

// maxLosses is how many batches a process loses before it pauses, and takes classic rounds.
const maxLosses = 2

// offering is the Sequencer of Parts.Offers.
type offering struct {
	Leading
	parts *Parts

	instance register.Instance // Of the offer in flight.
	batch    register.Value    // Nil if there is none.
	losses   int               // The batches that were lost since an offer won.
}

func newOffering(parts *Parts) *offering {
	awaits := func(l register.Instance) bool { return parts.Offers.Awaits(l) }
	return &offering{Awaits: awaits, parts: parts}
}

// Turn offers the messages that wait, if it can. Otherwise they take the classic way.
func (o *offering) Turn(log Log) {
	o.Resign(log)
	o.parts.Offers.Elected(log.Leader())
	if o.instance >= log.Next() || o.offer(log) {
		o.Tend(log)
	} else {
		o.Leading.Turn(log)
	}
}

// Returned counts a loss, also of a classic proposal.
func (o *offering) Returned(log Log, batch register.Value) {
	if log.Undelivered(batch) {
		o.losses++
	}
}

// offer proposes in the fast round, and reports whether it has.
//
// An offer is the only batch that its process has in flight. A later batch could win while an earlier one
// loses. Its messages would then be out of their clients' order, and skipped (trap Q20, docs/traps.md).
func (o *offering) offer(log Log) bool {
	if o.end(log); o.losses >= maxLosses {
		o.losses = 0
		o.parts.Offers.Pause()
	}
	k, open := o.parts.Offers.Round()
	l := max(log.Highest()+1, log.Next())
	if !open || l >= log.Next()+register.Instance(log.Limits().Window) || !log.Waits() ||
		log.Underway() || log.Leads() && log.Forwarded() {
		return false
	}
	batch := log.Take(Own, log.Limits().Batch)
	if len(batch) == 0 {
		return false
	}
	o.instance, o.batch = l, batch
	log.Begin(l)
	o.parts.Consensus.At(l).Propose(k, batch, func(decision register.Value, _ bool, _ register.Round) {
		log.Learn(l, decision)
	})
	return true
}

// end ends an offer whose instance is delivered.
func (o *offering) end(log Log) {
	batch := o.batch
	o.instance, o.batch = 0, nil
	if log.Undelivered(batch) {
		log.Return(batch)
	} else if batch != nil {
		o.losses = 0
	}
}
