package brokenregister

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/seasons"
)

// disk is the stable storage of a register, which the flaws wrap.
type disk = process.Disk[register.Copy]

// stored makes sound registers on flawed stable storage.
func stored(flaw func(h seasons.Host, d disk) disk) registertest.Factory {
	return func(h seasons.Host, net links, c register.Config) register.Array {
		return register.New(net, flaw(h, process.DiskOf[register.Copy](h.Store, 0)), c)
	}
}

// forgottenPromise forgets the promise in a crash, but not the value.
func forgottenPromise() registertest.Factory {
	return stored(func(_ seasons.Host, d disk) disk {
		return altered{d, func(c *register.Copy) { c.Read = register.Round{} }}
	})
}

// lostValue forgets the value in a crash, but not the promise.
func lostValue() registertest.Factory {
	return stored(func(_ seasons.Host, d disk) disk {
		return altered{d, func(c *register.Copy) { c.Written, c.Value = register.Round{}, nil }}
	})
}

// altered changes copies when they are read after a crash.
type altered struct {
	disk
	alter func(c *register.Copy)
}

func (a altered) Stored(yield func(key uint64, c register.Copy) bool) {
	a.disk.Stored(func(key uint64, c register.Copy) bool {
		a.alter(&c)
		return yield(key, c)
	})
}

// lostState forgets everything in a crash.
func lostState() registertest.Factory {
	return stored(func(_ seasons.Host, d disk) disk { return empty{d} })
}

type empty struct{ disk }

func (empty) Stored(func(key uint64, c register.Copy) bool) {}

// ackBeforeForce answers before the record is durable.
func ackBeforeForce() registertest.Factory {
	return stored(func(h seasons.Host, d disk) disk { return eager{d, h.Clock} })
}

type eager struct {
	disk
	clock process.Clock
}

func (e eager) Put(key uint64, c register.Copy, done func()) {
	e.disk.Put(key, c, nil)
	e.clock.After(time.Microsecond, done)
}
