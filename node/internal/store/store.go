package store

import (
	"bytes"
	"fmt"
	"time"

	"paxon/internal/budget"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
	"paxon/wire"
)

// WAL is the methods of storage.Storage that the store uses.
type WAL interface {
	PutValue(space byte, key uint64, head, value, tail []byte)
	Amend(space byte, key uint64, head, tail []byte)
	Forget(space byte, below uint64)
	StoredValues(space byte, yield func(key uint64, rec, value []byte) bool)
	Force(done func(error))
	ForceNow() (forced bool, err error)
	ForceIfQuick() (forced bool, err error)
	Backlog() int
	Standstill() time.Duration
}

const (
	// inlineBytes is the most bytes that the loop itself writes and fsyncs.
	inlineBytes = 64 << 10
	// progressRecords is the number of records between two reports of progress.
	progressRecords = 1 << 10
)

// Store implements process.Store. All methods except synced and Behind run on the event loop. A process that
// does not recover has a nil Store, which is healthy and has nothing to sync.
type Store struct {
	Unforced bool // An fsync costs nothing (storage.Options.Unforced), so the loop always does it.
	// WindowBytes bounds the values that a leader has open at a time. It is 0 without a broadcast.
	WindowBytes int64
	// Reading is told now and then how many records Stored has read. It may be nil.
	Reading func(records int)

	log   WAL
	codec *wire.Codec
	post  func(call func()) bool
	now   func() time.Time

	scratch []byte // The buffer of Put.
	values  loggedValues

	put        int                         // Bytes put since the last fsync began, 1 or more a record.
	dones      []func()                    // Their callbacks.
	begun      uint64                      // How many fsyncs have begun.
	memory     process.Derived[[][]func()] // The memory of syncing.
	syncing    [][]func()                  // The callbacks of each fsync in progress, in order.
	spare      []func()
	progress   time.Time   // When the oldest fsync in progress became the oldest.
	complete   func()      // The method completed. It is made a value once, to save allocations.
	toldSynced func(error) // The method synced, likewise.
	err        error       // See Err.
	read       int         // How many records Stored has read.

	// covered is the highest instance whose value the oldest fsync in progress may cover. If the cluster
	// decides a later value that was put here, it has outrun this disk.
	covered uint64
	outrun  bool
	stalls  stalls
	trial   trial
}

// New returns a store whose callbacks reach the event loop by post.
func New(log WAL, codec *wire.Codec, post func(call func()) bool, now func() time.Time) *Store {
	s := &Store{log: log, codec: codec, post: post, now: now, values: newLoggedValues()}
	s.complete, s.toldSynced = s.completed, s.synced
	return s
}

// editedPrefix stands before a checkpoint with configurations. It is no MessagePack, so a build that would
// miss the configurations refuses the directory.
const editedPrefix = 0xc1

// DecodeRecord reads a record that Put has stored.
func DecodeRecord(codec *wire.Codec, b []byte) (process.Record, error) {
	return codec.Decode(bytes.TrimPrefix(b, []byte{editedPrefix}))
}

// Put implements process.Store. An election puts each open copy twice more, with new rounds and the old
// value. Only the rounds are written then. On a slow disk, the values would cause the next election.
func (s *Store) Put(space process.Space, key uint64, record process.Record, done func()) {
	b := s.scratch[:0]
	if c, ok := record.(tob.Checkpoint); ok && c.Edited() {
		b = append(b, editedPrefix)
	}
	b, cut, value, err := s.codec.AppendApart(b, record, 0)
	if err != nil {
		panic(fmt.Sprintf("node: a record of space %d cannot be stored: %v", space, err))
	}
	head, tail := b[:cut], b[cut:]
	ofRegister := byte(space) == storage.BatchSpace
	if ofRegister && s.values.hasLong(key, value) {
		s.log.Amend(byte(space), key, head, tail)
	} else {
		s.log.PutValue(byte(space), key, head, value, tail)
		s.put += len(value)
	}
	if ofRegister {
		s.values.put(key, record, value)
	}
	s.scratch = b[:0]
	s.put += len(b)
	if done != nil {
		s.dones = append(s.dones, done)
	}
}

// Deliver notes the delivery of an instance, and reports whether a register has put its batch.
func (s *Store) Deliver(instance uint64, batch []byte) (logged bool) {
	logged = s.values.deliver(instance, batch)
	if logged && instance > s.covered {
		s.outrun = true
	}
	s.trial.delivered(instance, s.now)
	return logged
}

// Forget implements process.Store. It needs no fsync of its own: the next one covers it.
func (s *Store) Forget(space process.Space, below uint64) {
	if byte(space) == storage.BatchSpace {
		s.values.forget(below)
	}
	s.log.Forget(byte(space), below)
}

// Stored implements process.Store. It ends at a record that it cannot decode, and keeps the error for Err.
func (s *Store) Stored(space process.Space, yield func(key uint64, record process.Record) bool) {
	s.log.StoredValues(byte(space), func(key uint64, rec, value []byte) bool {
		record, err := DecodeRecord(s.codec, rec)
		if err != nil {
			s.err = &RecordError{Space: space, Key: key, Err: err}
			return false
		}
		if s.read++; s.Reading != nil && s.read%progressRecords == 0 {
			s.Reading(s.read)
		}
		if byte(space) == storage.BatchSpace {
			s.values.found(key, record, value)
		}
		return yield(key, record)
	})
}

// Err returns a *RecordError if Stored could not read a record, and otherwise nil.
func (s *Store) Err() error {
	if s == nil {
		return nil
	}
	return s.err
}

// Dirty reports whether a record was put since the last fsync began.
func (s *Store) Dirty() bool { return s != nil && s.put > 0 }

// Sync makes everything that was put in this iteration durable, with one fsync. The loop does that itself if
// it is idle, there is little to write, and the disk is quick. Then done is true, and the callbacks have run.
// Otherwise a goroutine of the storage does it.
func (s *Store) Sync(idle bool) (done bool) {
	if s.put == 0 {
		return false
	}
	s.begun++
	if s.trial.leads != nil {
		s.watchForTrial()
	}
	if forced, err := s.syncOnLoop(idle); forced {
		dones := s.dones
		s.put, s.dones, s.spare = 0, s.spare, nil
		if err == nil {
			s.run(dones)
		}
		return err == nil
	}
	if len(s.syncing) == 0 {
		s.beginWait()
	} else if s.waited() < joiningTime {
		s.covered = s.values.highest
	}
	s.syncing = process.Push(s.syncing, &s.memory, s.dones)
	s.put, s.dones, s.spare = 0, s.spare, nil
	s.log.Force(s.toldSynced)
	return false
}

// syncOnLoop does the fsync if the loop may wait for it.
func (s *Store) syncOnLoop(idle bool) (forced bool, err error) {
	switch {
	case s.Unforced:
		return s.log.ForceNow()
	case idle && s.put <= inlineBytes:
		return s.log.ForceIfQuick()
	}
	return false, nil
}

// synced is called after each fsync, on a goroutine of the storage. After a failure the callbacks do not run.
// The process learns of it by the storage's Failed.
func (s *Store) synced(err error) {
	if err == nil {
		s.post(s.complete)
	}
}

// completed runs the callbacks of the oldest fsync.
func (s *Store) completed() {
	if s.trial.leads != nil {
		s.endWait()
	}
	s.stalls.ended(s.now)
	dones := s.syncing[0]
	s.syncing[0] = nil
	s.syncing = s.syncing[1:]
	s.beginWait()
	s.run(dones)
}

// run calls the callbacks of records that are durable.
func (s *Store) run(dones []func()) {
	for _, done := range dones {
		done()
	}
	s.spare = budget.Emptied(dones)
}

// RecordError says that the storage has a record that this build cannot read.
type RecordError struct {
	Space process.Space
	Key   uint64
	// Err says what came and what was expected.
	Err error
}

func (e *RecordError) Error() string {
	return fmt.Sprintf("node: the record at key %d of space %d: %v: run the build that has written it, "+
		"or, once a majority serves without it, replace this process by one with a new id: see "+
		"\"A machine is lost\" in docs/recovery.md", e.Key, e.Space, e.Err)
}

// Unwrap returns the underlying error.
func (e *RecordError) Unwrap() error { return e.Err }
