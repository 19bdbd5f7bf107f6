package state

import (
	"bytes"
	"encoding/binary"
)

// A parcel is the payload of one broadcast. All numbers are unsigned varints:
//
//	parcel   0xc1, the number of the parcel in its incarnation, entries
//	entry    2 × length, command                                 without a session
//	         2 × length + 1, session, nonce, sequence, command   with one
//	         2 × length + 1, 0x80 0x00, kind, number + 1, command    with a Kind
//
// The two bytes are a varint of 0 that no encoder writes. So no ticket passes for a Kind, and an earlier
// build reads the entry as one of session 0, which does not exist.
//
// All replicas ignore any other payload but an ask (cut.go), and the rest of a parcel from a malformed
// entry on.
const (
	parcelFormat = 0xc1
	kindMark     = "\x80\x00"
)

// Overhead bounds the bytes that a parcel needs beside the command of one entry, with a Stamp.
const Overhead = 64

// Ticket names one command of a session.
type Ticket struct {
	// Session is the count of all entries up to the one that has opened the session.
	Session uint64
	// Nonce is chosen by the opener, and is not 0. It tells apart the sessions of different clusters.
	Nonce uint64
	// Sequence counts the commands of the session from 1. An entry with 0 opens a session.
	Sequence uint64
}

// Entry is a command. With the zero Ticket it has no session. An entry with a Kind has none either.
type Entry struct {
	Ticket  Ticket
	Command []byte
	Kind    Kind
	Number  uint64 // Its meaning depends on the Kind.
}

// BeginParcel appends the beginning of a parcel, which is a batch of commands in one message.
func BeginParcel(b []byte, number uint64) []byte {
	return binary.AppendUvarint(append(b, parcelFormat), number)
}

// Append appends the entry to a parcel.
func (e Entry) Append(parcel []byte) []byte {
	length := uint64(len(e.Command)) << 1
	if e.Kind != 0 {
		parcel = append(binary.AppendUvarint(parcel, length|1), kindMark...)
		return append(binary.AppendUvarint(append(parcel, byte(e.Kind)), e.Number+1), e.Command...)
	}
	if e.Ticket == (Ticket{}) {
		return append(binary.AppendUvarint(parcel, length), e.Command...)
	}
	for _, n := range [...]uint64{length | 1, e.Ticket.Session, e.Ticket.Nonce, e.Ticket.Sequence} {
		parcel = binary.AppendUvarint(parcel, n)
	}
	return append(parcel, e.Command...)
}

// parcel reads the entries of a payload.
type parcel struct {
	bytes    []byte // Nil from a malformed number on.
	number   uint64
	ticket   Ticket // Of the current entry.
	marked   bool   // The ticket, unless it is zero, holds a kind and a number.
	from, to int    // Its command is bytes[from:to].
}

func openParcel(payload []byte) parcel {
	if len(payload) == 0 || payload[0] != parcelFormat {
		return parcel{}
	}
	p := parcel{bytes: payload, to: 1}
	p.number = p.uvarint()
	return p
}

// next goes on to the next entry, and reports whether there is one.
func (p *parcel) next() bool {
	length := p.uvarint()
	if p.ticket = (Ticket{}); length&1 == 1 {
		p.marked = bytes.HasPrefix(p.bytes[p.to:], []byte(kindMark))
		p.ticket = Ticket{p.uvarint(), p.uvarint(), p.uvarint()}
	}
	if length >>= 1; p.bytes == nil || length > uint64(len(p.bytes)-p.to) {
		*p = parcel{}
		return false
	}
	p.from, p.to = p.to, p.to+int(length)
	return true
}

func (p *parcel) command() []byte { return p.bytes[p.from:p.to:p.to] }

func (p *parcel) uvarint() uint64 {
	v, n := binary.Uvarint(p.bytes[p.to:])
	if p.to += n; n <= 0 {
		p.bytes, p.to = nil, 0
	}
	return v
}
