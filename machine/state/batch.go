package state

import (
	"encoding/binary"
	"io"
	"time"

	"github.com/zeebo/xxh3"

	"paxon/process"
	"paxon/tob"
)

// Status is how an entry has ended.
type Status uint8

// A command without a session and without a term is always Applied.
const (
	Applied Status = iota // Now or earlier, with this result.
	Gone                  // The ticket was used earlier, and the result is dropped.
	Taken                 // The ticket was used for another command. This one has no effect.
	Expired               // The session is unknown. An earlier attempt may have had an effect.
	Fenced                // The term of the command or of the claim is over. It has no effect.
)

// Outcome is the end of an entry that this incarnation has broadcast.
type Outcome struct {
	Parcel uint64 // The outcomes of a parcel follow each other, in the order of its entries.
	Status Status
	Value  []byte // It shares no memory with the machine or a session.
	At     tob.Position
	Shared bool // A later outcome of the batch has the same Value. So a caller must get a copy of it.
	Local  any  // See Replier.
}

// Opened returns the first ticket of a session, from the Value of the entry that has opened it.
func Opened(nonce uint64, value []byte) Ticket {
	return Ticket{binary.BigEndian.Uint64(value), nonce, 1}
}

// Batch is the commands of one instance, without retries of earlier ones. It is valid during ApplyAll:
//
//	for b.Next() {
//		b.Return(execute(write, b.Command()))
//	}
//	write.Set(markKey, b.Mark())
type Batch struct {
	applier  *Applier
	messages tob.Scanner
	parcel   parcel
	sender   process.ID   // Its key has signed the parcel, if the variant has liars.
	own      bool         // This incarnation has broadcast the parcel.
	next     tob.Position // Of the next entry.
	open     bool         // The current command has no result yet.
	marked   bool

	unabridged func(io.Writer) // It writes what replicas compare of the current command, unless it is nil.
	local      any             // The Reply to the current command.

	incarnation process.Incarnation // Of the sender.
	version     uint32              // It holds for the whole instance.
	time        time.Time
	stamp       uint64 // The last one in this instance.
	term        uint64 // Of the current command.
	hash        uint64 // Of the current command of a session, before the machine may change it.
	digest      bool   // An entry has asked for one.
}

// Next goes on to the next command, and reports whether there is one. A command without a Return has a nil
// result.
func (b *Batch) Next() bool {
	if b.open {
		b.Return(nil)
	}
	for a := b.applier; b.nextEntry(); {
		a.entries++
		a.last = b.next
		b.next.Offset++
		b.term = 0
		if a.floor.Open && (b.parcel.ticket == Ticket{} || !b.parcel.marked) {
			b.end(Fenced, nil, a.last) // Only a liar sends a command so early.
			continue
		}
		if b.parcel.ticket == (Ticket{}) || b.admit() {
			if b.open = true; a.config.Entering != nil {
				a.config.Entering(a.last.Offset)
			}
			return true
		}
	}
	return false
}

func (b *Batch) nextEntry() bool {
	if b.applier.config.Plain {
		if !b.messages.Next() {
			return false
		}
		payload := b.messages.Message().Payload
		b.parcel = parcel{bytes: payload, to: len(payload)}
		return true
	}
	for !b.parcel.next() {
		if !b.messages.Next() {
			return false
		}
		m, c := b.messages.Message(), &b.applier.config
		b.parcel, b.sender, b.incarnation = openParcel(m.Payload), m.Client.Process, m.Client.Incarnation
		b.applier.hear(b.sender, m.Payload)
		b.own = m.Client.Process == c.Process && m.Client.Incarnation == c.Incarnation
	}
	return true
}

// admit reports whether an entry with a ticket is for the machine. Otherwise it ends the entry.
func (b *Batch) admit() bool {
	a, ticket := b.applier, b.parcel.ticket
	if ticket.Sequence == 0 {
		ticket.Session = a.entries
		a.sessions.open(b.sender, Session{Ticket: ticket, Used: a.entries, At: a.last}, b.parcel.command())
		b.end(Applied, binary.BigEndian.AppendUint64(nil, ticket.Session), a.last)
		return false
	}
	if b.parcel.marked {
		return b.obey()
	}
	table, key := a.sessions.find(ticket.Session)
	if key != nil {
		if !key.admits(b.sender, b.parcel.command()) {
			b.end(Expired, nil, tob.Position{})
			return false
		}
		b.parcel.from += GrantBytes
	}
	b.hash = xxh3.Hash(b.parcel.command())
	o, fresh := table.answer(ticket, b.hash)
	if !fresh {
		b.end(o.Status, o.Value, o.At)
	}
	return fresh
}

// Command is the current command.
func (b *Batch) Command() (c Command) {
	c.Bytes, c.At, c.Time, c.Version, c.Term = b.parcel.command(), b.applier.last, b.time, b.version, b.term
	c.Floor = b.applier.floor.Number
	return c
}

// Reply sets the local result of the current command: see Replier. The machine calls it before Return.
func (b *Batch) Reply(local any) {
	if !b.open {
		panic("Batch.Reply without a command: expected it after a Next that returns true, and before Return")
	}
	if b.own {
		b.local = local
	}
}

// Return sets the result of the current command. It keeps no reference to the slice.
func (b *Batch) Return(result []byte) {
	if !b.open {
		panic("Batch.Return without a command: expected at most one call after each Next that returns true")
	}
	a := b.applier
	b.open = false
	if seed := a.sum + uint64(a.last.Instance)<<32 + uint64(a.last.Offset); b.unabridged == nil {
		a.sum = xxh3.HashSeed(result, seed)
	} else {
		hash := xxh3.NewSeed(seed)
		b.unabridged(hash)
		a.sum = hash.Sum64()
	}
	if ticket := b.parcel.ticket; ticket != (Ticket{}) {
		table, _ := a.sessions.find(ticket.Session)
		table.record(Session{Ticket: ticket, Used: a.entries, At: a.last, Digest: b.hash}, result)
	}
	b.end(Applied, result, a.last)
}

// end ends the current entry. Only the process that has sent it copies the value, for its caller.
func (b *Batch) end(s Status, value []byte, at tob.Position) {
	a := b.applier
	a.sums = append(a.sums, uint32(a.sum))
	if b.own {
		value = a.copyResult(value)
		a.outcomes = append(a.outcomes, Outcome{})
		o := &a.outcomes[len(a.outcomes)-1] // The copy of a literal would cost a sixth of a command.
		o.Parcel, o.Status, o.Value, o.At = b.parcel.number, s, value, at
		if b.local != nil {
			o.Local, b.local = b.local, nil
		}
	}
}

// Mark returns the applied position, with recent results. Durable.Open must return these bytes if this batch
// is the last one to survive. The machine calls it after the last command.
func (b *Batch) Mark() []byte {
	if b.Next() {
		panic("Batch.Mark before the last command: expected it after Next has returned false")
	}
	a := b.applier
	mark := a.mark()
	b.marked, a.markBytes = true, len(mark)
	return mark
}
