package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"runtime"
	"slices"
	"time"

	"paxon/sim"
)

// Config is a search: its model and its limits.
type Config struct {
	Model      Model
	Reductions Reductions
	// States, Depth and Bytes are limits: of states visited, of choices one after the other, and of memory
	// in use. A search that reaches one is cut. 0 is for no limit.
	States uint64
	Depth  int
	Bytes  uint64
	// Property, if not empty, is the only one that is checked.
	Property string
	// Workers is how many states are expanded at a time, at least 1.
	Workers int
	// Twins checks that a fingerprint contains all of a process's state. Whenever two histories of a
	// process lead to one fingerprint, the search gives the same inputs after both. If the outcomes differ,
	// Run returns a *TwinsError. This takes several times as long. Without Twins, hidden state can make a
	// search miss states.
	Twins bool
	// Progress is called several times a second, never twice at a time. It may be nil.
	Progress func(p Progress)
}

// Progress is how far a search is.
type Progress struct {
	States      uint64 // Visited.
	Transitions uint64
	Depth       int
	Frontier    int // States at this depth.
	Expanded    int // Those whose choices have been tried.
}

// Result is the outcome of a search.
type Result struct {
	States      uint64 // Different ones. Those that a reduction takes for one count once.
	Transitions uint64 // Choices in all of them.
	Depth       int    // The number of choices to the most distant state.
	Locals      int    // Different states of single processes.
	// Cut names the limit that ended the search, "" if it is complete.
	Cut string
	// Violation is one that the fewest choices of the reduced search lead to, nil if there is none. Schedule
	// has these choices.
	Violation *sim.Violation
	Schedule  []string
	// Heeded is "" unless this is the result of a second search, without Model.Dead and Model.Past. It then
	// names one of the messages that these filters have dropped, and that can have an effect.
	Heeded string
	// Never has the marks of the model that no run showed.
	Never []string
	// Checked has the properties whose checks have run, and Sent the types of message that were sent. Both
	// are sorted. A Model.Properties needs a method Checked() []string to appear there.
	Checked, Sent []string
	Time          time.Duration
	Bytes         uint64 // Memory in use at the end.
}

// Run visits every state that the bounds and the reductions leave, breadth first. If the context ends, Run
// returns its error and the result so far. The error is an *UnsearchableError if the parts cannot be
// searched.
//
// If a message that Model.Dead or Model.Past has dropped has an effect, Run searches again without these
// filters. The limits hold for each search alone. If the second one is cut, Run takes the first to the limit
// too, and returns its result if that has a violation. If late messages give a part states without end, the
// second search has a limit even if Config.States is 0.
func Run(ctx context.Context, c Config) (r Result, err error) {
	if err := c.check(); err != nil {
		return Result{}, err
	}
	defer func() { err = cmp.Or(refusal(recover()), err) }()
	begun := time.Now()
	first := newSearch(c)
	r, err = first.result(ctx)
	if first.doubt != nil {
		r, err = searchAgain(ctx, c, *first.doubt)
	}
	r.Time = time.Since(begun)
	return r, err
}

// searchAgain is the search of a model whose filters may drop too much.
func searchAgain(ctx context.Context, c Config, d doubt) (Result, error) {
	unfiltered := c
	unfiltered.Model = c.Model.unfiltered()
	if d.endless && c.States == 0 { // Only the memory would end the search.
		unfiltered.States = pairsPerState * d.states
	}
	whole, err := nextSearch(unfiltered).result(ctx)
	whole.Heeded = d.reason
	deepEnough := whole.Cut == "" || c.Depth > 0 && whole.Depth >= c.Depth
	if err != nil || whole.Violation != nil || deepEnough || !d.early {
		return whole, err
	}
	// With the filters, a search comes deeper within the same limits. It proves nothing, but a violation
	// that it finds is real.
	filtered := nextSearch(c)
	filtered.trusting = true
	deeper, err := filtered.result(ctx)
	if deeper.Violation != nil {
		return deeper, err
	}
	if ctx.Err() != nil {
		whole.Cut = interrupted
	}
	return whole, err
}

// nextSearch makes a search that follows another one, whose garbage must not count against Config.Bytes.
func nextSearch(c Config) *search {
	if c.Bytes > 0 {
		runtime.GC()
	}
	return newSearch(c)
}

// result does one search. If the premise of its filters is in doubt, the result is empty.
func (x *search) result(ctx context.Context) (Result, error) {
	cut := x.watched(ctx)
	if x.refused != nil || x.doubt != nil {
		return Result{}, x.refused
	}
	r := Result{
		States: x.visited.count(), Transitions: x.transitions.Load(), Depth: x.depth,
		Locals: x.space.localStates(), Cut: cut, Bytes: inUse(),
		Checked: slices.Sorted(slices.Values(x.checked)), Sent: slices.Sorted(slices.Values(x.sent)),
	}
	for i, m := range x.model.Sometimes {
		if x.marks.Load()>>i&1 == 0 {
			r.Never = append(r.Never, m.Name)
		}
	}
	if len(x.found) > 0 {
		first := slices.MinFunc(x.found, func(a, b finding) int { return compare(a.at, b.at) })
		r.Violation = first.violation
		for _, step := range x.way(first.at) {
			r.Schedule = append(r.Schedule, step.text)
		}
	}
	if err := x.space.compareTwins(); err != nil {
		return r, err
	}
	return r, ctx.Err()
}

// UnsearchableError says why parts cannot be searched: they are not deterministic, they draw random numbers,
// or they hold a value that has no fingerprint, such as a channel.
type UnsearchableError struct{ Reason string }

func (e *UnsearchableError) Error() string { return "explore: " + e.Reason }

// refusal takes the result of recover, and returns it if it is an *UnsearchableError. Other panics go on.
func refusal(recovered any) error {
	switch p := recovered.(type) {
	case nil:
		return nil
	case *UnsearchableError:
		return p
	default:
		panic(p)
	}
}

func (c Config) check() error {
	m := c.Model
	switch {
	case m.Processes < 1 || m.Processes > 15:
		return fmt.Errorf("a search of %d processes: expected 1 to 15", m.Processes)
	case c.Workers < 1:
		return fmt.Errorf("a search by %d workers: expected at least 1", c.Workers)
	case m.Crashes > 255 || m.Recoveries > 255 || m.Crashes < 0 || m.Recoveries < 0:
		return fmt.Errorf("%d crashes and %d recoveries: expected 0 to 255", m.Crashes, m.Recoveries)
	case m.Fires < 0 || m.Fires > math.MaxInt32:
		return fmt.Errorf("timers that fire %d times: expected 0 to %d", m.Fires, math.MaxInt32)
	case m.Suspicions < 0 || m.Suspicions > 255:
		return fmt.Errorf("%d suspicions: expected 0 to 255", m.Suspicions)
	case len(m.Sometimes) > 64:
		return fmt.Errorf("%d marks: expected at most 64", len(m.Sometimes))
	case len(m.Calls) != m.Processes:
		return fmt.Errorf("calls of %d processes: expected %d", len(m.Calls), m.Processes)
	case slices.ContainsFunc(m.Calls, func(calls []Call) bool { return len(calls) > 255 }):
		return errors.New("more than 255 calls of a process: expected 0 to 255")
	case slices.ContainsFunc(m.Leaders, func(n int) bool { return n < 0 || n > 255 }):
		return fmt.Errorf("%d leaders of the processes: expected 0 to 255 of each", m.Leaders)
	}
	for _, a := range slices.Concat(m.Prologue, m.Epilogue) {
		if a.Process < 1 || int(a.Process) > m.Processes || m.Disks > 0 || len(m.Symmetric) > 0 {
			return fmt.Errorf("an act of %v: expected p1 to p%d, in a model without shared disks and "+
				"symmetric processes", a.Process, m.Processes)
		}
	}
	return nil
}
