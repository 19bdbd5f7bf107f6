package redis

import "slices"

// steps are the changes and reads of a transaction or a run, in their order. They are one change of the
// engine.
type steps struct {
	watched *watches
	keys    []string       // Each once, the watched ones first.
	places  map[string]int // In keys.
	all     []step
	// reads says that an outcome depends on a value, and writes that a step is a change.
	reads, writes bool
	results       []result // Once the change has ended.
}

// step is a change of the keys at some places, or a read of one key if f is nil.
type step struct {
	places  []int
	of      *call
	copying bool // It goes through its value, even if it fails or changes nothing.
	f       func([]current) ([]edit, any)
	ahead   int // The bytes that it and the rest of its run append to its key.
}

// appends returns the bytes that a step adds to the end of a string.
func (s step) appends() int {
	if s.of.command.reach != appends {
		return 0
	}
	return len(s.of.args[1])
}

// result is the value that a step has found at its first key, and what it returned.
type result struct {
	before current
	told   any
	err    error
}

// size returns the most bytes of values that the answer to a step can have.
func (r result) size() int {
	if _, shown := r.told.(current); shown || r.told == nil {
		return len(r.before.value.Data)
	}
	return 0
}

// addCalls lets some commands add their steps. Those without a key have none.
func (s *steps) addCalls(calls []*call) {
	for _, one := range calls {
		if len(one.keys) > 0 || one.transaction != nil {
			one.steps = s
			one.err = one.command.run(one)
		}
	}
}

func (s *steps) place(key string) int {
	if s.places == nil {
		s.places = map[string]int{}
	}
	i, known := s.places[key]
	if !known {
		i = len(s.keys)
		s.places[key], s.keys = i, append(s.keys, key)
	}
	return i
}

// add adds a step of a command, and returns the index of its result.
func (s *steps) add(of *call, keys []string, f func([]current) ([]edit, any)) int {
	places := make([]int, len(keys))
	for i, key := range keys {
		places[i] = s.place(key)
	}
	copying, _ := of.copying()
	s.all = append(s.all, step{places, of, copying, f, 0})
	s.reads, s.writes = s.reads || !of.blind, s.writes || f != nil
	return len(s.all) - 1
}

// commit begins the steps as one operation of the engine. Apply is steps.apply, or wraps it. Afterwards it
// calls then, and tells it whether the steps have run.
func (c *call) commit(s *steps, apply func([]current) ([]edit, any), then func(ran bool) error) error {
	s.sumAppends()
	end := func(told any) error {
		if err, failed := told.(error); failed {
			return err
		}
		s.results, _ = told.([]result)
		return then(told != nil)
	}
	switch {
	case len(s.keys) == 0, s.watched.broken():
		c.then = func() error { return then(len(s.keys) == 0) }
		return nil
	case !s.writes && c.server.transactor != nil:
		return c.readAll(s.keys, func(all []current) error {
			_, told := apply(all)
			return end(told)
		})
	}
	c.blind = !s.reads
	return c.changeAll(s.keys, apply, end)
}

// sumAppends lets the first APPEND of a run make room for all, so that the run copies its string once. A step
// that needs or replaces the whole value ends a run.
func (s *steps) sumAppends() {
	ahead := make([]int, len(s.keys))
	for i, step := range slices.Backward(s.all) {
		for _, at := range step.places {
			ahead[at] += step.appends()
			if step.of.command.reach == wholeValue || step.f != nil && !step.copying {
				ahead[at] = 0
			}
			s.all[i].ahead = ahead[at]
		}
	}
}

// apply runs all steps, each on the values that those before it have left. Its result is a []result, or nil
// if a watched key has changed. As in Redis, a step that fails changes nothing, and the other steps still
// run.
func (s *steps) apply(now []current, exec *call) ([]edit, any) {
	server := exec.server
	if s.watched != nil {
		for i, key := range s.watched.keys {
			if !s.watched.found[key].still(now[i]) {
				return nil, nil
			}
		}
	}
	results, drafts := make([]result, len(s.all)), make([]draft, len(now))
	for i := range now {
		drafts[i].current = now[i]
	}
	// The results of all steps together are bounded, because they stay in memory until the engine has
	// decided. So is the work, which holds up the changes of all clients.
	held := 0
	hold := func(bytes int) error {
		if held += bytes; held > server.config.Limits.Answer {
			return errTransaction(server.config.Limits.Answer)
		}
		if s.writes && !exec.affords(held-exec.size) {
			return errAborted(errBusy)
		}
		return nil
	}
	for i, step := range s.all {
		if err := hold(step.run(drafts, &results[i], &server.config.Limits)); err != nil {
			return nil, err
		}
	}
	last := make([]edit, len(now))
	for i := range drafts {
		if err := hold(drafts[i].close()); err != nil {
			return nil, err
		}
		last[i] = drafts[i].last
	}
	return last, results
}

// run fills in the result of a step, and applies its edits. A step that fails has none. It returns the bytes
// that the step has gone through, or keeps in memory.
func (s step) run(drafts []draft, r *result, limits *Limits) (bytes int) {
	found, whole := make([]current, len(s.places)), false
	for i, at := range s.places {
		var work int
		found[i], work, whole = drafts[at].show(s) // A step on several keys needs them all whole.
		bytes += work
	}
	var edits []edit
	if r.before = found[0]; s.f != nil {
		edits, r.told = s.f(found)
	}
	r.err, _ = r.told.(error)
	for _, e := range edits {
		if n := len(e.value.Data); n > limits.Value {
			r.err = errTooLong("value", n, limits.Value)
		}
	}
	if r.err != nil {
		edits = nil
	}
	size := r.size()
	for i, e := range edits {
		size += len(e.value.Data)
		drafts[s.places[i]].take(e, s.of.command.reach, whole)
	}
	if s.copying {
		size = max(size, len(r.before.value.Data))
	}
	if !whole {
		return bytes
	}
	return bytes + size
}
