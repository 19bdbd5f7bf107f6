package caspaxos

import (
	"cmp"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// keyNet is the links as the register of one key sees them: its messages get the key, the epoch and the
// age.
type keyNet struct {
	part *CASPaxos
	cell *cell
}

func (n keyNet) Self() process.ID  { return n.part.self }
func (n keyNet) All() []process.ID { return n.part.parts.Net.All() }

func (n keyNet) Send(to process.ID, m register.Message) {
	n.part.parts.Net.Send(to, n.wrap(m))
}

func (n keyNet) SSend(to process.ID, m register.Message) retransmit.Ticket {
	return n.part.parts.Net.SSend(to, n.wrap(m))
}

func (n keyNet) Cancel(t retransmit.Ticket)     { n.part.parts.Net.Cancel(t) }
func (n keyNet) Waits(t retransmit.Ticket) bool { return n.part.parts.Net.Waits(t) }

func (n keyNet) wrap(m register.Message) Message {
	s := &n.part.standing
	return wrap(n.cell.key, m, s.Configuration.Epoch, s.Age, n.cell.live().op)
}

// cellDisk is the stable storage as the register of one key sees it.
type cellDisk struct {
	part *CASPaxos
	cell *cell
}

func (d cellDisk) Put(_ uint64, c register.Copy, done func()) {
	d.part.table.put(d.cell, c, done)
	d.part.saw(d.cell)
}

func (d cellDisk) Forget(uint64) {}

func (d cellDisk) Stored(yield func(key uint64, c register.Copy) bool) {
	if d.cell.held {
		yield(uint64(only), d.cell.copy())
	}
}

// saw calls Watch with what a copy has accepted.
func (p *CASPaxos) saw(c *cell) {
	if p.parts.Watch == nil || c.key == configurationKey {
		return
	}
	if s, err := Decode(c.value); err == nil && s.Version > 0 {
		p.parts.Watch(c.key, s)
	}
}

// arrayOf is the register of a key, an array with one instance. It is made from the cell if it is not in
// use.
func (p *CASPaxos) arrayOf(c *cell) register.Array {
	a := c.wake()
	if a.array != nil {
		return a.array
	}
	var disk process.Disk[register.Copy]
	if p.parts.Cells != nil {
		disk = cellDisk{p, c}
	}
	a.array = p.parts.Registers(c.key, keyNet{p, c}, disk, register.Config{
		Members: func(register.Instance) []process.ID { return p.acceptors },
		Ahead:   1, Window: 1,
		Enough: func(reading bool, _, acked []process.ID) bool { return p.enough(c, reading, acked) },
	})
	for _, q := range p.recovered {
		a.array.Restarted(q)
	}
	if !a.inUse {
		a.inUse = true
		p.arrays = append(p.arrays, c)
	}
	p.rest(c)
	return a.array
}

// enough reports whether an operation has acknowledgements from a quorum, or from all acceptors if it needs
// that.
func (p *CASPaxos) enough(c *cell, reading bool, acked []process.ID) bool {
	config, op := &p.standing.Configuration, c.live().op
	switch {
	case reading:
		return config.Prepare.Enough(acked)
	case op != nil && op.everywhere:
		return len(acked) == len(p.acceptors)
	default:
		return config.Accept.Enough(acked)
	}
}

// mostLooks is how many registers rest looks at for each new one. Those with operations stay, so without a
// limit it would look at all of them each time. A round through the list adds an eighth of its length and
// frees all others, so the list stays within Limits.Arrays, or 8/7 of Limits.Keys.
const mostLooks = 8

// rest frees the oldest registers in use if there are more than Limits.Arrays. It spares those with
// operations, and the one that is about to be used. Without stable storage it frees none: they could not be
// made again.
func (p *CASPaxos) rest(used *cell) {
	if p.parts.Cells == nil {
		return
	}
	for range min(len(p.arrays)-p.parts.Limits.Arrays, mostLooks) {
		c := p.arrays[0]
		p.arrays[0] = nil
		p.arrays = p.arrays[1:]
		a := c.wake()
		switch {
		case c == used || a.op != nil && a.array != nil:
			p.arrays = append(p.arrays, c)
			continue
		case !c.held:
			a.known = nil
		case a.op == nil:
			c.remember(p.self, p.parts.Incarnation, &p.standing)
		}
		a.array, a.inUse, a.claim = nil, false, nil
		a.used = 0
		if a.read.Less(c.written()) {
			a.read = register.Round{}
		}
		c.sleep()
		p.table.drop(c)
	}
}

// refuses reports whether a message of a process must be rejected, to be retried, and tells it the reason.
// It has another configuration, does not propose, or is too young; or too many answers for it wait here.
func (p *CASPaxos) refuses(from process.ID, epoch, age uint64) bool {
	config := &p.standing.Configuration
	switch {
	case p.differs(from, epoch):
	case !has(config.Proposers, from):
		p.parts.Net.Send(from, Stale{*config})
	case age < p.ageOf(from):
		p.parts.Net.Send(from, Younger{p.ageOf(from)})
	default:
		return p.full(from)
	}
	return true
}

// differs reports whether a process has another configuration. The older one of the two is brought up to
// date.
func (p *CASPaxos) differs(from process.ID, epoch uint64) bool {
	config := &p.standing.Configuration
	switch {
	case epoch < config.Epoch:
		p.parts.Net.Send(from, Stale{*config})
	case epoch > config.Epoch:
		p.parts.Net.Send(from, Behind{config.Epoch})
	default:
		return false
	}
	return true
}

// onBehind sends a newer configuration, or asks for it.
func (p *CASPaxos) onBehind(from process.ID, m Behind) {
	switch config := &p.standing.Configuration; {
	case m.Epoch < config.Epoch:
		p.parts.Net.Send(from, Stale{*config})
	case m.Epoch > config.Epoch:
		p.parts.Net.Send(from, Behind{config.Epoch})
	}
}

// full reports whether too many answers wait for a process, or for the disk first. It must take some before
// it may ask for more. It is never so for this process itself: it takes answers at once, and does not
// retry.
func (p *CASPaxos) full(from process.ID) bool {
	return from != p.self && p.parts.Kept(from)+p.table.owed >= p.parts.Limits.Kept
}

// ageOf is the age below which this acceptor refuses a proposer.
func (p *CASPaxos) ageOf(proposer process.ID) uint64 {
	for _, a := range p.standing.Ages {
		if a.Process == proposer {
			return a.Age
		}
	}
	return 0
}

// onAsk takes a prepare or an accept.
func (p *CASPaxos) onAsk(from process.ID, m Ask) (accepted bool) {
	of, ok := m.unwrap()
	if !ok {
		if c := p.table.find(m.Key); m.Kind == notice && c != nil && c.live().inUse {
			p.hear(c.active, m)
		}
		return true
	}
	if p.refuses(from, m.Epoch, m.Age) || !p.votes() {
		return false
	}
	c := p.table.at(m.Key)
	if empty(c.copy()) && m.Round.Number <= p.standing.Least {
		p.parts.Net.SSend(from, m.refuse(register.Round{Number: p.standing.Least}))
		p.table.drop(c)
		return true
	}
	p.passOn(c.wake(), m)
	p.hear(c.wake(), m)
	return p.arrayOf(c).Receive(from, of)
}

// onAnswer takes the answer of a copy to a prepare or an accept.
func (p *CASPaxos) onAnswer(from process.ID, m Answer) {
	c := p.table.find(m.Key)
	if c == nil {
		return
	}
	a := c.live()
	if of, ok := m.unwrap(); ok && a.array != nil && a.op != nil {
		a.array.Receive(from, of)
	}
}

// onLook answers with what the copy has accepted, once that is durable.
func (p *CASPaxos) onLook(from process.ID, m Look) (accepted bool) {
	if p.parts.Cells == nil || p.refuses(from, m.Epoch, p.ageOf(from)) || !p.votes() {
		return false
	}
	c := p.table.find(m.Key)
	if c == nil || !c.pending() {
		var held register.Copy
		if c != nil {
			held = c.copy()
		}
		p.parts.Net.SSend(from, Seen{m.Number, held.Written, held.Value})
		return true
	}
	p.table.owed++
	u := c.live().unforced
	u.waiting = append(u.waiting, waiting{u.puts, p, from, Seen{m.Number, c.written(), c.value}})
	return true
}

// onInstall takes over a configuration, and answers once it is durable. An older one than this process has
// is rejected: its sender retries until it has taken over the newer one.
func (p *CASPaxos) onInstall(from process.ID, m Install) (accepted bool) {
	switch {
	case p.parts.Standings == nil || m.Configuration.Check() != nil:
		return true
	case m.Configuration.Epoch < p.standing.Configuration.Epoch:
		p.parts.Net.Send(from, Stale{p.standing.Configuration})
		return false
	case p.full(from):
		return false
	}
	epoch := m.Configuration.Epoch // By then there may be a newer one, which is not durable yet.
	installed := func() {
		p.parts.Net.SSend(from, Installed{epoch, max(p.table.highest, p.standing.Least)})
	}
	p.driver.quiet = 0
	if epoch == p.standing.Configuration.Epoch {
		p.store(installed) // It may still be on its way to the disk. Writes become durable in their order.
		return true
	}
	p.adopt(m.Configuration, installed)
	return true
}

// adopt takes over a configuration if it is newer, and restarts all operations in it. Done is called once
// it is durable; it is not called if the configuration is not newer, or has a vote that is not earned.
func (p *CASPaxos) adopt(c Configuration, done func()) {
	newest := max(p.standing.Configuration.Epoch, p.unearned)
	if c.Epoch <= newest || p.parts.Standings == nil || c.Check() != nil {
		return
	}
	if has(c.Acceptors(), p.self) && !p.earned(c) {
		p.refuseVote(c)
		return
	}
	p.unearned = 0
	formerSince := p.standing.Configuration.learner(p.self)
	away := c.newcomer(p.self) > p.standing.Configuration.Epoch
	p.standing.Configuration = c
	p.acceptors = c.Acceptors()
	since, held := c.learner(p.self), p.standing.Slots
	switch {
	case since != 0 && since != formerSince:
		// A learner begins with nothing. Its copies may be from before it was removed.
		p.wipe()
	case !has(c.Members(), p.self):
		p.wipe()
	}
	p.store(done)
	if p.standing.Slots > held {
		p.parts.Cells.Forget(p.standing.Slots) // After the standing: until that is durable, the copies count.
	}
	if p.configured() {
		p.parts.Configured(c)
	}
	p.looks.again(p)
	p.unlist()
	if away {
		p.abandon()
	}
	p.restartAll()
	p.collector.rest()
	p.pull()
	p.filler.start()
	p.driver.configured()
}

// abandon ends all operations with attempts, with an outcome that is not known. This process did not
// propose for a while. Meanwhile an attempt may have taken effect, and the key may have been deleted and
// collected. Then the mark that would tell is gone: collections spare only the attempts of proposers (see
// onAdvance).
func (p *CASPaxos) abandon() {
	for _, c := range slices.Clone(p.arrays) {
		if op := c.live().op; op != nil && len(op.attempts) > 0 {
			op.end(NotMember)
		}
	}
}

// wipe drops all copies, and stops copying registers. Its floor rises, so that it still refuses the rounds
// that the copies have promised to refuse.
func (p *CASPaxos) wipe() {
	p.unpull()
	p.standing.Least = max(p.standing.Least, p.table.highest)
	p.standing.Slots = p.table.wipe()
}

// onYounger raises the age of this proposer to the one that acceptors need.
func (p *CASPaxos) onYounger(m Younger) {
	if m.Age > p.standing.Age && p.parts.Standings != nil {
		p.standing.Age = m.Age
		p.store(nil)
		p.restartAll()
	}
}

// onForbid is step (c) of collection at an acceptor.
func (p *CASPaxos) onForbid(from process.ID, m Forbid) (accepted bool) {
	if p.parts.Standings == nil || p.refuses(from, m.Epoch, p.ageOf(from)) || !p.votes() {
		return false
	}
	ages := slices.Clone(p.standing.Ages)
	for _, a := range m.Ages {
		i, found := slices.BinarySearchFunc(ages, a.Process, func(o Age, q process.ID) int {
			return cmp.Compare(o.Process, q)
		})
		switch {
		case !found:
			ages = slices.Insert(ages, i, a)
		case ages[i].Age < a.Age:
			ages[i] = a
		}
	}
	p.standing.Ages = ages
	p.standing.Least = max(p.standing.Least, m.Floor)
	p.store(func() { p.parts.Net.SSend(from, Forbidden{m.Number}) })
	return true
}

// removable reports whether a copy holds the tombstone that was written in a round, and has promised no
// later one.
func removable(c register.Copy, tombstone register.Round) bool {
	return c.Written == tombstone && !c.Written.Less(c.Read) && !exists(c.Value)
}

// onRemove is step (d) of collection at an acceptor. Copies that are not removable stay, for a later
// collection.
func (p *CASPaxos) onRemove(from process.ID, m Remove) (accepted bool) {
	if p.parts.Standings == nil || p.refuses(from, m.Epoch, p.ageOf(from)) {
		return false
	}
	for _, t := range m.Tombstones {
		c := p.table.find(t.Key)
		if c == nil || !c.held || c.pending() || c.live().op != nil ||
			!p.parts.Removable(c.copy(), t.Ballot) {
			continue
		}
		p.table.remove(c, nil)
		p.filler.removed(t.Key)
	}
	p.store(func() { p.parts.Net.SSend(from, Removed{m.Number}) })
	return true
}

// onPull answers with a page of copies.
func (p *CASPaxos) onPull(from process.ID, m Pull) (accepted bool) {
	if !p.serves(from, m.Epoch) {
		return false
	}
	now := p.table.now()
	most := p.parts.Limits.Page
	if m.Most > 0 {
		most = int(min(m.Most, uint64(most)))
	}
	records, next := p.table.page(m.From, m.Since, m.Bare, most)
	p.parts.Net.SSend(from, Page{m.Number, records, next, now, p.parts.Incarnation, p.standing.Least})
	return true
}
