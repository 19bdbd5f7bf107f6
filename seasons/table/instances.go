package table

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"maps"

	"paxon/consensus"
	"paxon/leader"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// instanceBytes is the length of the number before the batch in each entry, which is little-endian.
const instanceBytes = 8

// instances implements consensus.Array on a log that has one entry for each instance, in their order. Rounds
// play no part, and no propose returns. Every process hands each decided entry to its own broadcast instead.
type instances struct {
	host      seasons.Host
	history   tob.History
	broadcast *tob.TOB
	log       *Log

	proposed map[register.Instance]register.Value // Until they are settled: a new epoch may need them again.
	// Last is the instance at the end of this process's log, while it leads in the epoch streaming.
	last      register.Instance
	streaming uint64
	entry     []byte // A buffer.

	read      []decision        // Not delivered yet. The last one may be too far ahead for the broadcast.
	lastRead  register.Instance // 0 if this incarnation has read none.
	handed    int               // How many of read the broadcast has.
	delivered Position          // All entries below are in the history.
	forcing   bool

	trusted  bool // The election has chosen this process.
	began    bool // The present epoch was begun by this incarnation.
	yielding bool // Another process has just taken the epoch away.
	due      bool // A timer will look.
}

type decision struct {
	instance register.Instance
	value    register.Value
	end      Position
}

func (a *instances) open(h seasons.Host, parts tob.Parts) {
	if h.Rows == nil {
		panic("table: the host has no rows: expected one with Host.Rows, such as node or sim")
	}
	*a = instances{
		host: h, history: parts.History, log: New(h.Rows, nil),
		proposed: map[register.Instance]register.Value{},
	}
	h.Rows.Watch(a.look)
	a.soon()
}

// elected tells the instances whether this process should lead. The broadcast asks in each turn.
type elected struct {
	election leader.Leader
	*instances
}

func (e elected) Leader() (process.ID, bool) {
	p, ok := e.election.Leader()
	if trusted := ok && p == e.log.Self(); trusted != e.trusted {
		e.trusted = trusted
		e.soon()
	}
	return p, ok
}

// soon looks once the present call has returned.
func (a *instances) soon() {
	if !a.due {
		a.due = true
		a.host.Clock.After(0, func() {
			a.due = false
			a.look()
		})
	}
}

// look does all that the table allows now.
func (a *instances) look() {
	for a.log.Poll() || a.lead() || a.learn() || a.stream() {
	}
	if err := a.log.Err(); err != nil {
		panic(err)
	}
	a.release()
}

// lead begins an epoch if this process should lead. After it has lost one, it waits for a heartbeat. Two
// processes that both trust themselves would otherwise outbid each other at the speed of the memory.
func (a *instances) lead() (changed bool) {
	switch {
	case a.log.Leader() == a.log.Self() || a.log.Err() != nil:
	case a.began:
		a.began, a.yielding = false, true
		a.host.Clock.After(a.host.Options.Omega.Interval, func() {
			a.yielding = false
			a.look()
		})
	case a.trusted && !a.yielding:
		a.began = true
		a.log.Lead()
		return true
	}
	return false
}

// learn hands decided entries to the broadcast, as far as it admits them.
func (a *instances) learn() (changed bool) {
	next := a.broadcast.Next()
	for ; ; changed = true {
		if a.pass(next); a.handed < len(a.read) {
			d := a.read[a.handed]
			if d.instance >= next+register.Instance(a.host.Options.Limits.Ahead) {
				return changed // After a gap, the broadcast pulls from a history first.
			}
			a.handed++
			a.broadcast.Receive(a.log.Self(), tob.Decision{Instance: d.instance, Value: d.value})
		}
		e, ok := a.log.Next()
		if !ok {
			return changed
		}
		if len(e.Payload) <= instanceBytes {
			panic(&CorruptError{a.log.Self(), e.At})
		}
		l := register.Instance(binary.LittleEndian.Uint64(e.Payload))
		a.read = append(a.read, decision{l, bytes.Clone(e.Payload[instanceBytes:]), a.log.Cursor()})
		a.lastRead = l
	}
}

// pass notes that the history has all instances below next.
func (a *instances) pass(next register.Instance) {
	for len(a.read) > 0 && a.read[0].instance < next {
		a.delivered, a.read, a.handed = a.read[0].end, a.read[1:], max(a.handed-1, 0)
	}
}

// stream appends the proposals that continue the log. A new leader first reads its log to the end.
func (a *instances) stream() (changed bool) {
	if !a.log.Leads() {
		return false
	}
	if a.streaming != a.log.Epoch() {
		if a.log.Cursor() < a.log.Held() {
			return false
		}
		a.streaming, a.last = a.log.Epoch(), cmp.Or(a.lastRead, a.broadcast.Next()-1)
	}
	for v := a.proposed[a.last+1]; v != nil; v = a.proposed[a.last+1] {
		a.entry = append(binary.LittleEndian.AppendUint64(a.entry[:0], uint64(a.last+1)), v...)
		if a.log.Append(a.entry) == 0 {
			break
		}
		a.last, changed = a.last+1, true
	}
	return changed
}

// release gives up the entries that are durable in the history. A process that skips pulls them from there.
// One fsync is for an eighth of the ring, except when this process may need the room to vote again.
func (a *instances) release() {
	below, released := a.delivered, a.log.state.released
	if a.forcing || below <= released || below-released < a.log.size/8 && a.log.votes() {
		return
	}
	a.forcing = true
	a.history.Force(func() {
		a.forcing = false
		a.log.Release(below)
		a.look()
	})
}

// instance implements consensus.Consensus.
type instance struct {
	*instances
	number register.Instance
}

func (a *instances) At(l register.Instance) consensus.Consensus { return instance{a, l} }

func (i instance) Propose(_ register.Round, v register.Value, _ func(register.Value, bool, register.Round)) {
	if size := i.log.Size(); size < RingFor(len(v)) {
		panic(fmt.Sprintf("table: a batch of %d bytes: expected rings of %d bytes, not %d",
			len(v), RingFor(len(v)), size))
	}
	if i.proposed[i.number] = v; i.stream() && len(i.log.All()) == 1 {
		i.soon() // No other row will change.
	}
}

func (i instance) Cancel() { delete(i.proposed, i.number) }

func (a *instances) Settle(next register.Instance) {
	maps.DeleteFunc(a.proposed, func(l register.Instance, _ register.Value) bool { return l < next })
	if a.handed < len(a.read) {
		a.soon()
		return
	}
	a.pass(next)
	a.release()
}

func (a *instances) Forget(below register.Instance) { a.Settle(below) }

func (*instances) Permitted(register.Instance) bool          { return false }
func (*instances) Highest() register.Instance                { return 0 }
func (*instances) Receive(process.ID, register.Message) bool { return true }
func (*instances) Restarted(process.ID)                      {}

func (*instances) Accepted(register.Instance, register.Round) (register.Value, bool) {
	return nil, false
}
