package quepaxa

import (
	"maps"
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Season replaces consensus by that of QuePaxa, and lets every process hedge.
func Season() seasons.Season {
	return seasons.Season{
		Name:    "quepaxa",
		Assumes: "stable storage, a correct majority, and links whose delays do not depend on the priorities",
		Takes: []seasons.Claim{
			seasons.Sequencing, seasons.Phase1, seasons.LowestRound, seasons.Acceptors, seasons.WholeValues,
		},
		Needs:   []seasons.Claim{seasons.StableStorage, seasons.MajorityQuorums, seasons.FixedAcceptors},
		Departs: "quepaxa has recorders in place of registers, and every process may propose",
		Apply:   apply,
	}
}

func apply(regular seasons.Variant) seasons.Variant {
	v := regular
	v.Asymmetric = true // Origins break ties, and the delays differ.
	// Each step of each proposer carries a batch.
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.NoRounds, seasons.ManyCopies)
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[message]{
		Name: "quepaxa", Messages: []message{record{}, recorded{}}, Records: []process.Record{summary{}},
		WaitingEach: 2, New: retrieve,
	})
	v = v.Replacing(v.Consensus)
	v.Consensus = func(h seasons.Host, _ register.Array, c register.Config) consensus.Array {
		q := seasons.Meet[part](h)
		q.ahead, q.window = c.Ahead, register.Instance(c.Window)
		return array{q}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		s := &hedging{clock: h.Clock, delay: h.Options.Omega.Interval}
		parts.Sequencer, parts.SendValues = s, true
		s.broadcast = regular.Broadcast(h, parts)
		return s.broadcast
	}
	return v
}

// part is the recorder and the proposers of one process.
type part struct {
	net       retransmit.Net[message]
	out       process.Outbox[recorded]
	disk      process.Disk[summary]
	rand      process.Rand
	ahead     uint64
	window    register.Instance
	next      register.Instance // All instances below are settled.
	highest   register.Instance
	summaries map[register.Instance]summary
	instances map[register.Instance]*instance
}

func retrieve(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
	q := seasons.Meet[part](h)
	*q = part{
		net: net, disk: process.DiskOf[summary](h.Store, 0), rand: h.Rand, next: 1,
		summaries: map[register.Instance]summary{}, instances: map[register.Instance]*instance{},
	}
	q.out.Net = answers{net, q}
	q.disk.Stored(func(l uint64, s summary) bool {
		q.summaries[register.Instance(l)], q.highest = s, register.Instance(l)
		return true
	})
	return q
}

func (q *part) open(l register.Instance) *instance {
	if q.instances[l] == nil {
		q.instances[l] = &instance{q: q, l: l, answered: make([]answer, len(q.net.All()))}
	}
	return q.instances[l]
}

// Receive is seasons.Receiver.
func (q *part) Receive(from process.ID, m message) (accepted bool) {
	switch m := m.(type) {
	case record:
		return q.onRecord(from, m)
	case recorded:
		if i := q.instances[m.Call.Instance]; i != nil {
			i.onRecorded(from, m)
		}
	}
	return true
}

// Restarted asks the new incarnation of a recorder again.
func (q *part) Restarted(p process.ID) {
	for _, l := range slices.Sorted(maps.Keys(q.instances)) {
		q.instances[l].ask(p)
	}
}

// array is the part as a consensus.Array. It has no registers, so it takes none of their messages.
type array struct{ q *part }

func (a array) At(l register.Instance) consensus.Consensus { return a.q.open(l) }
func (a array) Highest() register.Instance                 { return a.q.highest }
func (array) Receive(process.ID, register.Message) bool    { return true }
func (array) Restarted(process.ID)                         {}

// Accepted has nothing: a round says nothing about the batch that it has decided.
func (array) Accepted(register.Instance, register.Round) (register.Value, bool) { return nil, false }

func (a array) Permitted(l register.Instance) bool {
	return a.q.instances[l] != nil && a.q.instances[l].permitted
}

func (a array) Settle(next register.Instance) {
	q := a.q
	q.next = max(q.next, next)
	for _, l := range slices.Sorted(maps.Keys(q.instances)) {
		if i := q.instances[l]; l < next {
			i.Cancel()
			for _, answer := range i.answered {
				q.net.Cancel(answer.ticket)
			}
			delete(q.instances, l)
		}
	}
}

func (a array) Forget(below register.Instance) {
	a.Settle(below)
	maps.DeleteFunc(a.q.summaries, func(l register.Instance, _ summary) bool { return l < below })
	a.q.disk.Forget(uint64(below))
}
