package slots

import (
	"encoding/binary"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Config has the hooks of Slots. Each may be nil.
type Config struct {
	// Crowded is called when half of the room is used, and when a write waits for room. The process should
	// then call Forget soon.
	Crowded func()
	// Overtaken is called instead of the done of a Read, if an owner has reused the room of that key.
	Overtaken func(key uint64, owner process.ID)
	// Checksum replaces the checksum of Content. All processes must have the same.
	Checksum func(b []byte) uint64
}

// Slots is the blocks in all regions, as one incarnation of a process reaches them.
type Slots struct {
	memory process.Memory
	config Config
	layout Layout
	owners []process.ID
	self   int // Among the owners.

	regions []*region
	floor   uint64                    // This process has forgotten all keys below.
	rows    process.Derived[[][]byte] // Buffers that no read uses.
}

// New begins to read what earlier incarnations of a process have written. All has the processes in ascending
// order. The memory must be large enough for Plan.
func New(memory process.Memory, self process.ID, all []process.ID, c Config) *Slots {
	layout, err := Plan(memory.Size(), len(all))
	if err != nil {
		panic("slots: " + err.Error())
	}
	if c.Checksum == nil {
		c.Checksum = checksum
	}
	s := &Slots{
		memory: memory, config: c, layout: layout, owners: all, self: slices.Index(all, self), floor: 1,
	}
	for number := range memory.Regions() {
		r := &region{Slots: s, number: number}
		s.regions = append(s.regions, r)
		r.retrieve()
	}
	return s
}

// Count is process.Disks.
func (s *Slots) Count() int { return len(s.regions) }

// Write is process.Disks.
func (s *Slots) Write(region int, key uint64, block register.Copy, done func()) (cancel func()) {
	return s.Store(region, key, block, 0, func(uint64) { done() })
}

// Store is Write with permission: see process.Memory. If done gets a higher permission than epoch, the block
// may be there or not. A Revoke of the epoch must have completed in the region, unless the epoch is 0.
func (s *Slots) Store(
	region int, key uint64, block register.Copy, epoch uint64, done func(permission uint64),
) (cancel func()) {
	if length := uint64(len(block.Value)); length > s.layout.MaxValue {
		panic(fmt.Sprintf("slots: a value of %d bytes: expected at most %d", length, s.layout.MaxValue))
	}
	return s.regions[region].ask(key, &write{block: block, epoch: epoch, done: done})
}

// Read is process.Disks.
func (s *Slots) Read(
	region int, key uint64, done func(blocks []process.Block[register.Copy]),
) (cancel func()) {
	return s.regions[region].ask(key, &read{done: done})
}

// Revoke takes the permission of a region from all lower epochs. Done gets the permission. If that is epoch,
// it also gets a top: no Store of a lower epoch that was in time has a higher key.
func (s *Slots) Revoke(region int, epoch uint64, done func(permission, top uint64)) (cancel func()) {
	r := s.regions[region]
	r.permission = max(r.permission, epoch)
	s.memory.Revoke(region, epoch, func(permission uint64) {
		switch r.permission = max(r.permission, permission); {
		case done == nil:
		case permission != epoch:
			done(permission, 0)
		default:
			r.readTops(func(top uint64) {
				if done != nil {
					done(permission, top)
				}
			})
		}
	})
	return func() { done = nil }
}

// readTops finds the highest top. It reads them one by one, because only a single word is never torn.
func (r *region) readTops(done func(top uint64)) {
	var highest uint64
	for owner := range r.owners {
		r.readTop(owner, func(top uint64) {
			if highest = max(highest, top); owner == len(r.owners)-1 {
				done(highest)
			}
		})
	}
}

func (r *region) readTop(owner int, done func(top uint64)) {
	word := make([]byte, wordSize)
	r.memory.Read(r.number, r.layout.top(owner), word, func() { done(binary.LittleEndian.Uint64(word)) })
}

// Forget is process.Disks. The blocks stay until their room is needed.
func (s *Slots) Forget(below uint64) {
	if below <= s.floor {
		return
	}
	s.floor = below
	for _, r := range s.regions {
		r.fresh = 0
		r.resume()
	}
}

func (s *Slots) crowded() {
	if s.config.Crowded != nil {
		s.config.Crowded()
	}
}
