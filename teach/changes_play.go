package teach

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/sim"
	"paxon/teach/internal/changes"
	"paxon/teach/scene"
)

// This file says what free play offers for CASPaxos.

// changeEntry is a version of CASPaxos in the menu.
type changeEntry struct {
	name, title, text string
	// hunted says that the page offers a search. Random runs hardly ever meet the other mistakes.
	hunted bool
}

// changeMenu has the sound versions, and those of the gallery that fall on one key.
func changeMenu() []changeEntry {
	return []changeEntry{
		{"caspaxos", "CASPaxos", "One register that changes by functions, with no log and no leader.", true},
		{"caspaxos=3", "CASPaxos with newcomers", "Three processes are members. The others can join.", false},
		{
			"caspaxos/one-promise", "Broken CASPaxos: one promise",
			"A proposer takes one promise for a quorum, so it can miss the latest state.", true,
		},
		{
			"caspaxos/minority-accepts", "Broken CASPaxos: one acceptor",
			"A proposer answers as soon as one acceptor has its change.", true,
		},
		{
			"caspaxos/disjoint-quorums", "Broken CASPaxos: quorums that do not meet",
			"The quorum that promises need not meet the quorum that has accepted.", true,
		},
		{
			"caspaxos/cached-over-conflict", "Broken CASPaxos: a stale cache",
			"A proposer goes on from its cached state, although a rival has taken its promise away.", true,
		},
		{
			"caspaxos/retries-blindly", "Broken CASPaxos: a blind retry",
			"A proposer applies a refused change again, although the first attempt may have happened.", true,
		},
		{
			"caspaxos/reads-without-writing", "Broken CASPaxos: a read that does not write",
			"A read answers after its first phase, and does not write the state back.", false,
		},
		{
			"caspaxos/rounds-restart", "Broken CASPaxos: a round used twice",
			"A proposer that has restarted uses its earlier rounds again.", true,
		},
		{
			"caspaxos/removed-at-a-quorum", "Broken CASPaxos: an early removal",
			"A deleted key is removed as soon as a quorum has its tombstone.", false,
		},
		{
			"caspaxos/no-age-check", "Broken CASPaxos: a late write after a removal",
			"An acceptor takes a write that was sent before the key was removed.", false,
		},
		{
			"caspaxos/no-fast-forward", "Broken CASPaxos: a low round after a removal",
			"A proposer may stay below the round of a removed tombstone.", false,
		},
		{
			"caspaxos=3/empty-learner", "Broken CASPaxos: empty newcomers",
			"A new acceptor votes without having copied the value.", false,
		},
	}
}

// changeCompositions is changeMenu for the page, without the names that the program has taken.
// In the zero Library the first one is the plain CASPaxos.
func (l Library) changeCompositions() (all []Composition) {
	for _, e := range changeMenu() {
		if !l.hasChanges(e.name) {
			continue
		}
		c := Composition{Name: e.name, Group: "CASPaxos", Title: e.title, Text: e.text, Level: changeLevel}
		if strings.Contains(e.name, "/") {
			c.Group = "Broken: CASPaxos"
		}
		all = append(all, c)
	}
	return all
}

// changeLevel is the only level of CASPaxos.
const changeLevel = sim.LevelRegister

// Setting returns the level and the usual number of processes of a composition that has only one level, as
// CASPaxos has. Both are zero for any other composition.
func (l Library) Setting(variant string) (level sim.Level, processes int) {
	if !l.hasChanges(variant) {
		return "", 0
	}
	head, _, _ := strings.Cut(variant, "/")
	_, number, _ := strings.Cut(head, "=")
	founders, err := strconv.Atoi(number)
	if err != nil {
		return changeLevel, 3
	}
	const newcomers = 2
	return changeLevel, min(founders, MostProcesses-newcomers) + newcomers
}

// checkChanges refuses the settings that mean nothing in a run of CASPaxos.
func (l Library) checkChanges(s sim.Schedule) error {
	switch {
	case !l.hasChanges(s.Variant):
		return nil
	case s.Level != changeLevel:
		return fmt.Errorf("%s at the level %.20q: expected the level %s, because CASPaxos has no log and "+
			"no leader", s.Variant, s.Level, changeLevel)
	case s.Disks > 0:
		return fmt.Errorf("%s with %d shared disks: expected none, because its acceptors are processes",
			s.Variant, s.Disks)
	case s.Limits.Window > 1:
		return fmt.Errorf("%s with a window of %d: expected none, because CASPaxos has no log",
			s.Variant, s.Limits.Window)
	}
	return nil
}

// hunted says whether the page offers a search from the run.
func (r *Run) hunted() bool {
	return !r.hasChanges() || slices.ContainsFunc(changeMenu(), func(e changeEntry) bool {
		return e.hunted && e.name == r.setting.Variant
	})
}

// calls lists the operations that the page offers. A cluster can grow only while it lacks a process.
func (r *Run) calls() []sim.Call {
	if !r.hasChanges() {
		return r.session.Calls()
	}
	return slices.DeleteFunc(slices.Clone(r.session.Calls()), func(c sim.Call) bool {
		possible := func(p process.ID) bool { return r.refusal(p, c) == nil }
		return c.Name == "grow" && !slices.ContainsFunc(r.session.World().All(), possible)
	})
}

// refusals says, by the names of some operations, why a process of CASPaxos cannot begin them at present.
func (r *Run) refusals(p process.ID) map[string]string {
	if !r.hasChanges() {
		return nil
	}
	reasons := map[string]string{}
	for _, c := range r.calls() {
		if err := r.refusal(p, c); err != nil {
			reasons[c.Name] = r.style.words.Say(err.Error())
		}
	}
	return reasons
}

func (r *Run) refusal(p process.ID, c sim.Call) error {
	i := c.At(p)
	if c.Payload {
		i.Payload = r.session.NextValue()
	}
	return r.session.Possible(i)
}

// changeCopy is the copy of a process of CASPaxos, for its card. Volatile says that it is not durable yet.
func (r *Run) changeCopy(p process.ID) (text string, volatile bool) {
	_, facts := changes.Cast(r.session.World(), p)
	var parts []string
	for _, f := range facts {
		switch f.Kind {
		case scene.Promised, scene.Removed:
			parts = append(parts, f.Text)
		case scene.Accepted, scene.Saving:
			parts = append(parts, strings.Join(r.fewValues(f.Values), " ")+" "+f.After)
			volatile = f.Kind == scene.Saving
		case scene.Granted: // It is the proposer's.
		}
	}
	return r.plainly(cmp.Or(strings.Join(parts, ", "), "empty")), volatile
}
