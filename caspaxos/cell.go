package caspaxos

import (
	"encoding/binary"
	"math"
	"time"

	"paxon/process"
	"paxon/register"
)

// cell is what this process has of one register, as an acceptor and as a proposer. There are as many as
// there are keys, and most are idle. So a cell is small, and everything else is in active.
//
// The usual copy was written in a round with a small number, and has promised that number a few turns
// earlier. That fits into turn, number, process and behind; any other round is in active.
type cell struct {
	key     string
	value   register.Value
	active  *active             // nil if it would be zero.
	turn    process.Incarnation // The turn of the round in which the value was written,
	number  uint32              // its number,
	process uint16              // and its process. If active.written is not nil, that is the round.
	behind  uint8               // How many turns earlier the promised round is; 0 if that is active.read.
	held    bool                // There is a copy.
	slot    uint32              // The last 32 bits of its slot on the disk: see table.slotOf.
	knew    uint32              // What the proposer knew when the cell became idle: see remember.
	changed uint64              // The moment in which the copy changed last: see table.now.
}

// active is what a cell has while it is in use, or if its copy does not fit into the cell.
type active struct {
	read      register.Round  // The promised round, if it does not fit into the cell.
	written   *register.Round // The round in which the value was written, if it does not fit; else nil.
	permitted bool
	dead      bool      // It is in table.dead, to be collected.
	inUse     bool      // It is in CASPaxos.arrays.
	unforced  *unforced // nil if the copy is durable.
	since     uint64    // The tick of the collector that found it in table.dead, or a later one; else 0.

	array register.Array // nil if the register is not in use.
	op    *operation     // The operation of this process as a proposer, nil if there is none.
	known *cache         // What this process knows of the register as a proposer, nil if nothing.
	claim *claim         // The last one since the register is in use, or nil.
	// used is when this process last heard a rival's request, or had its own accept acknowledged. The rival
	// of a later conflict has asked at that time or since. A mere proposer hears few requests, and so needs
	// the second case.
	used time.Duration
}

// live is the active part of the cell, to be read.
func (c *cell) live() active {
	if c.active == nil {
		return active{}
	}
	return *c.active
}

// wake is the active part of the cell, to be modified. After a field was cleared, sleep must be called.
func (c *cell) wake() *active {
	if c.active == nil {
		c.active = &active{}
	}
	return c.active
}

// sleep frees the active part if it is zero.
func (c *cell) sleep() {
	if c.active != nil && *c.active == (active{}) {
		c.active = nil
	}
}

// pending reports whether the copy is not durable yet.
func (c *cell) pending() bool { return c.active != nil && c.active.unforced != nil }

// bury notes whether the cell is in table.dead.
func (c *cell) bury(dead bool) {
	if c.live().dead != dead {
		c.wake().dead = dead
		c.sleep()
	}
}

// found notes the tick of the collector that found the cell in table.dead, 0 for none.
func (c *cell) found(tick uint64) {
	c.wake().since = tick
	c.sleep()
}

// written is the round in which the copy was written.
func (c *cell) written() register.Round {
	if c.active != nil && c.active.written != nil {
		return *c.active.written
	}
	return register.Round{Number: uint64(c.number), Process: process.ID(c.process), Incarnation: c.turn}
}

// copy is the copy as it was stored last. A Read below Written promises nothing, so it may be another round
// below.
func (c *cell) copy() register.Copy {
	written, a := c.written(), c.live()
	read := written
	if read.Incarnation -= process.Incarnation(c.behind); c.behind == 0 {
		read = a.read
	}
	return register.Copy{Read: read, Written: written, Value: c.value, Permitted: a.permitted}
}

// shortValue is the greatest length that a bare record leaves out. A count of keys bounds such values.
const shortValue = 256

// record is the copy as a page has it. A bare one has the length of a long value in place of that.
func (c *cell) record(bare bool) Record {
	r := Record{Key: c.key, Written: c.written(), Exists: exists(c.value)}
	if !bare {
		r.Value = c.value
	} else if len(c.value) > shortValue {
		r.Value = binary.AppendUvarint(nil, uint64(len(c.value)))
	}
	return r
}

// keep replaces the copy.
func (c *cell) keep(now register.Copy) {
	w, read := now.Written, now.Read
	c.value, c.turn, c.number, c.process = now.Value, w.Incarnation, uint32(w.Number), uint16(w.Process)
	c.behind = 0
	if read.Number == w.Number && read.Process == w.Process && read.Incarnation < w.Incarnation {
		c.behind = uint8(min(w.Incarnation-read.Incarnation, math.MaxUint8))
		read = register.Round{}
	}
	fits := uint64(c.number) == w.Number && process.ID(c.process) == w.Process
	if c.active != nil || !read.IsZero() || now.Permitted || !fits {
		a := c.wake()
		a.read, a.permitted, a.written = read, now.Permitted, nil
		if !fits {
			a.written = &register.Round{Number: w.Number, Process: w.Process, Incarnation: w.Incarnation}
		}
		c.sleep()
	}
	c.knew = min(c.knew, knewNumber)
}

// knewNumber and the values around it are those of cell.knew:
//
//	0                  the proposer knew nothing
//	knewNumber         it knew only the number of a round
//	knewNumber + term  it had a valid cache, in that term
const knewNumber = 1

// term is another number for each pair of epoch and age that a process goes through, since neither ever
// falls.
func (s *Standing) term() uint64 { return s.Configuration.Epoch + s.Age }

// remember replaces the proposer's cache of a register that becomes idle by a number: see knewNumber. This
// is possible because the copy at this process usually has the same state. It has it if this incarnation
// wrote it, with the number and the version of the cache: under one number, versions only grow. The copy
// must also have promised no later round.
func (c *cell) remember(self process.ID, life process.Incarnation, now *Standing) {
	k := c.live().known
	if k == nil {
		return
	}
	c.active.known = nil
	c.knew = knewNumber
	s, err := Decode(c.value)
	w := c.written()
	last := err == nil && w.Process == self && w.Incarnation>>process.TurnBits == life &&
		w.Number == k.number && s.Version == k.state.Version
	if k.holds(now) && last && !w.Less(c.active.read) && now.term() < math.MaxUint32 {
		c.knew = knewNumber + uint32(now.term())
	}
}

// knows is the proposer's cache of the register, made again from what remember has left.
func (c *cell) knows(now *Standing) *cache {
	a := c.wake()
	if a.known != nil {
		return a.known
	}
	a.known = &cache{}
	number := c.written().Number
	if c.knew > 0 {
		a.known.number = max(number, a.read.Number)
	}
	if c.knew > knewNumber && uint64(c.knew-knewNumber) == now.term() {
		s, _ := Decode(c.value) // There is no error: remember has decoded it before.
		*a.known = cache{number, true, now.Configuration.Epoch, now.Age, s}
	}
	c.knew = 0
	return a.known
}

// unlearn drops the proposer's cache of the register.
func (c *cell) unlearn() {
	c.wake().known = nil
	c.sleep()
	c.knew = 0
}
