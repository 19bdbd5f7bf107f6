package model

import (
	"reflect"
	"time"
)

// Costs say how long each kind of work takes on every machine. An MB is 10⁶ bytes. The tags are the keys of
// the file that --costs reads.
type Costs struct {
	// Time of the processor.
	Wake      time.Duration `yaml:"wake"`       // To run a process that was idle.
	Write     time.Duration `yaml:"write"`      // For a write to a socket,
	Read      time.Duration `yaml:"read"`       // and a read from one.
	Packet    time.Duration `yaml:"packet"`     // To send or to receive a packet,
	PacketMB  time.Duration `yaml:"packet-mb"`  // and their bytes.
	TLSMB     time.Duration `yaml:"tls-mb"`     // To encrypt or decrypt these.
	Log       time.Duration `yaml:"log"`        // For a write to the log,
	LogMB     time.Duration `yaml:"log-mb"`     // and its bytes.
	Broadcast time.Duration `yaml:"broadcast"`  // To take a message from the load.
	Instance  time.Duration `yaml:"instance"`   // To deliver a batch,
	Deliver   time.Duration `yaml:"deliver"`    // each of its messages,
	DeliverMB time.Duration `yaml:"deliver-mb"` // and its bytes.
	Sign      time.Duration `yaml:"sign"`
	Verify    time.Duration `yaml:"verify"`

	// Hop is the time from one machine to another, besides their links and their distance.
	Hop time.Duration `yaml:"hop"`

	// Time of the disk.
	Fsync   time.Duration `yaml:"fsync"`    // Without its bytes,
	FsyncMB time.Duration `yaml:"fsync-mb"` // and for them.
}

// Default returns the costs of a small virtual machine with a quick disk. Hop is assumed, for one switch. The
// others are rounded from a fit to runs of the default variant with 1 to 3 processes.
func Default() Costs {
	const us = time.Microsecond
	return Costs{
		Wake: 36 * us, Write: 13 * us, Read: 4 * us, Packet: 2 * us, PacketMB: 100 * us, TLSMB: 400 * us,
		Log: 11 * us, LogMB: 750 * us, Broadcast: 20, Instance: 6 * us, Deliver: 10, DeliverMB: 1600 * us,
		Sign: 32 * us, Verify: 76 * us, Hop: 50 * us, Fsync: 175 * us, FsyncMB: 1800 * us,
	}
}

// Each calls do with the key and the address of each cost.
func (c *Costs) Each(do func(key string, cost *time.Duration)) {
	for field, value := range reflect.ValueOf(c).Elem().Fields() {
		if cost, is := reflect.TypeAssert[*time.Duration](value.Addr()); is {
			do(field.Tag.Get("yaml"), cost)
		}
	}
}

// forBytes is a share of the cost of an MB. Integers give the same result on every processor (M1).
func forBytes(perMB time.Duration, bytes int) time.Duration {
	return time.Duration(int64(perMB) * int64(bytes) / 1e6)
}
