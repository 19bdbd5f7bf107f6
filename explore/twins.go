package explore

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
)

// twins are two histories of a process that lead to one fingerprint.
type twins struct{ known, other *local }

// TwinsError says that two histories of a process lead to one fingerprint, but that the same input has
// different outcomes after them. So a part has state that the fingerprint misses, such as a captured
// variable.
type TwinsError struct {
	One, Other []string // What the process was given since it started.
	Then       string   // The input whose outcomes differ.
}

func (e *TwinsError) Error() string {
	return fmt.Sprintf("two histories of a process lead to states that cannot be told apart, but on "+
		"%q they differ: %q and %q; keep in a field what a function captures", e.Then, e.One, e.Other)
}

// compareTwins gives one of two twins all inputs that the other had. Hidden state may show much later, when
// both have reached another state with one fingerprint. So each input is followed by a random sequence of
// further known inputs.
func (x *search) compareTwins() error {
	random := rand.New(rand.NewPCG(0, 0)) //nolint:gosec // Not a secret.
	for _, pair := range x.twins {
		for _, in := range pair.known.inputs() {
			next, err := x.compare(pair, in)
			for range x.depth {
				if err != nil || next == nil || len(next.known.steps) == 0 {
					break
				}
				follows := next.known.inputs()
				next, err = x.compare(*next, follows[random.IntN(len(follows))])
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// inputs are what a step is known for, in ascending order.
func (l *local) inputs() []input {
	return slices.SortedFunc(maps.Keys(l.steps), func(a, b input) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.a, b.a), cmp.Compare(a.b, b.b))
	})
}

// compare gives one of two twins an input that the other had. It returns the twins that they are then, nil
// if both are the same state.
func (x *search) compare(pair twins, in input) (*twins, error) {
	known := pair.known.steps[in]
	x.twins = nil
	other := x.perform(pair.other, in, nil)
	switch {
	case known.to != other.to || !sameOutput(known, other):
		return nil, &TwinsError{
			x.past(pair.known), x.past(pair.other),
			x.inputText(pair.known, choice{pair.known.process, in}),
		}
	case len(x.twins) == 0:
		return nil, nil //nolint:nilnil // There are none, and that is no error.
	}
	return &x.twins[0], nil
}

// past is what a process was given since it started.
func (x *search) past(l *local) []string {
	var all []string
	for ; l.via.kind != start; l = l.from {
		all = append(all, x.inputText(l.from, choice{l.process, l.via}))
	}
	slices.Reverse(all)
	return all
}
