// Package keys draws keys by the distributions of YCSB.
//
//	Implements   Chooser, Zipf
//	Used by      the loads of package bench, and the workloads of package tables
package keys

import (
	"encoding/binary"
	"hash/fnv"
	"math"
)

// The distributions.
const (
	Zipfian = "zipfian"
	Uniform = "uniform"
	Latest  = "latest"
)

// Zipf draws ranks as YCSB does, by the method of Gray et al., "Quickly Generating Billion-Record Synthetic
// Databases". Rank 0 is the most frequent.
type Zipf struct {
	items uint64
	zeta  float64 // The sum of 1/rank^skew over all items.
}

// These are YCSB's constants. It draws a scrambled rank out of ten billion, and then takes the remainder.
const (
	skew          = 0.99
	scrambled     = 10_000_000_000
	scrambledZeta = 26.46902820178302
)

// Grow adds items.
func (z *Zipf) Grow(items uint64) {
	for ; z.items < items; z.items++ {
		z.zeta += 1 / math.Pow(float64(z.items+1), skew)
	}
}

// Rank returns the rank for a random number from 0 to below 1.
func (z *Zipf) Rank(u float64) uint64 {
	second := math.Pow(0.5, skew)
	switch at := u * z.zeta; {
	case at < 1 || z.items < 2:
		return 0
	case at < 1+second || z.items < 3:
		return 1
	}
	n := float64(z.items)
	eta := (1 - math.Pow(2/n, 1-skew)) / (1 - (1+second)/z.zeta)
	return min(uint64(n*math.Pow(eta*u-eta+1, 1/(1-skew))), z.items-1)
}

// Chooser chooses keys for one client.
type Chooser struct {
	distribution string
	zipf         Zipf
	keys         uint64 // That exist from the beginning.
}

// NewChooser returns one for so many keys.
func NewChooser(distribution string, keys int) Chooser {
	c := Chooser{distribution: distribution, keys: uint64(keys)}
	switch distribution {
	case Zipfian:
		c.zipf = Zipf{scrambled, scrambledZeta}
	case Latest:
		c.zipf.Grow(c.keys)
	}
	return c
}

// Next returns the number of a key, for a random number from 0 to below 1. Count is how many keys there are
// now.
func (c *Chooser) Next(u float64, count uint64) uint64 {
	switch c.distribution {
	case Zipfian:
		h := fnv.New64a()
		_, _ = h.Write(binary.LittleEndian.AppendUint64(nil, c.zipf.Rank(u))) // It cannot fail.
		return h.Sum64() % c.keys
	case Latest:
		c.zipf.Grow(count)
		return count - 1 - c.zipf.Rank(u)
	default:
		return min(uint64(u*float64(c.keys)), c.keys-1)
	}
}
