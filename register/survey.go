package register

import "slices"

// Surveyor is an Array that can show that an instance is undecided, without a round and without an fsync.
// Linearizable reads use it (docs/reads.md).
//
// Say a write of instance l has committed, and each process of a read quorum then calls Survey. At least one
// of their results must have l.
type Surveyor interface {
	// Survey finds the instances that the copies of this process hold a value of. All instances below from
	// count as held, and so do the settled ones. Done may be called at once. A silent copy never calls it. A
	// survey that is still in flight ends without a result.
	Survey(from Instance, done func(Held))
	// Surveyed has the Members that a survey asks, and their quorum rule.
	Surveyed() Config
}

// Held is a set of instances: all below Gap, and those of Beyond.
type Held struct {
	Gap    Instance
	Beyond []Instance // Above Gap, in ascending order. Usually there is none.
}

// Has reports whether the set contains l.
func (h Held) Has(l Instance) bool {
	_, beyond := slices.BinarySearch(h.Beyond, l)
	return l < h.Gap || beyond
}

// End is the instance after the highest one of the set.
func (h Held) End() Instance {
	if len(h.Beyond) == 0 {
		return h.Gap
	}
	return h.Beyond[len(h.Beyond)-1] + 1
}

// Survey implements Surveyor. A value counts only once it is durable, because the copy acknowledges it no
// earlier. So a read does not wait for a write whose fsync is in flight.
func (r *Registers) Survey(from Instance, done func(Held)) {
	held := Held{Gap: max(from, r.next)}
	if silent, _ := r.config.silent(held.Gap); silent {
		return
	}
	for l := held.Gap; l <= r.highest; l++ {
		switch c := r.copies[l]; {
		case c == nil || !c.stored:
		case l == held.Gap:
			held.Gap++
		default:
			held.Beyond = append(held.Beyond, l)
		}
	}
	done(held)
}

// Surveyed implements Surveyor.
func (r *Registers) Surveyed() Config { return r.config }
