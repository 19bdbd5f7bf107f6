package retention

import (
	"slices"
	"sort"

	"paxon/register"
)

// sizes knows roughly how many bytes the history has from each instance on. It never overstates them.
type sizes struct {
	step    int64    // The least distance of two samples, in bytes.
	total   int64    // The bytes that were added.
	samples []sample // Oldest first, at most maxSamples.
}

// sample says that the total was reached before the instance next.
type sample struct {
	next  register.Instance
	total int64
}

// maxSamples bounds the samples. Beyond it, their distance grows to about a thousandth of the history.
const maxSamples = 4096

// Add counts the batch of an instance.
func (s *sizes) Add(l register.Instance, bytes int) {
	if len(s.samples) == 0 {
		s.samples = append(s.samples, sample{l, s.total})
	}
	s.total += int64(bytes)
	if s.total-s.samples[len(s.samples)-1].total > s.step {
		s.samples = append(s.samples, sample{l + 1, s.total})
		s.thin()
	}
}

// prepend adds the sizes of the instances before the first one that was added.
func (s *sizes) prepend(older sizes) {
	for i := range older.samples {
		older.samples[i].total -= older.total
	}
	s.samples = slices.Concat(older.samples, s.samples)
	s.thin()
}

// thin spaces the samples evenly if there are too many. Dropping every second one would lose the old ones.
func (s *sizes) thin() {
	if len(s.samples) <= maxSamples {
		return
	}
	kept, distance := s.samples[:1], (s.total-s.samples[0].total)/(maxSamples/2)
	for _, m := range s.samples[1:] {
		if m.total-kept[len(kept)-1].total > distance {
			kept = append(kept, m)
		}
	}
	s.samples = kept
}

// from returns the samples from an instance on.
func (s *sizes) from(l register.Instance) []sample {
	return s.samples[sort.Search(len(s.samples), func(i int) bool { return s.samples[i].next >= l }):]
}

// since returns the bytes from an instance on.
func (s *sizes) since(l register.Instance) int64 {
	if samples := s.from(l); len(samples) > 0 {
		return s.total - samples[0].total
	}
	return 0
}

// newest returns an instance from which on there are at least so many bytes, or 0.
func (s *sizes) newest(bytes int64) register.Instance {
	i := sort.Search(len(s.samples), func(i int) bool { return s.total-s.samples[i].total < bytes })
	if i == 0 {
		return 0
	}
	return s.samples[i-1].next
}

// Reset forgets all sizes, because the history begins anew.
func (s *sizes) Reset() { s.samples = nil }

// Measure counts the instances below next, which are from before the start. It runs beside the event loop,
// because a long history takes a while, and posts its result. It reads by the methods Bounds and Sizes of
// the storage's history, and ends with the first error.
func (r *Retention) Measure(
	next register.Instance, bounds func() (first, next register.Instance),
	lengthsFrom func(register.Instance) ([]int, error), post func(call func()) bool,
) error {
	older := sizes{step: r.step}
	for l, _ := bounds(); l < next; {
		lengths, err := lengthsFrom(l)
		if err != nil {
			return err
		}
		for _, bytes := range lengths[:min(register.Instance(len(lengths)), next-l)] {
			older.Add(l, bytes)
			l++
		}
		first, _ := bounds()
		l = max(l, first)
	}
	post(func() {
		r.prepend(older)
		r.measured = true
		r.Review()
	})
	return nil
}
