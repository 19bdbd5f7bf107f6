package node

import (
	"bytes"
	"fmt"
	"time"

	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
	"paxon/wire"
)

// forcedLog is the methods of storage.Storage that the store uses.
type forcedLog interface {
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
	// forceNowBytes is the most bytes that the loop itself writes and fsyncs.
	forceNowBytes = 64 << 10
	// paceRecords is the number of records between two reports of progress.
	paceRecords = 1 << 10
)

// store implements process.Store on the forced log. All methods except forced and behind run on the event
// loop.
type store struct {
	log   forcedLog
	codec *wire.Codec
	post  func(call func()) bool
	now   func() time.Time

	atOnce  bool   // An fsync costs nothing (storage.Options.Unforced), so the loop always does it.
	scratch []byte // The buffer of Put.
	values  loggedValues
	// windowBytes bounds the values that a leader has open at a time. It is 0 without a broadcast.
	windowBytes int64

	put        int                         // Bytes put since the last fsync began, 1 or more a record.
	dones      []func()                    // Their callbacks.
	begun      uint64                      // How many fsyncs have begun.
	memory     process.Derived[[][]func()] // The memory of forcing.
	forcing    [][]func()                  // The callbacks of each fsync in progress, in order.
	spare      []func()
	progress   time.Time   // When the oldest fsync in progress became the oldest.
	complete   func()      // The method completed. It is made a value once, to save allocations.
	toldForced func(error) // The method forced, likewise.
	err        error       // Why the stored records cannot be read. Open returns it.

	// covered is the highest instance whose value the oldest fsync in progress may cover. If the cluster
	// decides a later value that was put here, it has outrun this disk.
	covered uint64
	outrun  bool
	stalls  stalls
	trial   trial

	pace    *pace // Reports how many records were read at the start. May be nil.
	records int   // How many there are.
	read    int   // How many were read.
}

func newStore(
	log forcedLog, codec *wire.Codec, post func(call func()) bool, now func() time.Time,
) *store {
	s := &store{log: log, codec: codec, post: post, now: now, values: newLoggedValues()}
	s.complete, s.toldForced = s.completed, s.forced
	return s
}

// editedPrefix stands before a checkpoint with configurations. It is no MessagePack, so a build that would
// miss the configurations refuses the directory.
const editedPrefix = 0xc1

// decodeRecord reads a record that Put has stored.
func decodeRecord(codec *wire.Codec, b []byte) (process.Record, error) {
	return codec.Decode(bytes.TrimPrefix(b, []byte{editedPrefix}))
}

// Put implements process.Store. An election puts each open copy twice more, with new rounds and the old
// value. Only the rounds are written then. On a slow disk, the values would cause the next election.
func (s *store) Put(space process.Space, key uint64, record process.Record, done func()) {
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

// deliver notes the delivery of an instance, and reports whether a register has put its batch.
func (s *store) deliver(instance uint64, batch []byte) (logged bool) {
	logged = s.values.deliver(instance, batch)
	if logged && instance > s.covered {
		s.outrun = true
	}
	s.trial.delivered(instance, s.now)
	return logged
}

// Forget implements process.Store. It needs no fsync of its own: the next one covers it.
func (s *store) Forget(space process.Space, below uint64) {
	if byte(space) == storage.BatchSpace {
		s.values.forget(below)
	}
	s.log.Forget(byte(space), below)
}

// Stored implements process.Store. It ends at a record that it cannot decode, and keeps the error for Open.
func (s *store) Stored(space process.Space, yield func(key uint64, record process.Record) bool) {
	s.log.StoredValues(byte(space), func(key uint64, rec, value []byte) bool {
		record, err := decodeRecord(s.codec, rec)
		if err != nil {
			s.err = &RecordError{Space: space, Key: key, Err: err}
			return false
		}
		if s.read++; s.pace != nil && s.read%paceRecords == 0 {
			s.pace.tell("reading what is stored", s.read, s.records)
		}
		if byte(space) == storage.BatchSpace {
			s.values.found(key, record, value)
		}
		return yield(key, record)
	})
}

// force makes everything that was put in this iteration durable, with one fsync. The loop does that itself if
// it is idle, there is little to write, and the disk is quick. Then done is true, and the callbacks have run.
// Otherwise a goroutine of the storage does it.
func (s *store) force(idle bool) (done bool) {
	if s.put == 0 {
		return false
	}
	s.begun++
	if s.trial.leads != nil {
		s.watchForTrial()
	}
	if forced, err := s.forceOnLoop(idle); forced {
		dones := s.dones
		s.put, s.dones, s.spare = 0, s.spare, nil
		if err == nil {
			s.run(dones)
		}
		return err == nil
	}
	if len(s.forcing) == 0 {
		s.beginWait()
	} else if s.waited() < joiningTime {
		s.covered = s.values.highest
	}
	s.forcing = process.Push(s.forcing, &s.memory, s.dones)
	s.put, s.dones, s.spare = 0, s.spare, nil
	s.log.Force(s.toldForced)
	return false
}

// forceOnLoop does the fsync if the loop may wait for it.
func (s *store) forceOnLoop(idle bool) (forced bool, err error) {
	switch {
	case s.atOnce:
		return s.log.ForceNow()
	case idle && s.put <= forceNowBytes:
		return s.log.ForceIfQuick()
	}
	return false, nil
}

// forced is called after each fsync, on a goroutine of the storage. After a failure the callbacks do not run.
// The process learns of it by the storage's Failed.
func (s *store) forced(err error) {
	if err == nil {
		s.post(s.complete)
	}
}

// completed runs the callbacks of the oldest fsync.
func (s *store) completed() {
	if s.trial.leads != nil {
		s.endWait()
	}
	s.stalls.ended(s.now)
	dones := s.forcing[0]
	s.forcing[0] = nil
	s.forcing = s.forcing[1:]
	s.beginWait()
	s.run(dones)
}

// run calls the callbacks of records that are durable.
func (s *store) run(dones []func()) {
	for _, done := range dones {
		done()
	}
	s.spare = emptied(dones)
}
