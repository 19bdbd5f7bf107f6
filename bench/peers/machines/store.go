package machines

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"

	"paxon/bench"
)

// Store is a member of a cluster that replicates a Table. Its methods are safe for concurrent use.
type Store interface {
	// Read returns the value of a key. It is linearizable, and outlasts a change of leader.
	Read(ctx context.Context, key uint64) (uint64, error)
	// Write returns when Table.Put has had the command at this member. It may keep the command. After an
	// error the command takes effect once at most.
	Write(ctx context.Context, command []byte) error
	// Leader and Close are those of bench.Member.
	Leader() (int, error)
	Close() error
}

// ErrLost is the error of a peer's Write that a change of leader may have dropped. Paxon repeats such a
// write, and never returns this error.
var ErrLost = errors.New("the write may be lost with a leader")

// Peer is a system that has a Store.
type Peer struct {
	Name string
	Open func(ctx context.Context, s bench.Setup) (Store, error)
	// OpenLeased is Open for a Store whose leader reads under a lease. It is nil if the system has none.
	OpenLeased func(ctx context.Context, s bench.Setup) (Store, error)
}

const (
	members      = 3
	tableKeys    = 100_000
	commandBytes = 128 // A key, a value and padding.
)

func newCommand(key, value uint64) []byte {
	command := make([]byte, commandBytes)
	binary.BigEndian.PutUint64(command, key)
	binary.BigEndian.PutUint64(command[8:], value)
	return command
}

// ValueOf returns the value that a command writes. No two commands of a cluster write the same.
func ValueOf(command []byte) uint64 { return binary.BigEndian.Uint64(command[8:]) }

// Table is the state of all systems. Each key begins with the value 0.
type Table map[uint64]uint64

func newTable() Table {
	t := make(Table, tableKeys)
	for key := range uint64(tableKeys) {
		t[key] = 0
	}
	return t
}

// Put applies a command.
func (t Table) Put(command []byte) { t[binary.BigEndian.Uint64(command)] = ValueOf(command) }

// Shared is a Table for systems that leave locking to the application. Put needs the lock.
type Shared struct {
	sync.RWMutex
	Table
}

// NewShared returns a table with all keys.
func NewShared() *Shared { return &Shared{Table: newTable()} }

// Get returns the value of a key. It takes the lock by itself.
func (s *Shared) Get(key uint64) uint64 {
	s.RLock()
	defer s.RUnlock()
	return s.Table[key]
}
