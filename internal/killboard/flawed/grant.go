package flawed

import (
	"cmp"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/grant"
	"paxon/seasons/slots"
	"paxon/sim"
)

// ofGrant are flaws of one-sided memory: internal/killboard/traps.md has the traps.
func ofGrant() []Composition {
	sound := compose(grant.Season())
	through := func(wrap func(grant.Regions) grant.Regions) seasons.Variant {
		return compose(grant.Through(wrap))
	}
	of := func(name, broken, source string, v seasons.Variant, seeds uint64, also ...string) Composition {
		return Composition{
			Flaw:    flaw("grant-"+name, broken, source, append(safety(), also...)),
			Variant: v, Sound: sound.Name, Seeds: seeds,
		}
	}
	return []Composition{
		of("one-slot", "all writers share one block, so a late store replaces a decision", "trap D1",
			through(func(r grant.Regions) grant.Regions { return oneSlot{r} }), 3000),
		of("looks-first", "a writer looks at the permission before its store", "trap D2",
			through(func(r grant.Regions) grant.Regions { return looksFirst{r} }), 2000),
		of("loads-first", "a new leader loads before it revokes", "trap D3",
			through(func(r grant.Regions) grant.Regions { return loadsFirst{r} }), 2000),
		of("segment-anew", "a process that restarts finds segments that were made anew", "trap D4",
			anew(sound), 400),
		of("torn-block", "a reader takes a block of which only a part has landed", "",
			slots.Under(sound, slots.Config{Checksum: func([]byte) uint64 { return 0 }}), 2000,
			sim.ReadCommit, sim.ReadWriteAbort),
	}
}

// oneSlot shows only the block that was stored last. Each block carries its rank as the number of Read.
type oneSlot struct{ grant.Regions }

func (r oneSlot) Store(region int, key uint64, b register.Copy, done func(register.Round)) func() {
	var cancel func()
	cancel = r.Read(region, key, func(last blocks) {
		if len(last) > 0 {
			b.Read.Number = last[0].Block.Read.Number + 1
		}
		cancel = r.Regions.Store(region, key, b, done)
	})
	return func() { cancel() }
}

func (r oneSlot) Read(region int, key uint64, done func(blocks)) func() {
	return r.Regions.Read(region, key, func(all blocks) {
		if len(all) > 0 {
			all = blocks{slices.MaxFunc(all, func(a, b process.Block[register.Copy]) int {
				return cmp.Compare(a.Block.Read.Number, b.Block.Read.Number)
			})}
		}
		done(all)
	})
}

// storeAfter revokes with a round. It stores unless a higher round than the block's has the permission.
func storeAfter(
	r grant.Regions, k register.Round, region int, key uint64, b register.Copy,
	lost, stored func(register.Round),
) func() {
	var cancel func()
	cancel = r.Revoke(region, key, k, func(holder register.Round, _ uint64) {
		if b.Written.Less(holder) {
			lost(holder)
		} else {
			cancel = r.Store(region, key, b, stored)
		}
	})
	return func() { cancel() }
}

// looksFirst believes a look before the store. A revocation with the zero round only looks.
type looksFirst struct{ grant.Regions }

func (r looksFirst) Store(region int, key uint64, b register.Copy, done func(register.Round)) func() {
	inTime := func(register.Round) { done(b.Written) }
	return storeAfter(r.Regions, register.Round{}, region, key, b, done, inTime)
}

// loadsFirst only looks where it should revoke, and revokes just before it stores.
type loadsFirst struct{ grant.Regions }

func (r loadsFirst) Revoke(
	region int, key uint64, k register.Round, done func(register.Round, uint64),
) func() {
	return r.Regions.Revoke(region, key, register.Round{}, func(holder register.Round, _ uint64) {
		done(holder.Max(k), 1<<32) // Every instance is loaded.
	})
}

func (r loadsFirst) Store(region int, key uint64, b register.Copy, done func(register.Round)) func() {
	return storeAfter(r.Regions, b.Written, region, key, b, done, done)
}

// anew gives the first incarnations one half of each region, and all later ones the other half.
func anew(v seasons.Variant) seasons.Variant {
	return beforeRegisters(v, func(h *seasons.Host, _ process.ID, _ *register.Config) {
		if h.Memory != nil {
			h.Memory = halfRegions{h.Memory, min(uint64(h.Incarnation)-1, 1) * h.Memory.Size() / 2}
		}
	})
}

type halfRegions struct {
	process.Memory
	from uint64
}

func (m halfRegions) Size() uint64 { return m.Memory.Size() / 2 }

func (m halfRegions) Read(region int, offset uint64, into []byte, done func()) {
	m.Memory.Read(region, m.from+offset, into, done)
}

func (m halfRegions) Write(region int, offset uint64, data []byte, epoch uint64, done func(uint64)) {
	m.Memory.Write(region, m.from+offset, data, epoch, done)
}
