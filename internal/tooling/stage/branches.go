package stage

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"paxon/conformance"
	"paxon/register"
)

// The layer Branches looks for mistakes that need several rare steps in a row. Independent runs multiply the
// odds of those steps. Here a run begins where an earlier run has arrived, so it needs only one more of them.
//
// A move is a stretch of a run in which only one group of processes talks (move.go). It holds all its random
// choices, so a list of moves always plays the same run. Such a run is a branch (branch.go).
//
// A situation is an outline of the disks, such as "two processes store one value, and a third stores another
// value under a higher number" (situation.go). The tree keeps a short list of moves to each situation that it
// has seen. Each run then has three parts:
//
//  1. It replays the moves to some situation. A rare situation is drawn as often as a common one.
//  2. It plays a few new moves, up to the next decision. The tree keeps each new situation on the way.
//  3. If a value is decided, the quorum that stored least recently proposes another one. It must agree.
//
// Nothing here knows a type of message, a type of record, or a number of phases.

// Bounds of the layer Branches.
const (
	branchSeeds   = 20_000 // Its runs, unless the assumptions or the subject have a number.
	seedsPerTree  = 4000   // So many seeds in a row build on each other. A replay repeats at most these.
	mostKeptMoves = 7      // The tree keeps no longer way to a situation.
	mostWays      = 8      // A new way to a situation replaces one of its length at least once in so many.
	redraws       = 2      // A situation with a decision is drawn again so often, as it has fewer futures.
)

// fork is a situation from which runs go on.
type fork struct {
	way     []move
	seen    int // How often runs have been here, up to mostWays.
	decided bool
}

// view has the situations that show the numbers of one field of the records. All fields at once would make
// nearly every state of the disks a situation of its own.
type view struct {
	field int // 0 shows no numbers.
	forks []*fork
}

// tree plays the runs of the layer Branches, and keeps the situations that they reach.
type tree struct {
	lottery
	subject     Subject
	assumptions conformance.Assumptions

	next  uint64 // The seed of the next run.
	known map[situation]*fork
	views []*view
}

// branches does the layer Branches.
func (r report) branches(subject Subject, a conformance.Assumptions, runs int) {
	if !a.Reordering || a.Processes > mostInSet {
		r.Note(fmt.Sprintf("the layer %s has not run: it needs links that reorder, and at most %d processes",
			conformance.Branches, mostInSet))
		return
	}
	t := &tree{lottery: newLottery(a), subject: subject, assumptions: a}
	var last *branch
	r.seeds(conformance.Branches, a.FirstSeed, runs, func(seed uint64, logging bool) *Stage {
		if logging {
			return last.retold()
		}
		last = t.run(seed)
		return last.Stage
	})
}

// run is the run of a seed. It first plays the earlier runs of the seed's tree, if they are missing.
func (t *tree) run(seed uint64) (b *branch) {
	if seed != t.next || seed%seedsPerTree == 0 {
		t.plant(seed - seed%seedsPerTree)
	}
	for range seed - t.next + 1 {
		b = newBranch(t.subject, t.assumptions, seed/seedsPerTree)
		b.protect(func() { t.grow(b) })
	}
	t.next = seed + 1
	return b
}

// plant forgets all situations, and begins the tree of a seed.
func (t *tree) plant(seed uint64) {
	const stream = 3 // The layers Seeds and Attempts have 1 and 2.
	t.random = rand.New(rand.NewPCG(seed, stream))
	t.next, t.known, t.views = seed, map[situation]*fork{}, []*view{{}}
}

// grow plays the three parts of a run.
func (t *tree) grow(b *branch) {
	for _, m := range t.anyWay() {
		b.play(m, nil)
	}
	t.goOn(b)
	if b.commits() > 0 && !b.violated() {
		b.play(t.probe(b), nil)
	}
	b.demandAgreement(1, b.attempts)
}

// anyWay draws a view, and then the way to one of its situations. A few runs begin afresh.
func (t *tree) anyWay() []move {
	forks := oneOf(t.random, t.views...).forks
	if len(forks) == 0 || t.happens(rarely) {
		return nil
	}
	f := oneOf(t.random, forks...)
	for n := 0; n < redraws && f.decided; n++ {
		f = oneOf(t.random, forks...)
	}
	return f.way
}

// goOn plays new moves, until one more attempt commits. All moves but the last one are cut short.
func (t *tree) goOn(b *branch) {
	before := b.commits()
	decides := func() bool { return b.commits() > before }
	watch := func() (enough bool) {
		if decides() || b.unread != 0 {
			t.note(b)
		}
		return decides()
	}
	moves := 1 + t.random.IntN(2)
	if len(b.moves) == 0 {
		moves += t.random.IntN(baseEpisodes)
	}
	for ; moves > 0 && !decides() && !b.violated(); moves-- {
		m := t.anyMove(b)
		if moves > 1 {
			m.events = t.fewEvents()
		}
		b.play(m, watch)
	}
}

// note keeps the present situation of a branch, in each view.
func (t *tree) note(b *branch) {
	if len(b.moves) > mostKeptMoves {
		return
	}
	disks, decision := b.disks(), b.decision()
	t.addViews(disks)
	for _, v := range t.views {
		t.offer(t.forkOf(v, disks, decision), b.moves)
	}
}

// addViews adds a view for each field that has a number for the first time.
func (t *tree) addViews(disks []disk) {
	for _, d := range disks {
		for _, l := range d {
			shows := func(v *view) bool { return v.field == l.field }
			if l.number != 0 && !slices.ContainsFunc(t.views, shows) {
				t.views = append(t.views, &view{field: l.field})
			}
		}
	}
}

// forkOf finds the fork of some disks in a view, or adds it.
func (t *tree) forkOf(v *view, disks []disk, decision register.Value) *fork {
	s := situationOf(disks, v.field, decision)
	if t.known[s] == nil {
		t.known[s] = &fork{decided: decision != nil}
		v.forks = append(v.forks, t.known[s])
	}
	return t.known[s]
}

// offer gives a fork another way, if that is shorter. Ways of one length take turns, because they leave
// different messages behind.
func (t *tree) offer(f *fork, way []move) {
	f.seen = min(f.seen+1, mostWays)
	if f.seen == 1 || len(way) < len(f.way) || len(way) == len(f.way) && t.random.IntN(f.seen) == 0 {
		f.way = slices.Clone(way)
	}
}
