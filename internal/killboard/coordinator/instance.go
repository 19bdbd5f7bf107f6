package coordinator

import (
	"bytes"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
)

const leastInterval = 10 * time.Millisecond // Between two wakes.

// instance is the consensus of one instance.
type instance struct {
	record
	p        *part
	l        register.Instance
	decision register.Value

	// As a coordinator.
	leads  uint64 // The round.
	phase  kind   // The request that waits for answers.
	heard  []process.ID
	best   record // The estimate with the latest stamp, and then the proposal.
	wanted register.Value

	// As a proposer.
	mine   register.Value
	tries  uint64 // The round.
	ticks  uint64 // In that round.
	done   func(register.Value, bool, register.Round)
	cancel func() // Stops the timer.
}

func (i *instance) members() []process.ID { return i.p.config.Members(i.l) }

func (i *instance) suspects(q process.ID) bool { return q != i.p.net.Self() && i.p.host.Suspects(q) }

func (i *instance) coordinator(r uint64) process.ID {
	all := i.members()
	return all[(r-1)%uint64(len(all))]
}

func (i *instance) store() { i.p.disk.Put(uint64(i.l), i.record, i.p.out.Hold()) }

func (i *instance) join(r uint64) {
	if r > i.Round {
		i.Round = r
		i.store()
	}
}

func (i *instance) adopt(r uint64, v register.Value) {
	if r == i.Stamp {
		return
	}
	i.Round, i.Stamp, i.Value = r, r, v
	i.store()
}

// counts notes an answer, and reports whether it completes a quorum.
func (i *instance) counts(from process.ID) bool {
	if at, ok := slices.BinarySearch(i.heard, from); !ok {
		i.heard = slices.Insert(i.heard, at, from)
	}
	return 2*len(i.heard) > len(i.members())
}

// ask sends the request of the coordinator's phase to those that have not answered.
func (i *instance) ask() {
	for _, q := range i.members() {
		m := message{Kind: i.phase, Instance: i.l, Round: i.leads}
		if i.phase == proposal {
			m.Value = i.best.Value
		}
		if !slices.Contains(i.heard, q) {
			i.p.out.Send(q, m)
		}
	}
}

func (i *instance) propose(v register.Value) {
	i.phase, i.heard, i.best = proposal, nil, record{Value: v}
	i.adopt(i.leads, v)
	i.ask()
}

func (i *instance) receive(from process.ID, m message) {
	request := m.Kind == wake || m.Kind == newRound || m.Kind == proposal
	switch {
	case m.Kind == decide:
		i.decide(m.Value)
	case i.decision != nil:
		if request {
			i.p.net.Send(from, message{Kind: decide, Instance: i.l, Value: i.decision})
		}
	case request && m.Round < i.Round:
		i.p.net.Send(from, message{Kind: later, Instance: i.l, Round: i.Round})
	case m.Kind == later:
		i.join(m.Round)
		if i.done != nil && m.Round > i.tries {
			i.drive()
		}
	case m.Kind == wake:
		i.lead(m)
	case m.Kind == newRound:
		i.join(m.Round)
		answer := message{Kind: estimate, Instance: i.l, Round: m.Round, Stamp: i.Stamp, Value: i.Value}
		i.p.out.Send(from, answer)
	case m.Kind == proposal:
		i.accept(m)
		i.p.out.Send(from, message{Kind: ack, Instance: i.l, Round: m.Round})
	case m.Kind == estimate:
		i.countEstimate(from, m)
	case m.Kind == ack:
		i.countAck(from, m)
	}
}

// lead begins the round of a wake, or repeats its present request.
func (i *instance) lead(m message) {
	if i.leads == m.Round {
		i.ask()
		return
	}
	i.join(m.Round)
	i.leads, i.wanted = m.Round, m.Value
	switch {
	case i.Stamp == m.Round: // It has proposed before a crash.
		i.propose(i.Value)
	case m.Round == 1:
		i.propose(m.Value)
	default:
		i.phase, i.heard, i.best = newRound, nil, record{}
		i.ask()
	}
}

func (i *instance) accept(m message) {
	if i.p.mistake == OldStamp && bytes.Equal(m.Value, i.Value) {
		i.join(m.Round)
		return
	}
	i.adopt(m.Round, m.Value)
}

func (i *instance) countEstimate(from process.ID, m message) {
	if i.phase != newRound || m.Round != i.leads || m.Round != i.Round {
		return
	}
	if m.Stamp > i.best.Stamp {
		i.best = record{Stamp: m.Stamp, Value: m.Value}
	}
	if !i.counts(from) {
		return
	}
	if i.best.Stamp == 0 {
		i.best.Value = i.wanted
	}
	i.propose(i.best.Value)
}

func (i *instance) countAck(from process.ID, m message) {
	current := m.Round == i.leads || i.p.mistake == LateAck
	if i.phase != proposal || !current || !i.counts(from) {
		return
	}
	for _, q := range i.members() {
		if q != i.p.net.Self() {
			i.p.net.Send(q, message{Kind: decide, Instance: i.l, Value: i.best.Value})
		}
	}
	i.decide(i.best.Value)
}

func (i *instance) decide(v register.Value) {
	if i.decision == nil {
		i.decision = v
	}
	if done := i.done; done != nil {
		i.Cancel()
		done(i.decision, true, register.Round{})
	}
}

// drive wakes the coordinator of the first round that may work.
func (i *instance) drive() {
	before := i.tries
	i.tries = max(i.tries, i.Round, 1)
	for i.suspects(i.coordinator(i.tries)) {
		i.tries++
	}
	if i.tries != before {
		i.ticks = 0
	}
	i.p.net.Send(i.coordinator(i.tries), message{Kind: wake, Instance: i.l, Round: i.tries, Value: i.mine})
	if i.cancel != nil {
		i.cancel()
	}
	i.cancel = i.p.host.Clock.After(i.interval(), i.tick)
}

func (i *instance) interval() time.Duration {
	return max(i.p.host.Options.Omega.Interval, leastInterval)
}

// tick wakes the coordinator again, or that of the next round after a time-out.
func (i *instance) tick() {
	i.cancel = nil
	i.ticks++
	patience := min(i.p.host.Options.Omega.Timeout*time.Duration(i.tries), time.Second)
	if time.Duration(i.ticks)*i.interval() >= patience {
		i.tries++
		i.ticks = 0
	}
	i.drive()
}

func (i *instance) Propose(
	_ register.Round, v register.Value, done func(register.Value, bool, register.Round),
) {
	i.Cancel()
	i.mine, i.done = v, done
	if i.decision != nil {
		i.p.net.Send(i.p.net.Self(), message{Kind: decide, Instance: i.l, Value: i.decision})
		return
	}
	i.drive()
}

func (i *instance) Cancel() {
	if i.cancel != nil {
		i.cancel()
	}
	i.done, i.cancel = nil, nil
}
