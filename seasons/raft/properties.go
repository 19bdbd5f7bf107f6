package raft

import (
	"fmt"
	"maps"
	"slices"

	"paxon/process"
	"paxon/tob"
)

// The names of the properties: see the package comment.
const (
	ElectionSafety     = "RA1 Election safety"
	LogMatching        = "RA2 Log matching"
	LeaderCompleteness = "RA3 Leader completeness"
)

// place names an entry. By RA2 it also names the log up to there.
type place struct {
	index index
	term  uint64
}

// The facts.
type (
	stores struct {
		entry    place
		prevTerm uint64
		batch    string
	}
	elected struct {
		term uint64
		last place
	}
	commits struct {
		term  uint64
		entry place
	}
)

func (p place) String() string   { return fmt.Sprintf("L%d/t%d", p.index, p.term) }
func (f elected) String() string { return fmt.Sprintf("elected(t%d,last=%v)", f.term, f.last) }
func (f commits) String() string { return fmt.Sprintf("commits(t%d,%v)", f.term, f.entry) }

func (f stores) String() string {
	return fmt.Sprintf("stores(%v,prev=t%d,%s)", f.entry, f.prevTerm, tob.Describe([]byte(f.batch)))
}

func (stores) Judge() process.Judge  { return newJudge() }
func (elected) Judge() process.Judge { return newJudge() }
func (commits) Judge() process.Judge { return newJudge() }

// judge knows all entries that were ever stored. They form a tree, and each log is a path from its root.
type judge struct {
	entries   map[place]stores
	leaders   map[uint64]process.ID // By term, like the next two.
	began     map[uint64]place      // The end of the leader's log at its election.
	committed map[uint64]place      // The last entry that the leader has committed.
}

func newJudge() *judge {
	return &judge{map[place]stores{}, map[uint64]process.ID{}, map[uint64]place{}, map[uint64]place{}}
}

func (*judge) Checks(f process.Fact) []string {
	if _, is := f.(stores); is {
		return []string{LogMatching}
	}
	return []string{ElectionSafety, LeaderCompleteness}
}

// See judges RA3 at both of its facts, because late answers can commit an entry after the next election.
func (j *judge) See(p process.ID, seen process.Fact, fail func(property, format string, args ...any)) {
	complete := func(earlier, later uint64) {
		if entry, last := j.committed[earlier], j.began[later]; earlier < later && !j.has(last, entry) {
			fail(LeaderCompleteness, "%v is committed in term %d, but %v leads term %d without it: its log "+
				"ends at %v", entry, earlier, j.leaders[later], later, last)
		}
	}
	switch f := seen.(type) {
	case stores:
		if known, is := j.entries[f.entry]; is && known != f {
			fail(LogMatching, "%v %v, and a log before it %v", p, f, known)
		}
		j.entries[f.entry] = f
	case elected:
		if other := j.leaders[f.term]; other != 0 {
			fail(ElectionSafety, "%v and %v are both elected in term %d", other, p, f.term)
		}
		j.leaders[f.term], j.began[f.term] = p, f.last
		for _, term := range slices.Sorted(maps.Keys(j.committed)) {
			complete(term, f.term)
		}
	case commits:
		j.committed[f.term] = f.entry
		for _, term := range slices.Sorted(maps.Keys(j.began)) {
			complete(f.term, term)
		}
	}
}

// has reports whether the log that ends at last has an entry.
func (j *judge) has(last, entry place) bool {
	for last.index > entry.index {
		last = place{last.index - 1, j.entries[last].prevTerm}
	}
	return last == entry
}
