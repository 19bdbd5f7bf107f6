package caspaxos

import (
	"slices"
	"time"

	"paxon/process"
)

// collector removes the registers of keys that were deleted (§3.1), many at a time. Every step waits for
// all processes that it concerns. If one of them is down, the collection is given up after some ticks,
// and the next one begins when all processes answer. Nothing is collected while the membership changes.
type collector struct {
	part  *CASPaxos
	tick  uint64
	heard uint64 // The last tick in which a process with a lower id collected, 0 if none has.
	step  collectorStep
	since uint64 // The tick in which the step began.
	began uint64 // The tick in which the step sifting began.
	// grace is added to patienceTicks and giveWayTicks, so that both outlast a slow collection.
	// It is twice the ticks of the last completed collection and of all that have broken off since.
	grace uint64

	number  uint64 // Identifies the collection in its messages.
	poll    *poll
	buried  []*cell    // The cells that the collection began with.
	asker   process.ID // The process that has handed them over, 0 if they are this one's.
	follows bool       // The collection has begun at the end of a completed one.
	sieve   sieve
	open    int // How many of their tombstones are not at all acceptors yet.
	found   []Tombstone
	floor   uint64
	ages    []Age
	batches uint64 // How many collections were completed.
}

// collectorStep is a step of a collection.
type collectorStep int

// The steps, with their letters in §3.1.
const (
	resting    collectorStep = iota // There is no collection.
	calling                         // The members are asked to answer. This step waits as long as it takes.
	sifting                         // Keys that have got a value are left out: see sieve.
	spreading                       // (a) The tombstones are written to all acceptors.
	advancing                       // (b) Proposers drop their caches of the keys, and get older.
	forbidding                      // (c) Acceptors refuse proposers that are younger than in (b).
	removing                        // (d) Acceptors remove the tombstones.
)

const (
	// othersTicks is the number of ticks after which a process collects tombstones of another one.
	othersTicks = 5
	// giveWayTicks is for how many ticks a process begins nothing after one with a lower id has collected.
	// Two collections at once would hold each other up.
	giveWayTicks = 3
	// patienceTicks is how many ticks a step may take before the collection is given up, to be tried again.
	patienceTicks = 10
)

// start makes the collector tick, about every Limits.Collect.
func (c *collector) start() {
	every := c.part.parts.Limits.Collect
	wait := every/2 + time.Duration(c.part.parts.Rand.Int64N(int64(every)))
	c.part.parts.Clock.After(wait, func() {
		c.tick++
		switch {
		case c.step == resting:
			c.begin(false)
		case c.step != calling && c.tick-c.since > patienceTicks+c.grace:
			c.rest()
		}
		c.start()
	})
}

// begin begins a collection if there is something to collect. A process that is no acceptor begins none:
// what it still holds from earlier counts as no copy, and step (d) would not remove it.
//
// Follows says that a collection has just been completed, so all acceptors have just answered. A backlog then
// calls only the mere proposers. Step (b) restarts their operations, which need two round trips. Without
// the call, a far mere proposer would get only one round trip before the next restart.
func (c *collector) begin(follows bool) {
	p := c.part
	config := &p.standing.Configuration
	switch {
	case len(config.Target) > 0 || len(config.Learners) > 0 || len(p.table.dead) == 0:
	case !has(p.acceptors, p.self):
	case !p.proposes():
		c.hand()
	case !c.givesWay():
		cells, backlog := c.take()
		called := config.Members()
		if follows && backlog {
			called = lacking(called, p.acceptors)
		}
		c.follows = follows
		c.call(called, cells, 0)
	}
}

// call begins a collection of some cells, if there are any. It asks some members for an answer.
func (c *collector) call(members []process.ID, cells []*cell, asker process.ID) {
	if len(cells) == 0 {
		return
	}
	c.buried = cells
	c.asker = asker
	if len(members) == 0 {
		c.sift()
	} else {
		c.enter(calling, members, Install{c.part.standing.Configuration})
	}
}

// hand asks a proposer to collect the tombstones of this process, which does not propose. It is for those
// that have been here for long. The proposers may not know of them: they may hold no copies, or have
// removed theirs in a collection that was given up. The next time another proposer is asked.
func (c *collector) hand() {
	p := c.part
	config := &p.standing.Configuration
	c.buried, _ = c.take()
	keys := make([]string, len(c.buried))
	for i, of := range c.buried {
		keys[i] = of.key
	}
	c.rest()
	if to := config.Proposers[c.tick%uint64(len(config.Proposers))]; len(keys) > 0 {
		p.parts.Net.Send(to, Collect{config.Epoch, keys})
	}
}

// onCollect begins a collection of another process's tombstones, if this process can do so now.
func (c *collector) onCollect(from process.ID, m Collect) {
	p := c.part
	if p.parts.Cells == nil || c.step != resting || c.givesWay() || !p.proposes() ||
		m.Epoch != p.standing.Configuration.Epoch {
		return
	}
	var cells []*cell
	for _, key := range m.Keys {
		if key != configurationKey {
			cells = append(cells, p.table.at(key))
		}
	}
	c.follows = false
	c.call(p.standing.Configuration.Members(), cells, from)
}

// hear is called when another process collects. The one with the lowest id goes on alone.
func (c *collector) hear(from process.ID) {
	if from >= c.part.self {
		return
	}
	c.heard = c.tick
	c.rest()
}

func (c *collector) givesWay() bool { return c.heard > 0 && c.tick-c.heard < giveWayTicks+c.grace }

// take takes the cells of the next collection out of table.dead. These are tombstones that this process has
// written, and those of others that have been there for othersTicks. Backlog says that the collection
// is full, and further cells wait.
func (c *collector) take() (taken []*cell, backlog bool) {
	t := c.part.table
	kept := t.dead[:0]
	size := 0
	l := &c.part.parts.Limits
	for i, of := range t.dead {
		if len(taken) == l.Batch || size >= l.Page {
			kept = append(kept, t.dead[i:]...)
			backlog = true
			break
		}
		switch {
		case !of.held || exists(of.value):
			of.bury(false)
			of.found(0)
		case c.ripe(of):
			taken = append(taken, of)
			size += len(of.key)
		default:
			kept = append(kept, of)
		}
	}
	clear(t.dead[len(kept):])
	t.dead = kept
	return taken, backlog
}

func (c *collector) ripe(of *cell) bool {
	since := of.live().since
	if since > c.tick {
		return false // It waits for a sweep: see onLooked.
	}
	if of.written().Process == c.part.self {
		return true
	}
	if since == 0 {
		since = c.tick
		of.found(since)
	}
	return c.tick-since >= othersTicks
}

// enter begins a step with a message to some processes.
func (c *collector) enter(next collectorStep, to []process.ID, m Message) {
	c.step, c.since = next, c.tick
	c.poll = ask(c.part.parts.Net, to, m)
}

// rest ends the collection, if there is one. Tombstones that were not removed wait for a later one.
func (c *collector) rest() {
	if c.step > calling {
		c.grace += 2 * (c.tick - c.began)
	}
	c.poll.end()
	if c.step == sifting {
		c.part.looks.endSifting(c.part)
	}
	c.sieve = sieve{}
	c.asker = 0
	c.number = 0
	t := c.part.table
	for _, of := range c.buried {
		of.bury(of.live().dead && of.held)
		if of.live().dead { // Otherwise the copy was removed.
			of.found(max(c.tick, of.live().since))
			t.dead = append(t.dead, of)
		}
		if op := of.live().op; op != nil {
			op.stopWaitingForAll()
		}
		t.drop(of)
	}
	c.step, c.poll, c.buried, c.found, c.ages, c.floor, c.open = resting, nil, nil, nil, nil, 0, 0
}

// answered notes an answer in a step, and reports whether it is the last one.
func (c *collector) answered(in collectorStep, from process.ID) bool {
	return c.step == in && c.poll.answer(from) && c.poll.complete()
}

// onInstalled notes that a member answers, and has this configuration.
func (c *collector) onInstalled(from process.ID, m Installed) {
	if m.Epoch == c.part.standing.Configuration.Epoch && c.answered(calling, from) {
		c.sift()
	}
}

// spread is step (a): the identity transition of each key, accepted by all acceptors.
func (c *collector) spread(cells []*cell) {
	if len(cells) == 0 {
		c.rest()
		return
	}
	c.step = spreading
	c.since = c.tick
	c.number = c.part.number()
	c.open = len(cells)
	for _, of := range cells {
		b := &burial{collector: c, number: c.number, key: of.key}
		b.asked = c.asker != 0
		b.cached = c.needsNoLook(of)
		c.part.change(of.key, bury{}, true, b)
	}
}

// burial is the client of step (a) of one key. The number is that of the collection.
type burial struct {
	collector *collector
	number    uint64
	key       string
	asked     bool // Another process has handed the key over.
	cached    bool // The key has passed the sieve by the cache.
}

func (b *burial) ended(o Outcome) {
	c := b.collector
	if c.number != b.number {
		return
	}
	if o.Status == Done && o.everywhere && !o.State.Exists {
		c.found = append(c.found, Tombstone{b.key, o.ballot})
		c.floor = max(c.floor, o.ballot.Number, o.State.Version)
	}
	if c.open--; c.open == 0 {
		c.advance()
	}
}

// bury is x → x, except that it is written also to a register that holds ∅. That makes a tombstone, so copies
// that have only promised a round can be removed, too. The tombstone has no mark: see State.Deleted.
type bury struct{ Read }

func buries(r request) bool {
	_, is := r.change.(bury)
	return is
}

// advance is step (b): all proposers must forget the keys, and get older.
func (c *collector) advance() {
	if len(c.found) == 0 {
		c.rest()
		return
	}
	config := &c.part.standing.Configuration
	keys := make([]string, len(c.found))
	for i, t := range c.found {
		keys[i] = t.Key
	}
	c.enter(advancing, config.Proposers, Advance{c.number, config.Epoch, keys, c.floor})
}

// onAdvanced notes the new age of a proposer. After the last one it goes on with step (c).
func (c *collector) onAdvanced(from process.ID, m Advanced) {
	if m.Number != c.number || c.step != advancing || !c.poll.answer(from) {
		return
	}
	c.ages = append(c.ages, Age{from, m.Age})
	c.found = slices.DeleteFunc(c.found, func(t Tombstone) bool { return slices.Contains(m.Except, t.Key) })
	if c.poll.complete() {
		config := &c.part.standing.Configuration
		c.enter(forbidding, config.Acceptors(), Forbid{c.number, config.Epoch, c.ages, c.floor})
	}
}

// onForbidden goes on with step (d), once all acceptors have answered.
func (c *collector) onForbidden(from process.ID, m Forbidden) {
	if m.Number == c.number && c.answered(forbidding, from) {
		config := &c.part.standing.Configuration
		c.enter(removing, config.Acceptors(), Remove{c.number, config.Epoch, c.found})
	}
}

// onRemoved ends the collection, once all acceptors have answered, and begins the next one.
func (c *collector) onRemoved(from process.ID, m Removed) {
	if m.Number == c.number && c.answered(removing, from) {
		c.batches, c.grace = c.batches+1, 0
		c.rest()
		c.begin(true)
	}
}

// onAdvance is step (b) at a proposer. It excepts keys with attempts of its own: one may have taken effect.
// Only the mark in the register tells, and it would be removed, too.
func (p *CASPaxos) onAdvance(from process.ID, m Advance) (accepted bool) {
	if p.parts.Standings == nil || p.refuses(from, m.Epoch, p.ageOf(from)) {
		return false
	}
	p.collector.hear(from)
	var except []string
	for _, key := range m.Keys {
		if p.parts.Watch != nil && !has(p.acceptors, p.self) { // An acceptor has seen the tombstone.
			p.parts.Watch(key, State{})
		}
		c := p.table.find(key)
		if c == nil {
			continue
		}
		if op := c.live().op; op != nil && len(op.attempts) > 0 {
			except = append(except, key)
			continue
		}
		c.unlearn()
	}
	p.standing.Floor = max(p.standing.Floor, m.Floor)
	p.standing.Age++
	age := p.standing.Age
	p.store(func() { p.parts.Net.SSend(from, Advanced{m.Number, age, except}) })
	p.restartAll()
	return true
}

// Collected is the number of collections that this process has completed.
func (p *CASPaxos) Collected() uint64 { return p.collector.batches }
