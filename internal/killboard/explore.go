package killboard

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/sim"
)

// Explore is the checker that visits every state of a broken part within bounds.
const Explore = "explore"

// mostStates is how many states a search visits, and mostOfFallen one that is known to find a violation.
const (
	mostStates   = 200_000
	mostOfFallen = 300_000
)

// searched is the search of a composition's consensus, nil if the flaw is elsewhere. Two processes propose
// once each, in one instance, with a crash and a recovery. With permission there are two instances, and no
// crash.
func searched(c flawed.Composition) *explore.Config {
	if known := fallen(setting.FamilyFallen(), c.Name); known != nil {
		return known
	}
	if c.Variant.Memory {
		return searchedInMemory(c)
	}
	inConsensus := []string{sim.ReadWriteAbort, sim.ReadWriteCommit, sim.WriteCommit, sim.ConsensusAgreement}
	if !slices.ContainsFunc(inConsensus, c.Breaks) {
		return nil
	}
	b := explore.Bounds{Processes: c.Processes, Rounds: []int{1, 1}, Instances: 1}
	switch {
	case c.Variant.Permission:
		b.Instances = 2
	case c.Processes == 3 || c.Variant.Storage == seasons.None:
		b.Crashes, b.Recoveries = 1, 1
	}
	return &explore.Config{
		Model: explore.Consensus(c.Variant, b), Reductions: explore.AllReductions(), Workers: 1,
		States: mostStates,
	}
}

// fallen is the search in which a broken variant is known to violate a property. It is nil if
// there is none, or if it takes too long.
func fallen(all []setting.Fallen, name string) *explore.Config {
	for _, f := range all {
		if f.Variant != flawed.Prefix+name || f.Large {
			continue
		}
		c, err := f.Config()
		if err != nil {
			panic(fmt.Sprintf("killboard: the search of %s: %v", name, err))
		}
		c.States = mostOfFallen
		return &c
	}
	return nil
}

// exploration searches an entry.
func exploration(e Entry, _ Budget) []Verdict {
	v := Verdict{Checker: Explore, Result: Survived}
	if e.search == nil {
		v.Result = None
		return []Verdict{v}
	}
	var r explore.Result
	var err error
	crash := protect(func() {
		r, err = explore.Run(context.Background(), *e.search)
	})
	switch {
	case crash != "":
		v.add(false, NoPanic, 0, crash)
	case err != nil:
		v.add(false, NoPanic, 0, err.Error())
	case r.Violation != nil:
		v.add(e.shows(r.Violation.Property), r.Violation.Property, int(r.States),
			strings.Join(r.Schedule, "; "))
	}
	return []Verdict{v}
}
