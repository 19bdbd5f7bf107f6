package setting

import (
	"fmt"
	"slices"

	"paxon/explore"
	"paxon/process"
)

// lying is the model of a Byzantine variant.
func (s Setting) lying() (m explore.Model, err error) {
	v, err := s.composition()
	if err != nil {
		return m, about("variant", err)
	}
	if v.Liars == nil {
		name := s.given("liar", "views")
		return m, about(name, fmt.Errorf("%s of %s: expected a Byzantine variant", name, s.Variant))
	}
	if err := s.checkLiar(); err != nil {
		return m, err
	}
	if err := v.Check(s.Processes); err != nil {
		return m, about("processes", err)
	}
	b := explore.LiarBounds{Processes: s.Processes, Liar: process.ID(s.Liar), Crashes: s.Crashes}
	for _, view := range s.Views {
		b.Views = append(b.Views, process.View(view))
	}
	return explore.Lying(v, b)
}

// checkLiar rejects a setting that no search with a liar can have.
func (s Setting) checkLiar() error {
	if s.Part != Consensus {
		return about("part", fmt.Errorf("part %s of %s: expected part consensus; "+
			"the simulator runs the other parts beside liars", s.Part, s.Variant))
	}
	if name := s.given("rounds", "broadcasts", "together", "handed", "elections", "beats", "reads", "changes",
		"members", "quorums", "waits", "scene", "machine", "as-printed", "timers"); name != "" {
		return about(name, fmt.Errorf("%s of %s: expected only a liar, views and crashes", name, s.Variant))
	}
	switch {
	case s.Instances != 1:
		return about("instances", fmt.Errorf("%d instances of %s: expected 1", s.Instances, s.Variant))
	case s.Recoveries != s.Crashes:
		return about("recoveries", fmt.Errorf("%d crashes and %d recoveries of %s: expected as many of "+
			"each, because a process that stays down is only slow", s.Crashes, s.Recoveries, s.Variant))
	case slices.ContainsFunc(s.Without, func(name string) bool { return name != "symmetry" }):
		return about("without", fmt.Errorf("%s without %q: expected at most symmetry", s.Variant, s.Without))
	case s.Liar < 1 || s.Liar > s.Processes:
		return about("liar", fmt.Errorf("liar %d: expected 1 to %d", s.Liar, s.Processes))
	}
	return s.check()
}
