package stage

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
)

const (
	mostLate = 48 // Late messages of one move. They cause answers, which may ask anew.

	quickDisk = time.Microsecond
	slowDisk  = time.Millisecond // Such a Put ends only in a move that lets time pass.
)

// branch is a run that consists of moves, in one instance. The hop of a message is the move that sent it.
type branch struct {
	*Stage
	lottery
	source rand.PCG // Of lottery. Each move seeds it.

	moves    []move // With the events that they have played.
	attempts []*Attempt
	behind   []*message // Those that may come late. One that has arrived is doubled.
	slow     process.ID // Of the present move.
	late     int        // Messages in the present move.

	writers []process.ID // By their last Put, the latest first.
	read    []disk       // By ID − 1.
	unread  set          // Their records may have changed since.

	teller *teller // Nil unless the run is told.
}

// newBranch starts all processes. The seed is that of Host.Rand.
func newBranch(subject Subject, a conformance.Assumptions, seed uint64) *branch {
	b := &branch{read: make([]disk, a.Processes)}
	b.random = rand.New(&b.source)
	b.Stage = newStage(subject, a, b, seed, false)
	return b
}

// Disk is chooser. Shared disks are process 0, and answer in any order.
func (b *branch) Disk(p process.ID) time.Duration {
	if p == 0 {
		return time.Duration(1+b.random.IntN(len(b.read))) * quickDisk
	}
	b.unread |= setOf(p)
	others := slices.DeleteFunc(b.writers, func(q process.ID) bool { return q == p })
	b.writers = slices.Insert(others, 0, p)
	if p == b.slow {
		return slowDisk
	}
	return quickDisk
}

// syncing reports whether a quick Put is in flight.
func (b *branch) syncing() bool {
	at, ok := b.World.Next()
	return ok && at-b.World.Now() <= time.Duration(len(b.parts))*quickDisk
}

// play plays a move. Between two events it calls watch, unless that is nil or a quick Put is in flight.
func (b *branch) play(m move, watch func() (enough bool)) {
	b.moves = append(b.moves, m)
	played := &b.moves[len(b.moves)-1]
	played.events = 0
	b.open(m)
	for {
		asking := b.sortOut(m)
		if b.failed() || watch != nil && !b.syncing() && watch() {
			return
		}
		if played.events == m.events || !b.step(&m, asking) {
			return
		}
		played.events++
	}
}

// step plays one event of a move, and reports whether there was any. It uses up the move's patience.
func (b *branch) step(m *move, asking set) bool {
	if b.deliverLate(*m, asking&m.lateTo) {
		return true
	}
	switch stuck := b.calls[place{m.proposer, 1}] != nil; {
	case b.syncing():
		b.World.Step()
	case len(b.messages) > 0:
		b.deliverOne(*m)
	case stuck && m.patience > 0 && b.World.Step():
		if slices.ContainsFunc(b.messages, func(x *message) bool { return x.from == m.proposer }) {
			m.patience--
		}
	default:
		return false
	}
	return true
}

// open begins a move.
func (b *branch) open(m move) {
	b.source.Seed(m.order, 0)
	b.behind = append(b.behind, b.messages...)
	b.late, b.messages = 0, b.messages[:0]
	for _, p := range m.restart.list() {
		b.powerCycle(p)
	}
	b.slow, b.audience = m.slow, m.group.list()
	if m.trusted {
		b.audience = []process.ID{m.proposer}
	}
	for n := 0; n < m.pause && !b.violated(); n++ {
		b.World.Step()
	}
	if m.resume {
		b.resume(m)
	}
	if m.proposer != 0 && !b.violated() {
		b.propose(m)
	}
}

// powerCycle restarts a process, if the assumptions allow it. Its messages to itself are lost.
func (b *branch) powerCycle(p process.ID) {
	if b.mayCrash(p) && !b.violated() {
		b.teller.restarts(p)
		b.behind = slices.DeleteFunc(b.behind, func(x *message) bool { return x.from == p && x.to == p })
		b.restart(p)
	}
}

// resume puts the messages in flight again that have not arrived, and that the move carries.
func (b *branch) resume(m move) {
	b.behind = slices.DeleteFunc(b.behind, func(x *message) bool {
		goesOn := !x.doubled && m.carries(x)
		if goesOn {
			b.messages = append(b.messages, x)
		}
		return goesOn
	})
}

func (b *branch) propose(m move) {
	k := b.NextRound(m.proposer, 1)
	if m.overtake {
		k = b.highestRound(m.proposer)
	}
	b.teller.proposes(m, k)
	b.attempts = append(b.attempts, b.subject.Attempt(b.Stage, m.proposer, 1, k, m.proposal()))
}

// sortOut leaves the messages behind that the move does not carry. It returns the processes that ask anew.
func (b *branch) sortOut(m move) (asking set) {
	var sending set
	b.messages = slices.DeleteFunc(b.messages, func(x *message) bool {
		if x.hop == 0 && x.body != nil {
			x.hop = len(b.moves)
			asking |= sending & setOf(x.from)
			sending |= setOf(x.from)
		}
		if !m.carries(x) {
			b.behind = append(b.behind, x)
		}
		return !m.carries(x)
	})
	return asking
}

// deliverOne delivers a message in flight. A duplicate stays behind.
func (b *branch) deliverOne(m move) {
	i := 0
	if m.order != 0 {
		i = b.random.IntN(len(b.messages))
	}
	x := b.messages[i]
	rejected := b.arrive(i, false)
	if !rejected && x.from != x.to {
		x.doubled = true
		b.behind = append(b.behind, x)
	}
}

// deliverLate gives some processes their messages of earlier moves. It reports whether there were any.
func (b *branch) deliverLate(m move, to set) bool {
	if to == 0 {
		return false
	}
	before := b.late
	for _, x := range b.behind {
		old := x.body != nil && x.from != x.to && x.hop < len(b.moves)
		chosen := to.has(x.to) && m.lateFrom.has(x.from) && (x.doubled || m.lateUnheard)
		if old && chosen && b.late < mostLate && !b.violated() {
			b.teller.arrivesLate(x)
			b.late++
			x.doubled = true
			b.messages = append(b.messages, x)
			b.arrive(len(b.messages)-1, false)
		}
	}
	return b.late > before
}

// commits counts the attempts that have committed.
func (b *branch) commits() (n int) {
	for _, a := range b.attempts {
		if a.Committed {
			n++
		}
	}
	return n
}

// decision is the value of the earliest attempt that has committed, or nil.
func (b *branch) decision() register.Value {
	for _, a := range b.attempts {
		if a.Committed {
			return a.Value
		}
	}
	return nil
}

// disks are the durable records of all processes, by ID − 1. The next call reuses the list.
func (b *branch) disks() []disk {
	for _, p := range b.unread.list() {
		durable, inFlight := b.World.Host(p).Store.Entries()
		d := b.read[p-1][:0]
		for _, e := range durable {
			d = d.with(int(e.Space), e.Record)
		}
		b.read[p-1] = d
		if len(inFlight) == 0 {
			b.unread &^= setOf(p)
		}
	}
	return b.read
}
