package redis

import "slices"

// steps are the changes and reads of a transaction, in their order. They run within one change of the
// engine.
type steps struct {
	watched *watches
	keys    []string       // Each once, the watched ones first.
	places  map[string]int // In keys.
	all     []step
	// reads says that an outcome depends on a value, and writes that a step is a change.
	reads, writes bool
	adding        *call    // The command whose steps are added next.
	results       []result // Once the change has ended.
}

// step is a change of the keys at some places, or a read of one key if f is nil.
type step struct {
	places  []int
	of      *call
	reach   reach
	copying bool // It goes through its value, even if it fails or changes nothing.
	f       func([]current) ([]edit, any)
	ahead   int // The bytes that it and the rest of its run append to its key.
}

// appends returns the bytes that a step adds to the end of a string.
func (s step) appends() int {
	if s.reach != appends {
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
	switch told := r.told.(type) {
	case nil, current:
		return len(r.before.value.Data)
	case setResult:
		return len(told.before.value.Data)
	default:
		return 0
	}
}

// begin prepares the steps for add.
func (s *steps) begin() {
	s.places = map[string]int{}
	if s.reads = s.watched != nil; s.reads {
		for _, key := range s.watched.keys {
			s.place(key)
		}
	}
}

func (s *steps) place(key string) int {
	i, known := s.places[key]
	if !known {
		i = len(s.keys)
		s.places[key], s.keys = i, append(s.keys, key)
	}
	return i
}

// add adds a step. The function end returns its result, and is called after the transaction has ended.
func (s *steps) add(keys []string, blind bool, f func([]current) ([]edit, any)) (end func() result) {
	places := make([]int, len(keys))
	for i, key := range keys {
		places[i] = s.place(key)
	}
	i := len(s.all)
	copying, _ := s.adding.copying()
	s.all = append(s.all, step{places, s.adding, s.adding.reach(), copying, f, 0})
	s.reads, s.writes = s.reads || !blind, s.writes || f != nil
	return func() result { return s.results[i] }
}

// addOne is add for one key.
func (s *steps) addOne(key string, blind bool, f func(current) (edit, any)) (end func() result) {
	if f == nil {
		return s.add([]string{key}, blind, nil)
	}
	return s.add([]string{key}, blind, func(all []current) ([]edit, any) {
		e, told := f(all[0])
		return []edit{e}, told
	})
}

// sumAppends lets the first APPEND of a run make room for all, so that the run copies its string once. A step
// that needs or replaces the whole value ends a run.
func (s *steps) sumAppends() {
	ahead := make([]int, len(s.keys))
	for i, step := range slices.Backward(s.all) {
		for _, at := range step.places {
			ahead[at] += step.appends()
			if step.reach == wholeValue || step.f != nil && !step.copying {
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
		drafts[s.places[i]].take(e, s.reach, whole)
	}
	if s.copying {
		size = max(size, len(r.before.value.Data))
	}
	if !whole {
		return bytes
	}
	return bytes + size
}
