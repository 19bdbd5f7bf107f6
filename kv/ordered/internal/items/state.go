package items

import (
	"encoding/binary"
	"errors"
	"iter"
	"sync/atomic"

	"paxon/kv"
	"paxon/machine/state"
	"paxon/tob"
)

// Remembered is for how many later changes, of any keys, a deleted key keeps its version. Replicas must agree
// on it, so it belongs to the format of commands.
const Remembered = 1 << 18

// State is all items at one replica. Its zero value is empty. Only Len, Bytes and Restores may be called
// concurrently with Apply, Snapshot or Restore.
type State struct {
	// Changed is called with each item that Apply or Restore stores, unless it is nil. The key keeps the
	// memory of the value.
	Changed func(key string, item kv.Item)
	// Contested is called for each command that is rejected or has a rank, unless it is nil.
	Contested func(Contest)

	table   table
	version uint64  // Of the last change.
	deleted []cell  // The oldest first. It only frees memory: Get ignores old deletions by itself.
	entries []entry // Memory for Apply.

	keys, bytes atomic.Int64
	restores    atomic.Uint64
}

// Contest tells all processes that a command competes for some keys.
type Contest struct {
	Keys     []string // Those that the command has checked.
	Rank     uint64   // That of the command, or else of its position.
	At       tob.Position
	Rejected bool
}

// RankOf returns the rank of a command that was first rejected at a position.
func RankOf(at tob.Position) uint64 { return uint64(at.Instance)<<20 | uint64(min(at.Offset, 1<<20-1)) }

// The first byte of a result. After applied follows the version before the command's first change.
const (
	applied  = 'a'
	rejected = 'r'
	late     = 'l'
	invalid  = 'i'
)

// ErrConflict says that a key had another version than a command expected.
var ErrConflict = errors.New("another process has changed a key first")

// ErrLate says that the agreed time had reached the deadline of a command.
var ErrLate = errors.New("the command has come after its deadline")

// ErrInvalid says that a command is of another format, or of another machine.
var ErrInvalid = errors.New("the replicas cannot read the command: expected the same format at all of them")

// Applied reads a result of Apply. Change number n of the command has the version base + n.
func Applied(result []byte) (base uint64, err error) {
	switch {
	case len(result) == 9 && result[0] == applied:
		return binary.BigEndian.Uint64(result[1:]), nil
	case len(result) == 1 && result[0] == rejected:
		return 0, ErrConflict
	case len(result) == 1 && result[0] == late:
		return 0, ErrLate
	}
	return 0, ErrInvalid
}

// Apply implements machine.Machine.
func (s *State) Apply(c state.Command) []byte {
	s.version = max(s.version, c.Floor)
	command, entries, ok := decode(c.Bytes, s.entries[:0])
	s.entries = entries
	defer clear(entries) // They would keep the memory of the batch.
	if !ok {
		return []byte{invalid}
	}
	if command.Deadline != 0 && command.Deadline <= c.Time.UnixMicro() {
		return []byte{late}
	}
	verdict := s.check(entries)
	if s.Contested != nil && (verdict == rejected || command.Rank != 0) {
		s.Contested(contest(command, entries, c.At, verdict == rejected))
	}
	if verdict != applied {
		return []byte{verdict}
	}
	base := s.version
	for i := range entries {
		if e := &entries[i]; e.number > 0 {
			s.store(e.cell(base))
		}
	}
	s.version += command.Versions
	s.forget()
	return binary.BigEndian.AppendUint64(append(make([]byte, 0, 9), applied), base)
}

// check returns the first byte of a command's result.
func (s *State) check(entries []entry) byte {
	for i := range entries {
		entries[i].hash = hashOf(text(entries[i].key))
	}
	if len(entries) > 1 {
		s.table.warm(entries)
	}
	for i := range entries {
		e := &entries[i]
		if e.flags&checked == 0 {
			continue
		}
		item := s.get(e.hash, text(e.key))
		switch e.old = item.Value; {
		case item.Version != e.version:
			return rejected
		case !e.fits():
			return invalid
		}
	}
	return applied
}

func contest(c Command, entries []entry, at tob.Position, rejected bool) Contest {
	found := Contest{Rank: c.Rank, At: at, Rejected: rejected}
	if c.Rank == 0 {
		found.Rank = RankOf(at)
	}
	for _, e := range entries {
		if e.flags&checked != 0 {
			found.Keys = append(found.Keys, string(e.key))
		}
	}
	return found
}

// store replaces the cell of a key.
func (s *State) store(c cell) {
	old := s.table.put(c)
	switch {
	case !c.exists:
		s.deleted = append(s.deleted, c)
		if old.exists {
			s.keys.Add(-1)
		}
	case !old.exists:
		s.keys.Add(1)
	}
	if more := c.bytes() - old.bytes(); more != 0 {
		s.bytes.Add(int64(more))
	}
	if s.Changed != nil {
		s.Changed(c.key(), c.item())
	}
}

// forget frees the memory of old deletions.
func (s *State) forget() {
	for len(s.deleted) > 0 && s.deleted[0].version+Remembered <= s.version {
		d := &s.deleted[0]
		if now := s.table.get(d.hash, d.key()); !now.exists && now.version == d.version {
			s.table.remove(d.hash, d.key())
		}
		s.deleted[0], s.deleted = cell{}, s.deleted[1:]
	}
}

// Get returns the item at a key.
func (s *State) Get(key string) kv.Item { return s.get(hashOf(key), key) }

func (s *State) get(hash uint64, key string) kv.Item {
	c := s.table.get(hash, key)
	if !c.exists && c.version+Remembered <= s.version {
		return kv.Item{}
	}
	return c.item()
}

// All yields the items that exist, in no order.
func (s *State) All() iter.Seq2[string, kv.Item] {
	return func(yield func(string, kv.Item) bool) {
		for i := range s.table.shards {
			for _, c := range s.table.shards[i].cells {
				if c.exists && !yield(c.key(), c.item()) {
					return
				}
			}
		}
	}
}

// List is kv.Engine.List.
func (s *State) List(cursor uint64, count int) (keys []string, next uint64) {
	return s.table.list(cursor, max(count, 1))
}

// Len returns how many keys exist.
func (s *State) Len() int64 { return s.keys.Load() }

// Bytes returns the size of the keys that exist, with their values.
func (s *State) Bytes() int64 { return s.bytes.Load() }

// Restores returns how often Restore has replaced the items.
func (s *State) Restores() uint64 { return s.restores.Load() }
