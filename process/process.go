package process

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"
)

// ID identifies a process: p1..pn in the paper (§2.1). Zero is no process.
type ID uint32

// String gives the paper's name of the process, such as "p1".
func (p ID) String() string { return "p" + strconv.FormatUint(uint64(p), 10) }

// Incarnation counts the starts of a process, from 1. No two runs of a process have the same one. If there
// is stable storage, the host makes it durable before it builds the parts.
type Incarnation uint64

// TurnBits is the width of a turn's counter. A part that needs many rounds of one number in one incarnation
// puts a turn in place of the incarnation of a round: incarnation<<TurnBits | counter. That leaves room for
// 2²⁴ incarnations. Stored rounds depend on it.
const TurnBits = 40

// Message is what a link carries. Each part has its own types of message, by which the composition
// (package seasons) hands a received message to the right part.
type Message any

// Net is the links of one process to all processes (§2.2). A message may be lost, duplicated, delayed or
// overtaken, but not invented. If it is sent again and again to a correct process, it arrives.
type Net[M any] interface {
	// Self is the process that these links belong to.
	Self() ID
	// All is every process, Self included, in ascending order. The caller must not change it.
	All() []ID
	// Send hands m to the link and returns at once. A message to Self always arrives, after Send has
	// returned. The message, and all that it points to, must never change again.
	Send(to ID, m M)
}

// Disk is the stable storage of one part: the paper's store and retrieve (§2.1). It holds one record
// for each key, such as the copy of a register for each instance. There are no errors: if an fsync
// fails, the process ends.
type Disk[R any] interface {
	// Put replaces the record at key. It calls done once that record, and all those put before it, are
	// durable. After a crash before done, either the old record or the new one is there. Done may be nil.
	Put(key uint64, r R, done func())
	// Forget drops the records at all keys below the one given, once all earlier Puts are durable. A
	// crash may bring them back, until a later Put is durable. A later Put of a key below the one given
	// may do so, too.
	Forget(below uint64)
	// Stored calls yield with the records that survived the last crash, in ascending order of keys, until
	// yield returns false. It is for constructors: it does not show records that were put since.
	Stored(yield func(key uint64, r R) bool)
}

// Clock measures time at one process. Clocks of different processes need not agree.
type Clock interface {
	// After calls fire once d has passed, unless cancel comes first.
	After(d time.Duration, fire func()) (cancel func())
}

// Monotonic is a Clock that also tells the time. A timer may fire late, so only Now can show that a duration
// has not passed yet.
//
// On a real host, Now follows each forward step of the wall clock, because a suspended machine looks the
// same. So a duration may seem longer than it was, by any amount. That ends a lease in time, but a part must
// bound what it derives from one measurement. Now cannot tell whether the wall clock has jumped. For that,
// the clock of a real host has a further method, Steady() time.Duration. It follows no step, and may miss a
// suspension.
type Monotonic interface {
	Clock
	// Now is the time since an origin in the past, which is fixed for an incarnation. It never decreases.
	Now() time.Duration
}

// Rand is the source of randomness of one process.
type Rand = *rand.Rand

// Majority is ⌈(n+1)/2⌉, the smallest number for which any two sets of so many among n processes have one
// in common.
func Majority(n int) int { return n/2 + 1 }

// Store is the stable storage of a whole process. Each part has a space of its own in it, which DiskOf
// turns into a Disk. The methods are those of Disk.
type Store interface {
	Put(space Space, key uint64, record Record, done func())
	Forget(space Space, below uint64)
	Stored(space Space, yield func(key uint64, record Record) bool)
}

// Space numbers the kinds of record in a Store.
type Space uint8

// Record is what a Store keeps; all records of one space have one type.
type Record any

// DiskOf makes a Disk from one space of a Store.
func DiskOf[R any](store Store, space Space) Disk[R] { return disk[R]{store, space} }

type disk[R any] struct {
	store Store
	space Space
}

func (d disk[R]) Put(key uint64, r R, done func()) { d.store.Put(d.space, key, r, done) }
func (d disk[R]) Forget(below uint64)              { d.store.Forget(d.space, below) }

func (d disk[R]) Stored(yield func(key uint64, r R) bool) {
	d.store.Stored(d.space, func(key uint64, record Record) bool {
		r, ok := record.(R)
		if !ok {
			panic(fmt.Sprintf("process: space %d holds a %T where a %T was put", d.space, record, r))
		}
		return yield(key, r)
	})
}

// KeepTime returns a wrapper of a clock that is Monotonic if the wrapped clock is.
func KeepTime(wrapper, wrapped Clock) Clock {
	if tells, is := wrapped.(Monotonic); is {
		return timekeeper{wrapper, tells}
	}
	return wrapper
}

type timekeeper struct {
	Clock
	tells Monotonic
}

func (k timekeeper) Now() time.Duration { return k.tells.Now() }

// Steady is that of the wrapped clock, or else its Now.
func (k timekeeper) Steady() time.Duration {
	if c, ok := k.tells.(interface{ Steady() time.Duration }); ok {
		return c.Steady()
	}
	return k.Now()
}
