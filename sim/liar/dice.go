package liar

import (
	"slices"
	"time"

	"paxon/process"
)

// dice are SplitMix64. Each lie has its own, so the removal of one lie from a schedule leaves the others
// alone.
type dice struct{ state uint64 }

func (d *dice) roll() uint64 {
	d.state += 0x9e3779b97f4a7c15
	return Mix(d.state)
}

// Mix is the finalizer of SplitMix64. Each bit of the result depends on all bits of the argument.
func Mix(h uint64) uint64 {
	h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
	h = (h ^ h>>27) * 0x94d049bb133111eb
	return h ^ h>>31
}

func (d *dice) below(n int) int { return int(d.roll() % uint64(n)) }

func (d *dice) oneIn(n int) bool { return d.below(n) == 0 }

func (d *dice) within(t time.Duration) time.Duration {
	return time.Duration(d.roll() % uint64(max(t, 1)))
}

// pick is one of some things, and zero if there are none.
func pick[T any](d *dice, some ...T) (one T) {
	if len(some) == 0 {
		return one
	}
	return some[d.below(len(some))]
}

// some draws from least to most of the processes.
func (d *dice) some(of []process.ID, least, most int) []process.ID {
	some := slices.Clone(of)
	for keep := least + d.below(max(least, most)-least+1); len(some) > keep; {
		i := d.below(len(some))
		some = slices.Delete(some, i, i+1)
	}
	return some
}
