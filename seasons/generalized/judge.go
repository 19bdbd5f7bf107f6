package generalized

import (
	"cmp"
	"slices"

	"paxon/consensus/commands"
	"paxon/process"
	"paxon/register"
)

// The names of the properties.
const (
	Nontriviality = "GP1 Nontriviality"
	Stability     = "GP2 Stability"
	Consistency   = "GP3 Consistency"
	Liveness      = "GP4 Liveness"
	Delivery      = "GP5 Stable delivery"
)

type failure = func(property, format string, args ...any)

// judge checks the properties.
type judge struct {
	conflict func(a, b Command) bool
	epochs   map[register.Instance]*epochLog
	views    map[process.ID]*view
	batches  [][]Command // Of instance 1, 2, …
}

// epochLog is what all processes have done in an epoch.
type epochLog struct {
	offered   map[Command]bool
	starts    []start            // Sorted, each once.
	chosenIn  map[Command]Ballot // The lowest ballot that is known to have chosen a command.
	learned   *History           // The join of all learned histories.
	stable    *History           // The join of all stable histories.
	delivered *History
	ended     bool
}

// start is a history that a ballot began with.
type start struct {
	ballot  Ballot
	history *History
}

// view is what one incarnation has done.
type view struct {
	learned map[register.Instance]*History // By epoch.
	epoch   register.Instance
	stable  *History // In epoch.
	batches int      // So many instances are delivered.
}

func (*judge) Checks(f process.Fact) []string {
	seen, _ := f.(fact)
	if seen.verb == learns {
		return []string{Nontriviality, Stability, Consistency}
	}
	if seen.verb == stable || seen.verb == delivers {
		return []string{Liveness, Delivery}
	}
	return nil
}

func (j *judge) See(p process.ID, seen process.Fact, fail failure) {
	f := seen.(fact) //nolint:forcetypeassert // Only a fact names this judge.
	if j.conflict == nil {
		j.conflict = f.sound.Conflict
		j.epochs, j.views = map[register.Instance]*epochLog{}, map[process.ID]*view{}
	}
	switch all := f.commands(); f.verb {
	case offers:
		j.epoch(f.ballot.Epoch).offered[all[0]] = true
	case begins:
		e := j.epoch(f.ballot.Epoch)
		e.begins(start{f.ballot, e.learned.Like(all)}, fail)
	case learns:
		j.learns(p, f.ballot, all[0], fail)
	case stable:
		j.stable(p, all[0], fail)
	case delivers:
		j.delivers(p, all, fail)
	case resumes:
		j.views[p] = &view{learned: map[register.Instance]*History{}, epoch: 1, stable: j.history()}
		fallthrough
	case skips:
		for _, batch := range j.batches[j.views[p].batches:min(int(f.ballot.Epoch)-1, len(j.batches))] {
			j.advance(j.views[p], batch)
		}
	}
}

func (j *judge) history() *History { return commands.New(j.conflict) }

func (j *judge) epoch(first register.Instance) *epochLog {
	if j.epochs[first] == nil {
		j.epochs[first] = &epochLog{
			offered: map[Command]bool{}, chosenIn: map[Command]Ballot{},
			learned: j.history(), stable: j.history(), delivered: j.history(),
		}
	}
	return j.epochs[first]
}

// extend appends c to a history and to a join that has it as a prefix. It reports whether it still is one.
func extend(h, join *History, c Command) bool {
	h.Append(c)
	join.Append(c)
	return h.SamePast(join, c)
}

func (e *epochLog) begins(s start, fail failure) {
	i, known := slices.BinarySearchFunc(e.starts, s, func(a, b start) int {
		return cmp.Or(a.ballot.compare(b.ballot), slices.Compare(a.history.Sequence(), b.history.Sequence()))
	})
	if known {
		return
	}
	e.starts = slices.Insert(e.starts, i, s)
	for _, c := range e.learned.Sequence() {
		e.keeps(s, c, fail)
	}
}

// keeps checks that a start has a learned command in its place, if a lower ballot has chosen it.
func (e *epochLog) keeps(s start, c Command, fail failure) {
	if b := e.chosenIn[c]; b.Less(s.ballot) && !s.history.SamePast(e.learned, c) {
		fail(Stability, "%v is learned in ballot %v as a part of %v, but ballot %v begins with %v",
			c, b, e.learned, s.ballot, s.history)
	}
}

func (j *judge) learns(p process.ID, b Ballot, c Command, fail failure) {
	e, learned := j.epoch(b.Epoch), j.views[p].learned
	if learned[b.Epoch] == nil {
		learned[b.Epoch] = j.history()
	}
	if !e.offered[c] {
		fail(Nontriviality, "%v learns %v, but no process has offered it in epoch %d", p, c, b.Epoch)
	}
	if h := learned[b.Epoch]; !extend(h, e.learned, c) {
		fail(Consistency, "%v has learned %v and others %v, which agree only on %v",
			p, h, e.learned, h.Meet(e.learned))
	}
	if before, known := e.chosenIn[c]; !known || b.Less(before) {
		e.chosenIn[c] = b
		for _, s := range e.starts {
			e.keeps(s, c, fail)
		}
	}
}

func (j *judge) stable(p process.ID, c Command, fail failure) {
	v := j.views[p]
	switch e := j.epoch(v.epoch); {
	case v.stable.Has(c):
		fail(Delivery, "%v is stable at %v for the second time", c, p)
	case e.ended && !e.delivered.Has(c):
		fail(Delivery, "%v is stable at %v in epoch %d, which has ended without it", c, p, v.epoch)
	case !extend(v.stable, e.stable, c):
		fail(Delivery, "%v is stable at %v, but %v at others", v.stable, p, e.stable)
	}
}

func (j *judge) delivers(p process.ID, batch []Command, fail failure) {
	v := j.views[p]
	for _, c := range batch {
		if !v.stable.Has(c) {
			fail(Liveness, "%v delivers %v, which has never been stable there", p, c)
		}
	}
	if e := j.epoch(v.epoch); v.batches == len(j.batches) {
		j.batches, e.ended = append(j.batches, batch), len(batch) == 0
		for _, c := range batch {
			if !extend(e.delivered, e.stable, c) {
				fail(Delivery, "%v is delivered, but %v is stable", e.delivered, e.stable)
			}
		}
		if e.ended && !e.stable.Below(e.delivered) {
			fail(Delivery, "epoch %d ends with %v, but %v is stable", v.epoch, e.delivered, e.stable)
		}
	}
	j.advance(v, batch)
}

// advance moves a view behind its next instance.
func (j *judge) advance(v *view, batch []Command) {
	v.batches++
	if v.stable.Append(batch...); len(batch) == 0 {
		v.epoch, v.stable = register.Instance(v.batches+1), j.history()
	}
}
