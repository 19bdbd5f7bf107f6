package caspaxos

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
)

// looks are the reads that ask all acceptors what they hold, without a promise. Such a read takes one round
// trip and no fsync, and does not disturb proposers. Its answer is a state for which both are true:
//
//   - An accept quorum holds it, so it counts as acknowledged.
//   - A prepare quorum holds it or older states, so no newer one was acknowledged before the read began.
//
// If there is none, the read is repeated, and becomes a change x → x in the end. Two cases need care:
//
//   - An acceptor that holds nothing, while others hold something, does not count. It may have held a newer
//     tombstone, which was collected after the others had answered and before it was asked.
//   - A round up to Configuration.Floor may be from an earlier configuration. Then all acceptors must have
//     answered. A quorum of that time may have accepted a higher round, and need not meet the present
//     quorums.
type looks struct {
	of map[uint64]*look // Those in flight, by number.
	// order has their numbers in ascending order, and some of looks that have ended.
	order []uint64
	// waiting are those that begin once fewer than Limits.Keys are in flight.
	waiting []*look
}

// look is one such read.
type look struct {
	poll    *poll
	key     string
	done    func(Outcome)
	tries   int
	begun   time.Duration
	written register.Round // The highest round of all answers, with its value.
	value   register.Value
	holders []process.ID // Acceptors that hold this value,
	holding []process.ID // and those that hold any.
	cancel  func()       // Ends the wait for more answers.
	// sifted is the cell if the look is for the sieve. Such a look waits for all acceptors, and has no done.
	sifted *cell
}

// looksMost is how often acceptors are asked before a read becomes a change x → x. That takes the promise
// away from a proposer that is changing the key. A read that has taken Limits.MaxBackoff is not repeated.
const looksMost = 3

// Read reads the state of a key. It is usually cheaper than Change with Read{}. Unlike that, it may overtake
// the changes of this process that have not ended.
func (p *CASPaxos) Read(key string, done func(Outcome)) Status {
	if status := p.admits(key); status != Pending {
		return status
	}
	if p.parts.Cells == nil {
		p.change(key, Read{}, false, caller(done))
		return Pending
	}
	p.pending++
	p.looks.add(p, &look{key: key, done: done, begun: p.now()})
	return Pending
}

// add begins a look, or makes it wait.
func (l *looks) add(p *CASPaxos, k *look) {
	if len(l.of) >= p.parts.Limits.Keys {
		l.waiting = append(l.waiting, k)
	} else {
		l.begin(p, k)
	}
}

// begin asks all acceptors.
func (l *looks) begin(p *CASPaxos, k *look) {
	number := p.number()
	l.of[number] = k
	for len(l.order) > 0 && l.of[l.order[0]] == nil {
		l.order = l.order[1:]
	}
	l.order = append(l.order, number)
	k.tries++
	k.written, k.value, k.holders, k.holding = register.Round{}, nil, nil, nil
	k.poll = ask(p.parts.Net, p.acceptors, Look{k.key, p.standing.Configuration.Epoch, number})
}

// end ends a look.
func (l *looks) end(number uint64) {
	k := l.of[number]
	k.poll.end()
	if k.cancel != nil {
		k.cancel()
		k.cancel = nil
	}
	delete(l.of, number)
}

// endSifting ends the looks of the sieve.
func (l *looks) endSifting(p *CASPaxos) {
	l.waiting = slices.DeleteFunc(l.waiting, (*look).sifts)
	for _, n := range l.order {
		if k := l.of[n]; k != nil && k.sifts() {
			l.end(n)
		}
	}
	l.more(p)
}

func (k *look) sifts() bool { return k.sifted != nil }

// onSeen takes the answer of an acceptor.
func (l *looks) onSeen(p *CASPaxos, from process.ID, m Seen) {
	k := l.of[m.Number]
	if k == nil || !k.poll.answer(from) {
		return
	}
	switch c := m.Written.Compare(k.written); {
	case c > 0:
		k.written, k.value, k.holders = m.Written, m.Value, []process.ID{from}
	case c == 0:
		k.holders = append(k.holders, from)
	}
	if !m.Written.IsZero() {
		k.holding = append(k.holding, from)
	}
	config := &p.standing.Configuration
	switch {
	case k.sifts() && k.poll.complete():
		l.end(m.Number)
		l.more(p)
		p.collector.onLooked(k)
		return
	case k.sifts(), !config.Prepare.Enough(k.poll.answered):
		return
	case !config.Accept.Enough(k.holders) || !k.sure(config):
		if k.cancel == nil {
			k.cancel = p.parts.Clock.After(p.parts.Limits.Backoff, func() { l.repeat(p, m.Number) })
		}
		return
	}
	l.end(m.Number)
	p.pending--
	l.more(p)
	s, err := Decode(k.value)
	if err != nil {
		k.done(Outcome{Status: Unreadable})
		return
	}
	k.done(Outcome{Status: Done, State: s})
}

// sure reports whether the value that an accept quorum holds is the answer: see looks.
func (k *look) sure(c *Configuration) bool {
	if k.written.IsZero() {
		return true
	}
	return c.Prepare.Enough(k.holding) && (k.written.Number > c.Floor || k.poll.complete())
}

// more begins looks that wait.
func (l *looks) more(p *CASPaxos) {
	for len(l.waiting) > 0 && len(l.of) < p.parts.Limits.Keys {
		next := l.waiting[0]
		l.waiting[0] = nil
		l.waiting = l.waiting[1:]
		l.begin(p, next)
	}
}

// repeat asks the acceptors again, or makes the read a change x → x.
func (l *looks) repeat(p *CASPaxos, number uint64) {
	k := l.of[number]
	k.cancel = nil
	l.end(number)
	if k.tries < looksMost && p.now()-k.begun < p.parts.Limits.MaxBackoff {
		l.begin(p, k)
		return
	}
	p.pending--
	l.more(p)
	p.change(k.key, Read{}, false, caller(k.done))
}

// again begins all looks again in another configuration, or ends them if this process does not propose in
// it.
func (l *looks) again(p *CASPaxos) {
	numbers, waiting := l.order, l.waiting
	l.order, l.waiting = nil, nil
	var all []*look
	for _, n := range numbers {
		if k := l.of[n]; k != nil {
			l.end(n)
			all = append(all, k)
		}
	}
	all = append(all, waiting...)
	all = slices.DeleteFunc(all, (*look).sifts) // Their collection ends with its configuration.
	if p.proposes() {
		l.waiting = all
		l.more(p)
		return
	}
	for _, k := range all {
		p.pending--
		k.done(Outcome{Status: NotMember})
	}
}

// restarted asks a process again that may have crashed before it answered.
func (l *looks) restarted(q process.ID) {
	for _, n := range l.order {
		if k := l.of[n]; k != nil {
			k.poll.restarted(q)
		}
	}
}
