package sim

import "slices"

// tally counts the marks of one enumeration. Mark is the longest of them.
type tally[M ~uint8] [marks]uint64

// Count is how often a mark was made.
func (t *tally[M]) Count(mark M) uint64 { return t[mark] }

// Missing lists those of some marks that were never made.
func (t *tally[M]) Missing(of []M) []M {
	return slices.DeleteFunc(slices.Clone(of), func(mark M) bool { return t[mark] > 0 })
}

func (t *tally[M]) make(mark M) { t[mark]++ }

func (t *tally[M]) add(o *tally[M]) {
	for i, n := range o {
		t[i] += n
	}
}
