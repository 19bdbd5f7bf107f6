package journals

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"paxon/history"
	"paxon/history/internal/order"
)

// place is a state of the model: the length of the journal, and how many reads have seen it.
type place struct{ length, reads int }

// steps returns the reads and the commands that took effect. The output of each is the length that it leaves.
func (j judge) steps() (steps []porcupine.Operation) {
	for i, o := range j.Operations {
		step := porcupine.Operation{ClientId: o.Client, Input: &j.Operations[i], Call: o.Call}
		switch c := j.commands[o.Value]; {
		case o.Kind == Read && o.Outcome == Done:
			step.Output, step.Return = o.State.Length, o.Return
		case c != nil && c.first == step.Input && c.length > 0:
			step.Output, step.Return = c.length, c.known
		default:
			continue
		}
		steps = append(steps, step)
	}
	return steps
}

func isRead(step porcupine.Operation) bool { return step.Input.(*Operation).Kind == Read }

// countReads counts the reads by the length that they saw.
func countReads(steps []porcupine.Operation) map[int]int {
	reads := map[int]int{}
	for _, step := range steps {
		if isRead(step) {
			reads[step.Output.(int)]++
		}
	}
	return reads
}

// points puts each step as late as it can be. Every linearization goes by length, with a command before the
// reads of its length. These reads can always go in the order of their returns.
func points(steps []porcupine.Operation) []order.Point {
	turn := func(step porcupine.Operation) int64 {
		if isRead(step) {
			return step.Return
		}
		return math.MinInt64
	}
	sorted := slices.SortedFunc(slices.Values(steps), func(a, b porcupine.Operation) int {
		return cmp.Or(cmp.Compare(a.Output.(int), b.Output.(int)), cmp.Compare(turn(a), turn(b)))
	})
	all := make([]order.Point, len(sorted))
	deadline := int64(math.MaxInt64)
	for i := range slices.Backward(sorted) {
		all[i] = order.Latest(&sorted[i], deadline)
		deadline = min(deadline, all[i].Time)
	}
	return all
}

func pieces(steps []porcupine.Operation, limit *order.Clock) order.Pieces[place] {
	return order.Pieces[place]{
		History: steps, Points: points(steps), Size: order.Piece,
		Model: func(from place, piece []porcupine.Operation) porcupine.Model {
			return model(from, countReads(piece), limit)
		},
	}
}

// model is a counter. With reads, a command must follow all reads of the length before it. Every legal order
// has that form, so the search is spared its dead ends. Without reads, the longest order ends at the culprit.
func model(from place, reads map[int]int, limit *order.Clock) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return place{length: from.length} },
		Step: func(now, input, output any) (bool, any) {
			p, length := now.(place), output.(int)
			switch {
			case limit.Out():
				return false, p
			case input.(*Operation).Kind == Read:
				return length == p.length, place{length, p.reads + 1}
			}
			return length == p.length+1 && p.reads >= reads[p.length], place{length, 0}
		},
		DescribeOperation: func(input, _ any) string { return input.(*Operation).String() },
		DescribeState:     func(now any) string { return fmt.Sprint(now.(place).length, " entries") },
	}
}

// latest searches for a linearization.
func (j judge) latest(timeout time.Duration) (verdict history.Verdict, reason string) {
	limit := order.NewClock(timeout)
	ok, excerpt, from := pieces(j.steps(), limit).Check()
	switch {
	case ok:
		return history.OK, ""
	case limit.Expired:
		return history.Undecided, ""
	}
	info := excerpt.Search(model(from, nil, order.NewClock(timeout)))
	return history.Violation, "SM3 Latest: " + excerpt.Explain("operations", info)
}

// Draw writes Porcupine's picture of a history, as HTML. Beyond 20,000 operations it shows only those around
// the violation of SM3, or else the last ones checked.
func Draw(w io.Writer, h History, timeout time.Duration) error {
	excerpt, from := pieces(newJudge(h).steps(), order.NewClock(timeout)).Excerpt()
	info := excerpt.Search(model(from, nil, order.NewClock(timeout)))
	return excerpt.Draw(w, model(from, nil, order.NewClock(0)), info)
}
