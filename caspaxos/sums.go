package caspaxos

import (
	"slices"

	"paxon/register"
)

// groups is the number of groups in a table, and groupSpan the number of positions in each.
const (
	groups    = buckets / groupSize
	groupSpan = Positions / groups
)

// keep replaces the copy of a cell that is in its bucket, and updates the sums.
func (t *table) keep(c *cell, now register.Copy) {
	at := positionOf(c.key)
	before := c.summand(at)
	c.keep(now)
	g, change := t.groups[at/groupSpan], before^c.summand(at)
	g.sums[at%groupSpan/bucketSize] ^= change
	g.sum ^= change
}

// summand is a hash of the key's position, and of the round in which its value was written. A copy
// without a value adds nothing, so a collection changes no sum.
func (c *cell) summand(at uint64) uint64 {
	if !exists(c.value) || c.key == configurationKey {
		return 0
	}
	w := c.written()
	return mix(mix(mix(mix(at)^w.Number)^uint64(w.Process)) ^ uint64(w.Incarnation))
}

// sum is the sum of a group.
func (t *table) sum(n uint64) uint64 {
	if g := t.groups[n]; g != nil {
		return g.sum
	}
	return 0
}

// sums are those of the buckets of a group.
func (t *table) sums(n uint64) []uint64 {
	if g := t.groups[n]; g != nil {
		return slices.Clone(g.sums[:])
	}
	return make([]uint64, groupSize)
}

// differing is a page without values, from a place to the end of its group at most. It leaves out the buckets
// that have the sums given.
func (t *table) differing(from Place, sums []uint64, most int) (records []Record, next Place) {
	n, size := from.At/groupSpan, 0
	for b := from.At % groupSpan / bucketSize; t.groups[n] != nil && b < groupSize; b++ {
		if t.groups[n].sums[b] == sums[b] {
			continue
		}
		for _, h := range t.groups[n].buckets[b] {
			if byPlace(h, from) <= 0 {
				continue
			}
			if size >= most {
				return records, from
			}
			records = append(records, h.cell.record(true))
			size += recordBytes + len(h.cell.key)
			from = Place{At: h.at, After: h.cell.key}
		}
	}
	return records, Place{At: (n + 1) * groupSpan, Whole: true}
}
