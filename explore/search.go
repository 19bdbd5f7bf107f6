package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/scope"
	"paxon/process"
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
	// Violation is one that the fewest choices lead to, nil if there is none. Schedule has these choices.
	Violation *sim.Violation
	Schedule  []string
	// Never has the marks of the model that no run showed.
	Never []string
	// Checked has the properties whose checks have run, and Sent the types of message that were sent. Both
	// are sorted. A Model.Properties needs a method Checked() []string to appear there.
	Checked, Sent []string
	Time          time.Duration
	Bytes         uint64 // Memory in use at the end.
}

// search is the state of a search.
type search struct {
	space      space // The search itself, unless a process lies.
	model      *Model
	config     Config
	reductions Reductions
	all        []process.ID
	at         layout
	namings    [][]process.ID // By number: the name of each process, by ID. The first keeps all.
	origins    [][]process.ID // By number: the process of each name, by ID − 1.
	encoders   sync.Pool
	acts       []Act    // Of the prologue, and then of the epilogue.
	endings    sync.Map // Its keys are each ending that leads to no violation.

	locals       table[local]
	messages     table[message]
	observations table[observation]
	properties   table[verdict]
	disks        table[diskState]
	reads        table[diskRead]

	visited     visits
	transitions atomic.Uint64
	marks       atomic.Uint64 // A bit for each of Model.Sometimes that was seen.
	depth       int
	level       atomic.Pointer[level]

	mu            sync.Mutex
	found         []finding // Violations at the present depth.
	twins         []twins
	refused       error // The first *UnsearchableError of a worker.
	checked, sent scope.Names
}

// finding is a violation, and the state in which it was seen.
type finding struct {
	at        Hash
	violation *sim.Violation
}

func newSearch(c Config) *search {
	x := &search{model: &c.Model, config: c, reductions: c.Reductions, at: layoutOf(&c.Model)}
	x.acts = slices.Concat(c.Model.Prologue, c.Model.Epilogue)
	x.encoders.New = func() any { return &encoder{tangled: c.Model.Tangled} }
	for i := range c.Model.Processes {
		x.all = append(x.all, process.ID(i+1))
	}
	x.name(c.Model.Symmetric)
	nothing := uint32(0)
	x.reads.intern(Hash{}, func(uint32) *diskRead {
		return &diskRead{hashes: make([]Hash, len(x.namings))}
	})
	if id := x.disk(map[uint64]blocks{}); id != nothing {
		panic("explore: the empty disk is not the first")
	}
	if x.space = x; c.Model.liar != nil {
		x.space = newLying(x)
	}
	return x
}

// name makes the namings: all permutations of the symmetric processes.
func (x *search) name(symmetric []process.ID) {
	identity := make([]process.ID, len(x.all)+1)
	for _, p := range x.all {
		identity[p] = p
	}
	x.namings = [][]process.ID{identity}
	if x.reductions.Symmetry {
		for i := range symmetric {
			for _, naming := range x.namings {
				for j := range i {
					other := slices.Clone(naming)
					other[symmetric[i]], other[symmetric[j]] = other[symmetric[j]], other[symmetric[i]]
					x.namings = append(x.namings, other)
				}
			}
		}
	}
	for _, naming := range x.namings {
		origin := make([]process.ID, len(x.all))
		for _, p := range x.all {
			origin[naming[p]-1] = p
		}
		x.origins = append(x.origins, origin)
	}
}

// initial is the first state: all processes have started, and played the prologue. Only a replay has a trace.
func (x *search) initial(trace *tracer) (state, *sim.Violation) {
	s := make(state, x.at.messages)
	b := budget{crashes: uint8(x.model.Crashes), recoveries: uint8(x.model.Recoveries)}
	s[x.at.budget], s[x.at.fires] = b.word(), uint32(x.model.Fires)
	s[x.at.suspicions] = uint32(x.model.Suspicions)
	s[x.at.properties] = x.verdict(&verdict{}, x.unseen()).id
	for i, p := range x.all {
		s[i] = x.down(p, 0, &snapshot{history: history{first: 1}}).id
		if i < len(x.model.Leaders) {
			s[x.at.users+i] = user{leaders: uint8(x.model.Leaders[i])}.word()
		}
	}
	for _, p := range x.all {
		var violation *sim.Violation
		if s, violation = x.after(s, choice{p, input{kind: start}}, nil); violation != nil {
			return s, violation
		}
	}
	return x.begin(s, trace)
}

// Run visits every state within the bounds of the model, breadth first. If the context ends, Run returns
// its error and the result so far. The error is an *UnsearchableError if the parts cannot be searched.
func Run(ctx context.Context, c Config) (r Result, err error) {
	if err := c.check(); err != nil {
		return Result{}, err
	}
	defer func() { err = cmp.Or(refusal(recover()), err) }()
	begun := time.Now()
	x := newSearch(c)
	cut := x.watched(ctx)
	if x.refused != nil {
		return Result{}, x.refused
	}
	r = Result{
		States: x.visited.count(), Transitions: x.transitions.Load(), Depth: x.depth,
		Locals: x.space.localStates(), Cut: cut, Time: time.Since(begun), Bytes: inUse(),
		Checked: slices.Sorted(slices.Values(x.checked)), Sent: slices.Sorted(slices.Values(x.sent)),
	}
	for i, m := range c.Model.Sometimes {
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

// run searches level by level, and names the bound that cut it.
func (x *search) run(ctx context.Context) (cut string) {
	first, violation := x.space.initial(nil)
	root, _ := x.space.hash(first, nil)
	x.visited.add(root, root, 0)
	if x.counts(violation) {
		x.found = append(x.found, finding{root, violation})
	}
	frontier := []state{first}
	for len(x.found) == 0 {
		next := x.expand(ctx, frontier)
		switch {
		case ctx.Err() != nil:
			return context.Cause(ctx).Error()
		case x.refused != nil || len(x.found) > 0 || len(next) == 0 && !x.full():
			return ""
		}
		frontier = next
		x.depth++
		if x.config.Depth > 0 && x.depth >= x.config.Depth {
			return fmt.Sprintf("%d choices", x.config.Depth)
		}
		if cut := x.cut(); cut != nil {
			return cut.Error()
		}
	}
	return ""
}

// counts says whether the search looks for a violation.
func (x *search) counts(v *sim.Violation) bool {
	return v != nil && (x.config.Property == "" || v.Property == x.config.Property)
}

// expand gives the states that follow on those of a level and were not visited before.
func (x *search) expand(ctx context.Context, states []state) []state {
	const grain = 64
	l := &level{depth: x.depth, states: len(states)}
	x.level.Store(l)
	var mu sync.Mutex
	var all []state
	var workers sync.WaitGroup
	for range x.config.Workers {
		workers.Go(func() {
			defer func() { x.refuse(refusal(recover())) }()
			w := worker{search: x}
			for ctx.Err() == nil && !x.full() {
				from := int(l.taken.Add(grain)) - grain
				if from >= len(states) {
					break
				}
				for _, s := range states[from:min(from+grain, len(states))] {
					w.expand(s)
				}
				x.transitions.Add(w.transitions)
				w.transitions = 0
			}
			mu.Lock()
			all = append(all, w.next...)
			mu.Unlock()
		})
	}
	workers.Wait()
	return all
}

// refuse ends the search with an error, unless that is nil.
func (x *search) refuse(err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.refused = cmp.Or(x.refused, err)
}

// checks records that the checks of some properties have run.
func (x *search) checks(properties ...string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, p := range properties {
		if x.config.Property == "" || p == x.config.Property {
			x.checked.Add(p)
		}
	}
}

// sends records the type of a message.
func (x *search) sends(body process.Message) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.sent.AddType(body)
}

// worker expands states.
type worker struct {
	*search
	next        []state
	transitions uint64
	buf         []byte
	scratch     state // Room for the state after a choice.
}

func (w *worker) expand(s state) {
	var parent Hash
	parent, w.buf = w.space.hash(s, w.buf)
	w.space.choices(s, func(c choice) {
		w.transitions++
		next, violation := w.space.after(s, c, w.scratch)
		w.scratch = next
		var h Hash
		h, w.buf = w.space.hash(next, w.buf)
		added := w.visited.add(h, parent, w.depth+1)
		switch {
		case violation != nil:
			if added && w.counts(violation) {
				w.mu.Lock()
				w.found = append(w.found, finding{h, violation})
				w.mu.Unlock()
			}
		case added:
			w.next = append(w.next, slices.Clone(next))
		}
	})
}

// mark notes that an observation was made.
func (x *search) mark(o uint32, s state) {
	for i, m := range x.model.Sometimes {
		if bit := uint64(1) << i; x.marks.Load()&bit == 0 {
			recovered := int(budgetOf(s[x.at.budget]).recoveries) < x.model.Recoveries
			if m.Seen(x.observations.at(o).Observation, recovered) {
				x.marks.Or(bit)
			}
		}
	}
}
