package order

import (
	"cmp"
	"slices"

	"github.com/anishathalye/porcupine"
)

// Piece is how many operations Porcupine checks at once. For each step of its search it keeps a bit for each
// operation, so its memory grows with the square of this number.
const Piece = 2048

// Shown is the most operations that an explanation or a picture covers in full.
const Shown = 20_000

// Point is an operation, and a time at which it may take effect.
type Point struct {
	operation *porcupine.Operation
	Time      int64
}

// Latest is the last point of an operation up to a deadline. It is always between the call and the return,
// also if the call misses the deadline.
func Latest(o *porcupine.Operation, deadline int64) Point {
	return Point{o, max(o.Call, min(o.Return, deadline))}
}

// Pieces is a history that Porcupine checks piece by piece, in linear memory. S is a state of the model.
//
// The pieces are cut from the operations in the order of their points. So no operation returns before one of
// an earlier piece is called, and the linearizations of the pieces together are one of the history. A pass
// is therefore right with any points. A failure is right on two conditions:
//
//   - If the history has a linearization, the order of the points is one.
//   - All linearizations of a piece leave the same state.
type Pieces[S any] struct {
	History []porcupine.Operation
	Points  []Point // One for each operation. Points of the same time count in the order given.
	Size    int     // Of a piece.
	Start   S
	Model   func(from S, piece []porcupine.Operation) porcupine.Model
}

// Check says whether the history is linearizable. The excerpt is the whole history up to Shown operations.
// Beyond that it is the last piece checked and its two neighbours. From is the state before the excerpt.
func (p Pieces[S]) Check() (ok bool, excerpt Excerpt, from S) {
	sorted := p.sorted()
	ok, from = true, p.Start
	now, previous := p.Start, p.Start // The states before this piece, and before the one ahead of it.
	for begin := 0; ok && begin < len(sorted); begin += p.Size {
		first, end := max(begin-p.Size, 0), min(begin+2*p.Size, len(sorted))
		excerpt = Excerpt{Operations: sorted[first:end], before: first, total: len(sorted)}
		from, previous = previous, now
		ok, now = p.check(now, sorted[begin:min(begin+p.Size, len(sorted))])
	}
	if len(sorted) <= Shown {
		return ok, Whole(p.History), p.Start
	}
	return ok, excerpt, from
}

// Excerpt is Check without the verdict, which spares a short history the search.
func (p Pieces[S]) Excerpt() (excerpt Excerpt, from S) {
	if len(p.History) <= Shown {
		return Whole(p.History), p.Start
	}
	_, excerpt, from = p.Check()
	return excerpt, from
}

func (p Pieces[S]) sorted() []porcupine.Operation {
	slices.SortStableFunc(p.Points, func(a, b Point) int { return cmp.Compare(a.Time, b.Time) })
	sorted := make([]porcupine.Operation, len(p.Points))
	for i, point := range p.Points {
		sorted[i] = *point.operation
	}
	return sorted
}

// check checks one piece. A search that succeeds ends with the last step of its linearization, so that step
// gives the state after the piece.
func (p Pieces[S]) check(from S, piece []porcupine.Operation) (ok bool, after S) {
	model := p.Model(from, piece)
	step := model.Step
	model.Step = func(now, input, output any) (bool, any) {
		allowed, next := step(now, input, output)
		if allowed {
			after = next.(S)
		}
		return allowed, next
	}
	ok = porcupine.CheckOperations(model, piece)
	return ok, after
}
