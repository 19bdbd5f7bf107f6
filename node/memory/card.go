package memory

import (
	"encoding/binary"
	"fmt"
)

// Card implements process.Memory on a set of segments. An operation takes effect within its call. Its done
// waits in a completion queue until Poll. A Card belongs to one event loop.
type Card struct {
	set     *Set
	notify  func()
	barrier Barrier

	queue, spare []completion
}

// completion is a done that waits for Poll. It has one of the two functions.
type completion struct {
	read       func()
	permitted  func(permission uint64)
	permission uint64
}

// NewCard makes a card. It calls notify when a completion enters the empty queue, so that the caller can
// arrange for a Poll. Notify may be nil.
func NewCard(set *Set, notify func()) *Card { return &Card{set: set, notify: notify} }

// Regions is process.Memory.
func (c *Card) Regions() int { return c.set.header.Segments }

// Size is process.Memory.
func (c *Card) Size() uint64 { return c.set.header.Size }

// Read is process.Memory.
func (c *Card) Read(region int, offset uint64, into []byte, done func()) {
	if s := c.set.segments[region]; s != nil {
		if from := s.Bytes(aligned(offset, into)); len(into) == 8 {
			binary.NativeEndian.PutUint64(into, word(from).Load())
		} else {
			copy(into, from)
		}
		c.barrier.Pass()
		c.complete(completion{read: done})
	}
}

// Write is process.Memory. It loads the permission after the bytes are stored: trap D2 (docs/traps.md).
func (c *Card) Write(region int, offset uint64, data []byte, _ uint64, done func(permission uint64)) {
	if s := c.set.segments[region]; s != nil {
		if to := s.Bytes(aligned(offset, data)); len(data) == 8 {
			word(to).Store(binary.NativeEndian.Uint64(data))
		} else {
			copy(to, data)
		}
		c.barrier.Pass()
		if done != nil {
			c.complete(completion{permitted: done, permission: s.Permission()})
		}
	}
}

// Revoke is process.Memory.
func (c *Card) Revoke(region int, epoch uint64, done func(permission uint64)) {
	if s := c.set.segments[region]; s != nil {
		c.complete(completion{permitted: done, permission: s.Revoke(epoch)})
	}
}

func aligned(offset uint64, b []byte) (from, length uint64) {
	if length = uint64(len(b)); offset%8 != 0 || length%8 != 0 {
		panic(fmt.Sprintf("memory: %d bytes at offset %d: expected multiples of 8", length, offset))
	}
	return offset, length
}

func (c *Card) complete(done completion) {
	if c.queue = append(c.queue, done); len(c.queue) == 1 && c.notify != nil {
		c.notify()
	}
}

// Waiting is the number of dones that the next Poll will call.
func (c *Card) Waiting() int { return len(c.queue) }

// Poll calls the dones of all operations so far, and returns their number. Operations that these begin wait
// for the next Poll.
func (c *Card) Poll() int {
	due := c.queue
	c.queue = c.spare[:0]
	for _, done := range due {
		if done.read != nil {
			done.read()
		} else {
			done.permitted(done.permission)
		}
	}
	clear(due)
	c.spare = due
	return len(due)
}
