package model

import (
	"paxon/process"
	"paxon/register"
)

// The world answers for the shared disks and the shared memory. The types of this file turn each answer into
// mail, so that it waits for the processor, and no part runs outside an iteration of the event loop.

// worldDisks is all that the disks of a sim.World offer.
type worldDisks interface {
	process.Disks[register.Copy]
	process.Dropper
	process.Diagnoser
	process.Sharer
}

type disks struct {
	worldDisks
	machine *machine
}

// Write implements process.Disks.
func (d disks) Write(disk int, key uint64, block register.Copy, done func()) (cancel func()) {
	return d.machine.await(func(answer func(func())) func() {
		return d.worldDisks.Write(disk, key, block, func() { answer(done) })
	})
}

// Read implements process.Disks.
func (d disks) Read(disk int, key uint64, done func([]process.Block[register.Copy])) (cancel func()) {
	return d.machine.await(func(answer func(func())) func() {
		return d.worldDisks.Read(disk, key, func(blocks []process.Block[register.Copy]) {
			answer(func() { done(blocks) })
		})
	})
}

// await begins an operation. Its cancel also stops an answer that is in the mail already.
func (m *machine) await(begin func(answer func(done func())) (cancel func())) (cancel func()) {
	cancelled := false
	stop := begin(func(done func()) {
		m.post(func() {
			if !cancelled {
				done()
			}
		})
	})
	return func() {
		cancelled = true
		stop()
	}
}

type memory struct {
	process.Memory
	machine *machine
}

// Read implements process.Memory.
func (m memory) Read(region int, offset uint64, into []byte, done func()) {
	m.Memory.Read(region, offset, into, func() { m.machine.post(done) })
}

// Write implements process.Memory.
func (m memory) Write(region int, offset uint64, data []byte, epoch uint64, done func(permission uint64)) {
	m.Memory.Write(region, offset, data, epoch, m.posting(done))
}

// Revoke implements process.Memory.
func (m memory) Revoke(region int, epoch uint64, done func(permission uint64)) {
	m.Memory.Revoke(region, epoch, m.posting(done))
}

func (m memory) posting(done func(permission uint64)) func(permission uint64) {
	if done == nil {
		return nil
	}
	return func(permission uint64) { m.machine.post(func() { done(permission) }) }
}
