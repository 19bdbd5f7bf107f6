package service

import (
	"cmp"
	"fmt"
	"slices"
)

// mostGrowth is how much a holder may have at the end of a measured run, beyond its peak in the first half.
// The unit is that of sizeOf. A client makes twice as many calls in half a run.
const mostGrowth = 100

// holder is something whose memory is judged.
type holder struct {
	name  string
	value any
}

func (r *run) holders() (all []holder) {
	for _, s := range r.servers {
		taken := s.part.Snapshot() // It comes first, because a part may tidy up for it.
		all = append(all, holder{fmt.Sprint("server ", s.id), s.part},
			holder{fmt.Sprint("the snapshot of ", s.id), taken})
	}
	for _, c := range r.clients {
		all = append(all, holder{fmt.Sprint("client ", c.id), c.part})
	}
	return all
}

// notePeaks samples the memory, if the run is in its first half. The limit is on growth, and not on size, so
// that any table of a fixed size passes.
func (r *run) notePeaks() {
	const every = 13 // A prime, so that the samples meet each phase of a periodic clean-up.
	made, half := len(r.history.calls), r.allCalls()/2
	if made > half || made < r.sampled+every {
		return
	}
	r.sampled = made
	for _, h := range r.holders() {
		r.peaks[h.name] = max(r.peaks[h.name], sizeOf(h.value))
	}
}

func (p plan) allCalls() (sum int) {
	for _, calls := range p.calls {
		sum += calls
	}
	return sum
}

// growthFlaw names the first holder that has grown with the calls, and its largest field. It may be nil.
func (r *run) growthFlaw() *flaw {
	for _, h := range r.holders() {
		size, peak := sizeOf(h.value), r.peaks[h.name]
		if size <= peak+mostGrowth {
			continue
		}
		largest := slices.MaxFunc(fieldsOf(h.value), func(a, b field) int {
			return cmp.Compare(a.size(), b.size())
		})
		f := &flaw{detail: fmt.Sprintf("The largest field is %s = %s", largest.path, largest.brief())}
		f.text = fmt.Sprintf("All values have stayed empty in this run. Yet %s has grown from %d items "+
			"after %d calls to %d items after %d calls. It may grow by %d. An item is a number, a string, "+
			"or a byte of a string.", h.name, peak, r.allCalls()/2, size, r.allCalls(), mostGrowth)
		return f.asks("Which of these items can a client still ask for?",
			"A client has one open call. So a new call says that it has the results of all earlier ones.")
	}
	return nil
}
