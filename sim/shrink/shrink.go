package shrink

import (
	"errors"
	"fmt"
	"slices"
)

// ErrSound says that the schedule as it was given does not fail.
var ErrSound = errors.New("the schedule does not fail: expected one that does")

// mostPaired is how many elements may be left for pairs of them to be tried.
const mostPaired = 24

// Task is a schedule that fails, and the means to shorten it.
type Task[E any] struct {
	// Schedule fails. It is not changed.
	Schedule []E
	// Play says whether a candidate fails in the same way, and which of its elements had an effect, in the
	// same order. The others are removed at once. If Play cannot tell, it returns the candidate. It must
	// return the same for the same candidate, which it may keep but not change.
	Play func(candidate []E) (effective []E, fails bool)
	// Simpler lists elements that may replace an element, the simplest first. Replacements must not lead
	// back to the element. Nil replaces none.
	Simpler func(element E) []E
	// Budget is the highest number of plays, at least 1.
	Budget int
	// Progress is called after each play. If it returns false, the task ends as if the budget was spent. It
	// may be nil.
	Progress func(Progress) (more bool)
}

// Progress is how far a task has come.
type Progress struct {
	Plays  int // Of the budget.
	Length int // Of the shortest failing schedule so far.
}

// Report says how a schedule was made shorter.
type Report struct {
	Plays         int
	Before, After int  // Elements.
	Complete      bool // The budget sufficed: nothing more can be removed or made simpler.
}

func (r Report) String() string {
	end := ""
	if !r.Complete {
		end = ", where the budget ended"
	}
	return fmt.Sprintf("%d of %d after %d plays%s", r.After, r.Before, r.Plays, end)
}

// shrinking is a running task.
type shrinking[E any] struct {
	Task[E]
	shortest []E
	plays    int
	ended    bool
}

// Minimal carries out the task. The error is ErrSound.
func (t Task[E]) Minimal() ([]E, Report, error) {
	s := &shrinking[E]{Task: t, shortest: t.Schedule}
	report := func(complete bool) Report {
		return Report{s.plays, len(t.Schedule), len(s.shortest), complete}
	}
	if !s.try(slices.Clone(t.Schedule)) {
		return nil, report(false), ErrSound
	}
	for s.removed() || s.unpaired() || s.simplified() {
	}
	return slices.Clone(s.shortest), report(!s.spent()), nil
}

func (s *shrinking[E]) spent() bool { return s.ended || s.plays >= s.Budget }

// play plays a candidate, if the budget allows it.
func (s *shrinking[E]) play(candidate []E) (effective []E, fails bool) {
	if s.spent() {
		return nil, false
	}
	s.plays++
	effective, fails = s.Play(candidate)
	if s.Progress != nil {
		s.ended = !s.Progress(Progress{s.plays, len(s.shortest)})
	}
	return effective, fails
}

// try plays a candidate. If it fails, it replaces the shortest schedule, and then so does the candidate
// without the elements that had no effect, if that fails as well.
func (s *shrinking[E]) try(candidate []E) bool {
	effective, fails := s.play(candidate)
	for fails {
		s.shortest = candidate
		if len(effective) >= len(candidate) {
			return true
		}
		candidate = effective
		effective, fails = s.play(candidate)
		if !fails {
			return true
		}
	}
	return false
}

// removed removes chunks and then single elements, until no single one can go. It says whether any did.
func (s *shrinking[E]) removed() bool {
	before := len(s.shortest)
	for size := max(1, len(s.shortest)/2); !s.spent(); {
		shorter := s.pass(size)
		if size == 1 && !shorter {
			break
		}
		if size > 1 {
			size = min(size/2, max(1, len(s.shortest)/2))
		}
	}
	return len(s.shortest) < before
}

// pass removes every chunk of a size that can go, from the end, and says whether any did.
func (s *shrinking[E]) pass(size int) bool {
	shorter := false
	for end := len(s.shortest); end > 0 && !s.spent(); {
		begin := max(0, end-size)
		if s.try(slices.Concat(s.shortest[:begin], s.shortest[end:])) {
			shorter = true
		}
		end = min(begin, len(s.shortest))
	}
	return shorter
}

// unpaired removes two elements of which neither can go alone, such as a fault and its repair. It says
// whether any pair did.
func (s *shrinking[E]) unpaired() bool {
	if len(s.shortest) > mostPaired {
		return false
	}
	for second := len(s.shortest) - 1; second > 0; second-- {
		for first := second - 1; first >= 0; first-- {
			rest := slices.Concat(
				s.shortest[:first], s.shortest[first+1:second], s.shortest[second+1:])
			if s.try(rest) {
				return true
			}
		}
	}
	return false
}

// simplified replaces elements by simpler ones and says whether any was.
func (s *shrinking[E]) simplified() bool {
	if s.Simpler == nil {
		return false
	}
	changed := false
	for i := 0; i < len(s.shortest) && !s.spent(); i++ {
		for i < len(s.shortest) && s.simplify(i) {
			changed = true
		}
	}
	return changed
}

// simplify replaces an element by the simplest one that still fails, and says whether there was any.
func (s *shrinking[E]) simplify(i int) bool {
	for _, simpler := range s.Simpler(s.shortest[i]) {
		candidate := slices.Clone(s.shortest)
		candidate[i] = simpler
		if s.try(candidate) {
			return true
		}
	}
	return false
}
