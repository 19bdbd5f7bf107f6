package keys

import (
	"fmt"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"paxon/history/internal/order"
)

// Kind is what a call asks for.
type Kind int

// The kinds.
const (
	Read Kind = iota
	Append
	Set
	Initialise
	CompareAndSet
	Delete
)

// String is the name of the kind.
func (k Kind) String() string {
	return [...]string{"read", "append", "set", "initialise", "compare-and-set", "delete"}[k]
}

// Operation is a call and what came of it.
type Operation struct {
	Client int // The number of the caller, for pictures.
	Kind   Kind
	Name   string // The end of each value that the call makes. No two calls share a name.
	Expect uint64 // The version that CompareAndSet asks for, 0 for a key that does not exist.
	// Call and Return are its times. Return does not count without an answer.
	Call, Return int64
	Answered     bool
	// Took says that a call without an answer took effect, as is known from elsewhere.
	Took bool
	// Exists, Version, Value and Fits are the answer: the state that the call left, and whether Initialise,
	// CompareAndSet or Delete found what they need. Version does not count if the key does not exist.
	Exists  bool
	Version uint64
	Value   string
	Fits    bool
	// AnyVersion says that the caller was not told the version, so Version does not count.
	AnyVersion bool
}

func (o Operation) String() string {
	text := fmt.Sprintf("%v %s", o.Kind, o.Name)
	if o.Kind == CompareAndSet {
		text += fmt.Sprintf(" (if @%d)", o.Expect)
	}
	switch {
	case !o.Answered:
		return text + ": no answer"
	case !o.Exists:
		return fmt.Sprintf("%s: ∅, %v", text, o.Fits)
	}
	return fmt.Sprintf("%s: %s@%d, %v", text, o.Value, o.Version, o.Fits)
}

// state is what a key may hold. If it is not exact, the key may have a higher version.
type state struct {
	exists  bool
	exact   bool
	version uint64
	value   string
}

func (s state) String() string {
	switch {
	case !s.exists:
		return fmt.Sprintf("∅ after @%d", s.version)
	case !s.exact:
		return fmt.Sprintf("%s@%d or more", s.value, s.version)
	}
	return fmt.Sprintf("%s@%d", s.value, s.version)
}

// change is the state that the operation makes if it finds what it needs.
func (s state) change(o *Operation) state {
	next := state{exists: true, exact: s.exists && s.exact, version: s.version + 1, value: o.Name}
	switch o.Kind {
	case Append:
		if s.exists {
			next.value = s.value + o.Name
		}
	case Delete:
		next.exists, next.exact, next.value = false, false, ""
	case Read, Set, Initialise, CompareAndSet:
	}
	return next
}

// fits says whether the state may be what the operation needs, and whether it may not be.
func (s state) fits(o *Operation) (may, mayNot bool) {
	switch o.Kind {
	case Append, Set:
		return true, false
	case Initialise:
		return !s.exists, s.exists
	case Delete:
		return s.exists, !s.exists
	case CompareAndSet:
		switch {
		case !s.exists:
			return o.Expect == 0, o.Expect != 0
		case s.exact:
			return o.Expect == s.version, o.Expect != s.version
		}
		return o.Expect >= s.version, true
	case Read:
	}
	return false, true
}

// steps are the states that the operation may leave, given its answer.
func (s state) steps(o *Operation) []state {
	may, mayNot := s.fits(o)
	var next []state
	if may {
		of := s
		if o.Kind == CompareAndSet && s.exists {
			of.exact, of.version = true, o.Expect
		}
		if made, ok := of.change(o).told(o, o.Kind == Append || o.Kind == Set || o.Fits); ok {
			next = append(next, made)
		}
	}
	if mayNot && !o.Took {
		if kept, ok := s.told(o, !o.Fits); ok {
			next = append(next, kept)
		}
	}
	if !o.Answered && !o.Took && may {
		next = append(next, s) // It had no effect.
	}
	return slices.Compact(next)
}

// told is the state as the answer tells it; ok is false if the answer contradicts it.
func (s state) told(o *Operation, fits bool) (as state, ok bool) {
	switch {
	case !o.Answered:
		return s, true
	case !fits || o.Exists != s.exists:
		return s, false
	case !s.exists:
		return s, true
	case o.AnyVersion:
		return s, o.Value == s.value
	case o.Value != s.value || o.Version < s.version || s.exact && o.Version != s.version:
		return s, false
	}
	s.exact, s.version = true, o.Version
	return s, true
}

// model is the model of a key. It allows no step once the budget of steps is used up.
func model(budget *int) porcupine.Model {
	of := porcupine.NondeterministicModel{
		Init: func() []any { return []any{state{}} },
		Step: func(now, input, _ any) []any {
			var next []any
			if *budget--; *budget < 0 {
				return nil
			}
			for _, s := range now.(state).steps(input.(*Operation)) {
				next = append(next, s)
			}
			return next
		},
		Equal:             func(a, b any) bool { return a.(state) == b.(state) },
		DescribeOperation: func(input, _ any) string { return input.(*Operation).String() },
		DescribeState:     func(s any) string { return s.(state).String() },
	}
	return of.ToModel()
}

// Check says why no order of the operations of one key agrees with all answers, "" if one does. Decided is
// false if that took more steps than the budget allows. The budget also limits the memory: each step keeps up
// to one bit for each operation. The answers do not fix the state of a key, so the history is checked whole.
// An empty history has an order, so the caller must demand operations.
func Check(history []Operation, budget int) (reason string, decided bool) {
	steps := make([]porcupine.Operation, len(history))
	for i := range history {
		o := &history[i]
		end := o.Return
		if !o.Answered {
			end = math.MaxInt64
		}
		steps[i] = porcupine.Operation{ClientId: o.Client, Input: o, Call: o.Call, Return: end}
	}
	left := budget
	if porcupine.CheckOperations(model(&left), steps) {
		return "", true
	}
	if left < 0 {
		return "", false
	}
	whole := order.Whole(steps)
	return whole.Explain("operations", whole.Search(model(&budget))), true
}
