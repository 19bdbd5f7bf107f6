package slots_test

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons/slots"
	"paxon/sim"
)

// tiny is a region with 4 slots for 2 processes, and values of up to 3,520 bytes.
type tiny struct{ process.Memory }

func (tiny) Size() uint64 { return 32 << 10 }

// trial is a random run of two processes on one tiny region. Each block has its version as a round.
type trial struct {
	*rand.Rand
	t      *testing.T
	world  *sim.World
	owners [2]*owner
	epoch  uint64
	seen   map[string]int
}

// owner is a process through all its incarnations.
type owner struct {
	slots   *slots.Slots
	floor   uint64
	epoch   uint64            // That it has revoked with, 0 if none.
	invoked uint64            // The last version.
	written map[uint64]uint64 // By key: the last version that was written in time.
}

func (*owner) Start()                                {}
func (*owner) Turn()                                 {}
func (*owner) Receive(process.ID, retransmit.Packet) {}

func (*trial) Message(process.ID, process.ID, retransmit.Packet) []time.Duration { return nil }

func (r *trial) Disk(process.ID) time.Duration    { return time.Duration(r.IntN(1 << r.IntN(8))) }
func (r *trial) Survives(_ process.ID, n int) int { return r.IntN(n + 1) }

// block is the one block with a key and a version.
func block(key, version uint64) register.Copy {
	length := [...]int{0, 30, 160, 161, 1003, 2000, 3520}[version*2654435761>>8%7]
	value := bytes.Repeat(binary.AppendUvarint(nil, version<<20|key), length)[:length]
	if length == 0 {
		value = nil
	}
	return register.Copy{
		Read:    register.Round{Number: key, Process: 7, Incarnation: 9},
		Written: register.Round{Number: version}, Value: value, Permitted: version%2 == 0,
	}
}

func newTrial(t *testing.T, seed uint64, seen map[string]int) *trial {
	t.Helper()
	r := &trial{Rand: rand.New(rand.NewPCG(seed, 0)), t: t, seen: seen}
	r.world = sim.NewWorld(2, r)
	r.world.Disks = sim.NewDisks(r.world, 1, func(int) time.Duration { return r.Disk(0) })
	r.world.Build = func(h *sim.Host) sim.Actor {
		o := r.owners[h.Net().Self()-1]
		o.slots, o.epoch = slots.New(tiny{h.Memory()}, h.Net().Self(), r.world.All(), slots.Config{
			Overtaken: func(key uint64, p process.ID) {
				require.Less(t, key, r.owners[p-1].floor, "seed %d: a block that is needed is gone", seed)
				seen["overtaken"]++
			},
		}), 0
		o.slots.Forget(o.floor)
		return o
	}
	for i := range r.owners {
		r.owners[i] = &owner{floor: 1, written: map[uint64]uint64{}}
		r.world.Start(process.ID(i + 1))
	}
	return r
}

func (r *trial) store(o *owner, key uint64) (cancel func()) {
	o.invoked++
	version, epoch := o.invoked, o.epoch
	return o.slots.Store(0, key, block(key, version), epoch, func(permission uint64) {
		if permission > epoch {
			r.seen["late"]++
			return
		}
		require.Greater(r.t, version, o.written[key], "out of order")
		o.written[key] = version
	})
}

// read demands whole blocks, none older than the last one that was written before the read.
func (r *trial) read(o *owner, key uint64) {
	least := [2]uint64{r.owners[0].written[key], r.owners[1].written[key]}
	o.slots.Read(0, key, func(blocks []process.Block[register.Copy]) {
		var found [2]uint64
		for _, b := range blocks {
			found[b.Owner-1] = b.Block.Written.Number
			require.Equal(r.t, block(key, b.Block.Written.Number), b.Block)
			r.seen["found"]++
		}
		require.True(r.t, found[0] >= least[0] && found[1] >= least[1], "%v is below %v", found, least)
	})
}

// revoke demands a top that covers all stores in time.
func (r *trial) revoke(o *owner, then func()) {
	r.epoch++
	epoch := r.epoch
	o.slots.Revoke(0, epoch, func(permission, top uint64) {
		if permission != epoch {
			return
		}
		for _, other := range r.owners {
			for key := range other.written {
				require.True(r.t, key <= top || other.epoch > epoch, "key %d, top %d", key, top)
			}
		}
		o.epoch = epoch
		then()
	})
}

func (r *trial) step(permissions bool) {
	p := process.ID(1 + r.IntN(2))
	o := r.owners[p-1]
	switch lot := r.IntN(100); {
	case lot < 70:
		r.world.Step()
	case lot < 82 && (o.epoch > 0 || !permissions):
		if cancel := r.store(o, o.floor+uint64(r.IntN(5))); r.IntN(8) == 0 {
			cancel()
		}
	case lot < 92:
		r.read(o, max(3, r.owners[r.IntN(2)].floor)-2+uint64(r.IntN(5)))
	case lot < 95:
		o.floor++
		o.slots.Forget(o.floor)
	case lot < 96:
		r.world.Crash(p)
		r.world.Start(p)
	case permissions && lot < 98:
		r.revoke(o, func() {})
	}
}

func TestReadsAreWholeAndCurrentInAFullRegion(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(300) {
		r, permissions := newTrial(t, seed, seen), seed%2 == 0
		for range 1500 {
			r.step(permissions)
		}
		for i, o := range r.owners { // The lowest key finds room without any Forget.
			r.world.Crash(process.ID(i + 1))
			r.world.Start(process.ID(i + 1))
			r.revoke(o, func() { r.store(o, o.floor) })
			for r.world.Step() {
			}
			require.Equal(t, o.invoked, o.written[o.floor], "seed %d", seed)
		}
	}
	for _, event := range []string{"overtaken", "late", "found"} {
		require.Greater(t, seen[event], 100, event)
	}
}

// A reader ends on any bytes, with blocks or with Overtaken, and a writer does not panic.
func FuzzRegion(f *testing.F) {
	f.Add([]byte{}, uint16(0), true)
	f.Add(bytes.Repeat([]byte{1}, 1024), uint16(1152), true)
	f.Add(append(make([]byte, 64), 1, 0, 0, 0, 8, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 8), uint16(1152), false)
	f.Fuzz(func(t *testing.T, junk []byte, offset uint16, checked bool) {
		r := newTrial(t, 0, map[string]int{})
		memory := tiny{r.world.Host(1).Memory()}
		memory.Write(0, uint64(offset)&^7, append(junk, make([]byte, 8-len(junk)%8)...), 0, nil)
		ended := 0
		c := slots.Config{Overtaken: func(uint64, process.ID) { ended++ }}
		if !checked {
			c.Checksum = func([]byte) uint64 { return 0 }
		}
		s := slots.New(memory, 1, r.world.All(), c)
		for key := range uint64(4) {
			s.Read(0, key+1, func([]process.Block[register.Copy]) { ended++ })
			s.Write(0, key+1, block(key+1, key), func() {})
		}
		for r.world.Step() {
		}
		require.Equal(t, 4, ended)
	})
}
