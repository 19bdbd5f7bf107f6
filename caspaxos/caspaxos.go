package caspaxos

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// Parts is what a process of CASPaxos is made of.
type Parts struct {
	Net         retransmit.Net[Message]
	Incarnation process.Incarnation
	Clock       process.Clock
	Rand        process.Rand
	// Stopwatch lets rivals take turns (see claim), and a scan follow the speed of the links. It may be nil.
	Stopwatch process.Monotonic
	// Cells and Standings are stable storage. Both are nil if the registers do not survive a crash. Then
	// there is no collection, no change of membership, and no list of keys.
	Cells     process.Disk[Cell]
	Standings process.Disk[Standing]
	// Registers makes the register of a key. The disk is nil if Cells is.
	Registers func(
		key string, net retransmit.Net[register.Message], disk process.Disk[register.Copy],
		c register.Config,
	) register.Array
	// Shared says that keys share registers, whose keys are numbers: see shared.go. Cells is nil then.
	Shared bool
	// Initial is the configuration that the cluster began with, the same at all processes. It must have
	// passed Check. A process that it does not name waits to be added, unless its storage is a founder's:
	// see founder.go.
	Initial Configuration
	Limits  Limits
	// Next plans changes of membership; nil means Configuration.Next. Another plan may give a vote
	// without a copy of the registers, so no vote is refused then: see vote.go.
	Next func(c Configuration) (next Configuration, need Need, done bool)
	// Removable reports whether a collection may remove a copy, which should be the tombstone written in a
	// round. Nil means the sound rule; others are for tests.
	Removable func(c register.Copy, tombstone register.Round) bool
	// Kept is how many messages wait for a process: see retransmit.Links.
	Kept func(by process.ID) int
	// Watch is called with each state that a copy of this process accepts; it may be nil. The state may
	// never be acknowledged. At a proposer that is no acceptor, it is called with ∅ for each key of a
	// collection.
	Watch func(key string, s State)
	// Configured is called with each configuration that this process takes over; it may be nil.
	Configured func(c Configuration)
	// Unearned is called when this process begins to refuse its vote; it may be nil. See CASPaxos.Unearned.
	Unearned func(epoch uint64)
}

// Limits bound what a process does at a time.
type Limits struct {
	// Pending is how many changes and reads may be pending here; more get the status Full.
	Pending int
	// Keys is how many registers may have an operation in flight here. Operations on others wait.
	Keys int
	// Kept is how many messages for another process may wait here, with those that wait for the disk first.
	// Above it, copies reject messages of that process, to be retried. It must exceed the number of
	// requests that this process may have at another one, 2·Keys + 80. Otherwise two processes with many
	// requests at each other could both reject everything.
	Kept int
	// Arrays is how many registers stay in memory in their working form, beside those with operations.
	// It may be exceeded while all of them together are no more than 8/7 of Keys.
	Arrays int
	// Key and Value are the greatest lengths of a key and a value, in bytes.
	Key, Value int
	// Page bounds a page of copies, and the keys that are collected together, in bytes. One record or key
	// may exceed it.
	Page int
	// Backoff and MaxBackoff are the mean of the time that a proposer waits after its first conflicts, and
	// the greatest mean after many, unless rounds take longer. A proposer yields to a rival's claim for up to
	// three times MaxBackoff, or for four of its own phases if those take longer.
	Backoff, MaxBackoff time.Duration
	// Collect is how often a process looks for tombstones to collect, and Batch how many it takes at a
	// time. Collect is also how often a process that drives a change of membership tells the other
	// proposers. If they do not hear of it for some such intervals, they go on with the change.
	Collect time.Duration
	Batch   int
	// Rescan rewrites all keys (§2.3.1) also where a new acceptor could copy a prepare quorum (§2.3.3).
	Rescan bool
	// Fill is the time between two sweeps, in which an acceptor compares its copies with those of the others,
	// and copies what it has missed. A sweep pauses for a thousandth of it after each page. 0 is for never.
	Fill time.Duration
}

// DefaultLimits suit processes on one local network.
func DefaultLimits() Limits {
	return Limits{
		Pending: 1 << 16, Keys: 1 << 12, Kept: 1 << 14, Arrays: 1 << 10,
		Key: 64 << 10, Value: 8<<20 + 1<<10, Page: 256 << 10,
		Backoff: 8 * time.Millisecond, MaxBackoff: 200 * time.Millisecond,
		Collect: time.Second, Batch: 1 << 12, Fill: 10 * time.Second,
	}
}

// RetransmitWindow is how many messages may wait for a process if all processes have these limits.
func (l Limits) RetransmitWindow() int { return l.Kept + l.requests() }

// requests is how many requests a process may have at another one: for changes, reads, lists, and a few
// more.
func (l Limits) requests() int { return 2*l.Keys + listsMost + 16 }

// Check returns an error if the limits are of no use.
func (l Limits) Check() error {
	switch {
	case l.Pending <= 0 || l.Keys <= 0 || l.Kept <= 0 || l.Arrays <= 0 || l.Key <= 0 || l.Value <= 0 ||
		l.Page <= 0 || l.Batch <= 0:
		return fmt.Errorf("caspaxos: limits %+v: expected numbers above 0", l)
	case l.Kept <= l.requests():
		return fmt.Errorf("caspaxos: limit Kept is %d: expected more than %d (2·Keys + %d), the "+
			"requests that a process may have at another one: otherwise answers would not get through",
			l.Kept, l.requests(), l.requests()-2*l.Keys)
	case l.Backoff <= 0 || l.MaxBackoff < l.Backoff || l.Collect <= 0:
		return fmt.Errorf("caspaxos: limits Backoff %v, MaxBackoff %v, Collect %v: expected times above 0, "+
			"and MaxBackoff not below Backoff", l.Backoff, l.MaxBackoff, l.Collect)
	case l.Fill < 0:
		return fmt.Errorf("caspaxos: limit Fill is %v: expected a time above 0, or 0 for never", l.Fill)
	}
	return nil
}

// Standing is the durable state of a process besides its copies. It has the configuration, and what past
// collections have left: ages and floors.
type Standing struct {
	// Configuration is the newest that it knows.
	Configuration Configuration
	// Joined is the epoch in which it began to copy the registers, to become an acceptor: see Learner. It is
	// set when the copy is finished: see vote.go. Earlier builds set it at once, and their record counts too.
	Joined uint64
	// Slots is the first slot on the disk whose copies count. Those below were dropped when this process
	// was removed, or began to learn.
	Slots uint64
	// Age and Floor are the proposer's. Age is how many collections it took part in, and Floor the highest
	// number of a round that was collected, or that an acceptor has named as its Least: its own rounds are
	// above.
	Age, Floor uint64
	// Ages and Least are the acceptor's. It refuses a proposer below its age in Ages, which is in ascending
	// order of processes. Of a register that it does not hold, it refuses rounds with a number up to Least.
	Ages  []Age
	Least uint64
}

// Status says how a change ended, of a register or of the membership.
type Status int

// The statuses.
const (
	Pending    Status = iota // The change was taken, and done will be called.
	Done                     // It was acknowledged.
	Full                     // It was not made: too many others are pending.
	TooLarge                 // It was not made: the key or the new value exceeds the limits.
	NotMember                // This process does not propose. A change that had begun may be made or not.
	Unreadable               // It was not made: the register holds bytes that this package has not written.
	Invalid                  // It was not taken: it contradicts itself, or is empty.
	Unled                    // It was not made: no acceptor would be left that proposes.
)

// Outcome is how a change ended.
type Outcome struct {
	Status Status
	// State is the state after the change.
	State State
	// Result is that of the change function.
	Result any

	ballot     register.Round // Of the accept.
	everywhere bool           // The accept has reached all acceptors.
}

// CASPaxos is the registers of all keys at one process, as a proposer and as an acceptor.
type CASPaxos struct {
	parts    Parts
	self     process.ID
	table    *table
	standing Standing
	// acceptors are those of the configuration.
	acceptors []process.ID
	unearned  uint64 // See Unearned.
	recorded  bool   // This incarnation has stored its founding: see RecordFounding.
	// demandsCopy says that the plan is Configuration.Next, in which each new acceptor copies the registers.
	demandsCopy bool

	turns     uint64 // How many this incarnation has used: see turn.
	pending   int
	running   int     // Operations in flight.
	waiting   []*cell // Those whose operations wait until fewer are in flight.
	arrays    []*cell // Those with a register.Array, the oldest first.
	recovered []process.ID
	looks     looks
	phase     time.Duration // How long the last successful prepare or accept took.

	puller    *puller
	listers   []*lister
	driver    driver
	collector collector
	filler    filler
}

// New makes the CASPaxos of one process, from what its storage holds (RETRIEVE).
func New(parts Parts) *CASPaxos {
	p := &CASPaxos{
		parts: parts, self: parts.Net.Self(), standing: Standing{Configuration: parts.Initial},
	}
	if parts.Standings != nil {
		p.retrieveStanding()
	}
	p.table = newTable(parts.Cells, p.standing.Slots)
	p.acceptors = p.standing.Configuration.Acceptors()
	if p.parts.Next == nil {
		p.demandsCopy = true
		p.parts.Next = Configuration.Next
	}
	if p.parts.Removable == nil {
		p.parts.Removable = removable
	}
	p.looks = looks{of: map[uint64]*look{}}
	p.driver.part, p.collector.part, p.filler.part = p, p, p
	return p
}

// Start starts the collector, the driver and the filler, and copies registers if this process is a learner.
func (p *CASPaxos) Start() {
	if p.configured() {
		p.parts.Configured(p.standing.Configuration)
	}
	p.greet()
	if p.parts.Cells == nil {
		return
	}
	p.collector.start()
	p.driver.start()
	p.pull()
	p.filler.start()
}

// greet tells all processes that this is a new incarnation. Some may wait for answers that were lost with
// the earlier one, and have nothing else to exchange with this process.
func (p *CASPaxos) greet() {
	if p.parts.Incarnation <= 1 {
		return
	}
	for _, q := range p.parts.Net.All() {
		if q != p.self {
			p.parts.Net.SSend(q, Behind{p.standing.Configuration.Epoch})
		}
	}
}

func (p *CASPaxos) configured() bool { return p.parts.Configured != nil }

// Configuration is the newest configuration that this process knows.
func (p *CASPaxos) Configuration() Configuration { return p.standing.Configuration }

// Copies is how many registers this process holds a copy of, including tombstones.
func (p *CASPaxos) Copies() int { return p.table.copies }

// Held calls see with the state that each copy of this process holds. Watch is for those that it accepts
// later.
func (p *CASPaxos) Held(see func(key string, s State)) {
	for _, c := range p.table.all() {
		if s, err := Decode(c.value); c.key != configurationKey && err == nil && s.Version > 0 {
			see(c.key, s)
		}
	}
}

// store stores the standing, and calls done once it is durable.
func (p *CASPaxos) store(done func()) {
	if p.parts.Standings == nil {
		panic("caspaxos: nothing can be stored")
	}
	p.table.owed++
	p.parts.Standings.Put(standingKey, p.standing, func() {
		p.table.owed--
		if done != nil {
			done()
		}
	})
}

// turn returns a number that this process has never used before, also in earlier incarnations: the
// incarnation, followed by a counter. Turns are the last part of rounds, where other packages have the
// incarnation alone. So a process can have many rounds with one Number, and no other process has a round
// between them.
func (p *CASPaxos) turn() process.Incarnation {
	p.turns++
	return p.parts.Incarnation<<process.TurnBits | process.Incarnation(p.turns)
}

// number identifies a request. An answer to a request of an earlier incarnation never fits one of today.
func (p *CASPaxos) number() uint64 { return uint64(p.turn()) }

// proposes reports whether this process is a proposer.
func (p *CASPaxos) proposes() bool {
	return p.unearned == 0 && has(p.standing.Configuration.Proposers, p.self)
}

// Receive takes a message of this package. If it returns false, the message was rejected, and must be
// delivered again later.
func (p *CASPaxos) Receive(from process.ID, m Message) (accepted bool) {
	switch m := m.(type) {
	case Ask:
		return p.onAsk(from, m)
	case Answer:
		p.onAnswer(from, m)
	case Look:
		return p.onLook(from, m)
	case Seen:
		p.looks.onSeen(p, from, m)
	case Stale:
		p.adopt(m.Configuration, nil)
	case Behind:
		p.onBehind(from, m)
	case Younger:
		p.onYounger(m)
	case Install:
		return p.onInstall(from, m)
	case Installed:
		p.collector.onInstalled(from, m)
		p.driver.onInstalled(from, m)
	case Pull:
		return p.onPull(from, m)
	case Page:
		p.onPage(from, m)
	case Catch:
		return p.onCatch(from, m)
	case Caught:
		p.driver.onCaught(from, m)
	case Collect:
		p.collector.onCollect(from, m)
	case Glance:
		p.onGlance(from, m)
	case Glanced:
		p.collector.sieve.glance.onGlanced(from, m)
	case Advance:
		return p.onAdvance(from, m)
	case Advanced:
		p.collector.onAdvanced(from, m)
	case Forbid:
		return p.onForbid(from, m)
	case Forbidden:
		p.collector.onForbidden(from, m)
	case Remove:
		return p.onRemove(from, m)
	case Removed:
		p.collector.onRemoved(from, m)
	default:
		return p.onSweep(from, m)
	}
	return true
}

// Restarted is called when another process runs as a new incarnation.
func (p *CASPaxos) Restarted(q process.ID) {
	if !has(p.recovered, q) {
		p.recovered = append(p.recovered, q)
	}
	for _, c := range p.arrays {
		if array := c.live().array; array != nil {
			array.Restarted(q)
		}
	}
	p.looks.restarted(q)
	p.driver.restarted(q)
	p.filler.restarted(q)
	p.collector.poll.restarted(q)
	for _, l := range p.listers {
		l.poll.restarted(q)
	}
	if p.puller != nil {
		p.puller.restarted(q)
	}
}

func has(ids []process.ID, p process.ID) bool { return count([]process.ID{p}, ids) == 1 }
