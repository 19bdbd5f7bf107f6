package sim

import "slices"

// tally counts the marks of one type.
type tally[M ~uint8] struct {
	counts [max(uint8(machineMarks), uint8(editMarks), uint8(lieMarks), uint8(memoryMarks))]uint64
}

// Count is how often a mark was made.
func (t *tally[M]) Count(mark M) uint64 { return t.counts[mark] }

// Missing lists those of some marks that were never made.
func (t *tally[M]) Missing(of []M) []M {
	return slices.DeleteFunc(slices.Clone(of), func(mark M) bool { return t.counts[mark] > 0 })
}

func (t *tally[M]) make(mark M) { t.counts[mark]++ }

func (t *tally[M]) add(o *tally[M]) {
	for i, n := range o.counts {
		t.counts[i] += n
	}
}
