package items

import (
	"bytes"
	"encoding/binary"

	"paxon/kv"
)

// The bytes of a command. Numbers are unsigned varints, and a string is its length and its bytes:
//
//	command   plainFormat, rank, versions, entries; or timedFormat, deadline, rank, versions, entries
//	entry     flags, key, [version if checked], [number if it writes], [value if put or patch]
//	patch     as the value: head (a string), front, back, middle (a string)
//
// A patch makes a value of the old one: head + old[len(head):front] + middle + old[len(old)-back:].
const plainFormat, timedFormat = 1, 2

// The flags of an entry: checked, and at most one of the others.
const (
	checked = 1 << iota
	put
	remove
	patch
)

const (
	// MaxBytes bounds a key and a value.
	MaxBytes = 32 << 20
	// HeadBytes bounds the bytes of a command without its entries.
	HeadBytes = 1 + 3*binary.MaxVarintLen64
	// EntryBytes bounds the bytes of an entry without its key and value.
	EntryBytes = 32

	maxVersions = 1 << 32
	// patchFrom is how many bytes a patch must save. The log then grows by the change, not by the value.
	patchFrom = 128
	// worthCheck is how many bytes a patch must save to be worth the risk of a conflict.
	worthCheck = 4 << 10
)

// Command is the head of a command.
type Command struct {
	// Rank is the age of a command that has waited or was rejected before, and otherwise 0. Lower is older.
	Rank uint64
	// Versions is how many changes the command stands for. Each takes a version.
	Versions uint64
	// Deadline is the agreed time from which the command is refused, in microseconds since 1970. 0 is never.
	Deadline int64
}

// Append appends the head. The entries follow it, at most one for each key.
func (c Command) Append(b []byte) []byte {
	if c.Deadline == 0 {
		b = append(b, plainFormat)
	} else {
		b = binary.AppendUvarint(append(b, timedFormat), uint64(c.Deadline))
	}
	return binary.AppendUvarint(binary.AppendUvarint(b, c.Rank), c.Versions)
}

// Entry is what a command does with one key.
type Entry struct {
	Key string
	// Checked says that the command depends on Before. It is rejected if the key has another version.
	Checked bool
	Before  kv.Item
	// Number counts the changes of the command from 1, up to the one that has made After. 0 writes nothing.
	Number uint64
	After  kv.Item
}

// Patchable reports whether After repeats most of a long value, so that a check saves most of its bytes.
func (e *Entry) Patchable() bool {
	front, back := shared(e.Before.Value, e.After.Value)
	return front+back >= max(worthCheck, len(e.After.Value)/2)
}

// Append appends the entry to a command.
func (e *Entry) Append(b []byte) []byte {
	var flags byte
	var front, back int
	old, value := e.Before.Value, e.After.Value
	if e.Checked && e.Number > 0 {
		front, back = shared(old, value)
	}
	switch {
	case e.Number == 0:
	case !e.After.Exists:
		flags = remove
	case front+back >= kv.MaxHeader+patchFrom:
		flags = patch
	default:
		flags = put
	}
	if e.Checked {
		flags |= checked
	}
	b = appendString(append(b, flags), e.Key)
	if e.Checked {
		b = binary.AppendUvarint(b, e.Before.Version)
	}
	if e.Number > 0 {
		b = binary.AppendUvarint(b, e.Number)
	}
	switch flags &^ checked {
	case put:
		b = appendString(b, value)
	case patch:
		b = binary.AppendUvarint(appendString(b, value[:kv.MaxHeader]), uint64(front))
		b = appendString(binary.AppendUvarint(b, uint64(back)), value[front:len(value)-back])
	}
	return b
}

func appendString[S string | []byte](b []byte, s S) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// shared returns up to where two values are equal from the front, and for how many bytes at the back, in
// whole blocks. It skips the header, which differs after each change of a value with a TTL.
func shared(a, b []byte) (front, back int) {
	const block = 64
	n := min(len(a), len(b))
	if n < kv.MaxHeader {
		return 0, 0
	}
	front = kv.MaxHeader
	for front+block <= n && bytes.Equal(a[front:][:block], b[front:][:block]) {
		front += block
	}
	for front+back+block <= n && bytes.Equal(a[len(a)-back-block:][:block], b[len(b)-back-block:][:block]) {
		back += block
	}
	return front, back
}

// entry is a decoded Entry. It shares the memory of its command.
type entry struct {
	flags           byte
	key             []byte
	version, number uint64
	head, value     []byte // With patch, value is the middle.
	front, back     uint64

	hash uint64 // Of the key.
	old  []byte // The value whose version was checked.
}

// fits reports whether an entry can be applied to the old value.
func (e *entry) fits() bool {
	return e.flags&patch == 0 || uint64(len(e.head)) <= e.front && e.front+e.back <= uint64(len(e.old)) &&
		e.front+e.back+uint64(len(e.value)) <= MaxBytes
}

// cell returns what an entry writes, in memory of its own. Base is the version before the command.
func (e *entry) cell(base uint64) cell {
	var front, back []byte
	if e.flags&patch != 0 {
		front, back = e.old[len(e.head):e.front], e.old[len(e.old)-int(e.back):]
	}
	return cell{
		hash: e.hash, version: base + e.number, keyBytes: uint32(len(e.key)), exists: e.flags&remove == 0,
		record: bytes.Join([][]byte{e.key, e.head, front, e.value, back}, nil),
	}
}

// decode reads a command, and appends its entries. For any other bytes, ok is false.
func decode(b []byte, entries []entry) (c Command, _ []entry, ok bool) {
	r := reader{rest: b}
	switch r.number(0x7f) {
	case plainFormat:
	case timedFormat:
		c.Deadline = int64(r.number(1<<63 - 1))
	default:
		return c, entries, false
	}
	c.Rank, c.Versions = r.number(1<<64-1), r.number(maxVersions)
	for len(r.rest) > 0 {
		e := entry{flags: byte(r.number(0x7f)), key: r.bytes()}
		if e.flags&checked != 0 {
			e.version = r.number(1<<64 - 1)
		}
		if e.flags&^checked != 0 {
			e.number = r.number(c.Versions)
			r.failed = r.failed || e.number == 0
		}
		switch e.flags {
		case 0, checked, remove, checked | remove:
		case put, checked | put:
			e.value = r.bytes()
		case checked | patch:
			e.head, e.front, e.back, e.value = r.bytes(), r.number(MaxBytes), r.number(MaxBytes), r.bytes()
		default:
			r.failed = true
		}
		entries = append(entries, e)
	}
	return c, entries, !r.failed
}

// reader reads the fields of a command. After a failure it has no more bytes.
type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) number(most uint64) uint64 {
	n, size := binary.Uvarint(r.rest)
	if size <= 0 || n > most {
		*r = reader{failed: true}
		return 0
	}
	r.rest = r.rest[size:]
	return n
}

func (r *reader) bytes() []byte {
	n := r.number(MaxBytes)
	if n > uint64(len(r.rest)) {
		*r = reader{failed: true}
		return nil
	}
	b := r.rest[:n:n]
	r.rest = r.rest[n:]
	return b
}
