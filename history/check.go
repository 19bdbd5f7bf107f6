package history

import (
	"io"
	"time"

	"github.com/anishathalye/porcupine"

	"paxon/history/internal/order"
)

// Verdict is what a check found.
type Verdict int

// The verdicts.
const (
	Undecided Verdict = iota // The time was not enough.
	OK
	Violation
)

// String is the word for the verdict.
func (v Verdict) String() string {
	switch v {
	case OK:
		return "ok"
	case Violation:
		return "violation"
	case Undecided:
	}
	return "undecided"
}

// Counts says how many messages and calls a history has.
type Counts struct {
	Messages    int // Different values that were broadcast.
	Calls       int // Broadcasts: more than messages, if a client repeated some.
	Reads       int
	Unknown     int // Messages without an answer.
	UnknownSeen int // Unknown messages that some read saw.
}

// Add adds the counts of another history.
func (c *Counts) Add(d Counts) {
	c.Messages += d.Messages
	c.Calls += d.Calls
	c.Reads += d.Reads
	c.Unknown += d.Unknown
	c.UnknownSeen += d.UnknownSeen
}

// Result is what Check found.
type Result struct {
	Verdict Verdict
	Counts  Counts
	// Reason says how far the history can be put in order, if it is a Violation.
	Reason string
}

// Check searches for an order of the operations that total order broadcast allows. A history that it cannot
// decide within the timeout is Undecided; 0 is no limit. The error is an *OperationError for an operation
// that no process could have answered so. A correct history takes memory in proportion to its length.
// An empty history is OK: Result.Counts tells a caller how much was checked.
func Check(history []Operation, timeout time.Duration) (Result, error) {
	p, err := newPlan(history)
	if err != nil {
		return Result{}, err
	}
	limit := order.NewClock(timeout)
	ok, excerpt, from := p.pieces(limit).Check()
	r := Result{Verdict: verdict(ok, limit.Expired), Counts: p.counts}
	if r.Verdict == Violation {
		r.Reason = excerpt.Explain("steps", excerpt.Search(model(from, order.NewClock(timeout))))
	}
	return r, nil
}

func verdict(ok, expired bool) Verdict {
	switch {
	case ok:
		return OK
	case expired:
		return Undecided
	}
	return Violation
}

func (p *plan) pieces(limit *order.Clock) order.Pieces[*state] {
	return order.Pieces[*state]{
		History: p.steps, Points: p.points(), Size: order.Piece,
		Start: &state{come: make([]int, p.sessions)},
		Model: func(from *state, _ []porcupine.Operation) porcupine.Model { return model(from, limit) },
	}
}

// Draw writes Porcupine's picture of a history, as HTML. It shows which operations can be put in an order,
// and which cannot. Beyond 20,000 steps it shows only those around the violation, or else the last ones
// checked. An answered broadcast is two steps, and a read is one.
// The error is an *OperationError, or the writer's.
func Draw(w io.Writer, history []Operation, timeout time.Duration) error {
	p, err := newPlan(history)
	if err != nil {
		return err
	}
	excerpt, from := p.pieces(order.NewClock(timeout)).Excerpt()
	info := excerpt.Search(model(from, order.NewClock(timeout)))
	return excerpt.Draw(w, model(from, order.NewClock(0)), info)
}
