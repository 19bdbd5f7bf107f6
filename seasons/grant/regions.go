package grant

import (
	"fmt"

	"paxon/process"
	"paxon/register"
	"paxon/seasons/slots"
)

// Regions are shared disks with a permission each. Read is the load of the protocol.
type Regions interface {
	process.Disks[register.Copy]
	// Revoke takes the permission of a region from all rounds below k. Done gets the round that has it. If
	// that is k, no lower round has stored in time above the key top. The next Store is probably of key.
	Revoke(
		region int, key uint64, k register.Round, done func(holder register.Round, top uint64),
	) (cancel func())
	// Store replaces this process's block of a key. The round block.Written must have revoked in the region.
	// Done gets the round that had the permission after the store. The store was in time if that is its own.
	Store(region int, key uint64, block register.Copy, done func(holder register.Round)) (cancel func())
}

// regionsOf gives permissions to the disks of an incarnation. Slots use those of their memory. Other disks
// keep them in blocks, which takes one more read for each store.
func regionsOf(disks process.Disks[register.Copy], self process.ID, i process.Incarnation) Regions {
	if s, ok := disks.(*slots.Slots); ok {
		return inMemory{s}
	}
	heads := make([]head, disks.Count())
	for region := range heads {
		heads[region].known = i == 1
	}
	return &onDisks{disks, self, heads}
}

// inMemory is Regions on slots.
type inMemory struct{ *slots.Slots }

func (m inMemory) Revoke(
	region int, _ uint64, k register.Round, done func(holder register.Round, top uint64),
) (cancel func()) {
	return m.Slots.Revoke(region, epoch(k), func(permission, top uint64) { done(holder(permission, k), top) })
}

func (m inMemory) Store(
	region int, key uint64, block register.Copy, done func(holder register.Round),
) (cancel func()) {
	k := block.Written
	return m.Slots.Store(region, key, block, epoch(k), func(p uint64) { done(holder(p, k)) })
}

// The bits of a round in an epoch. The number has the other 44.
const (
	processBits     = 10
	incarnationBits = 10
)

// epoch packs a round into a word. The incarnation may wrap around. It only orders rounds of one process with
// one number, and the earlier incarnation has ended. So a wrap costs at most one needless abort.
func epoch(k register.Round) uint64 {
	if k.Number>>(64-processBits-incarnationBits) != 0 || k.Process>>processBits != 0 {
		panic(fmt.Sprintf("grant: the round %v does not fit into a word", k))
	}
	incarnation := uint64(k.Incarnation) % (1 << incarnationBits)
	return (k.Number<<processBits|uint64(k.Process))<<incarnationBits | incarnation
}

// holder is the round of a permission that an operation of round k has found.
func holder(permission uint64, k register.Round) register.Round {
	if permission == epoch(k) {
		return k
	}
	return register.Round{
		Number:      permission >> (processBits + incarnationBits),
		Process:     process.ID(permission >> incarnationBits % (1 << processBits)),
		Incarnation: process.Incarnation(permission % (1 << incarnationBits)),
	}
}
