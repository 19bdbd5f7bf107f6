package teach

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/sim"
	"paxon/teach/internal/changes"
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
		if l.kindOf(e.name) != (casPaxos{}) {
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

func (casPaxos) subject(_ Library, name string) (sim.Subject, error) { return changes.Subject(name) }

func (casPaxos) setting(variant string) (level sim.Level, processes int) {
	head, _, _ := strings.Cut(variant, "/")
	_, number, _ := strings.Cut(head, "=")
	founders, err := strconv.Atoi(number)
	if err != nil {
		return changeLevel, 3
	}
	const newcomers = 2
	return changeLevel, min(founders, MostProcesses-newcomers) + newcomers
}

func (casPaxos) check(s sim.Schedule) error {
	switch {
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

func (casPaxos) hunted(variant string) bool {
	isHunted := func(e changeEntry) bool { return e.hunted && e.name == variant }
	return slices.ContainsFunc(changeMenu(), isHunted)
}

// calls has grow only while the cluster lacks a process.
func (casPaxos) calls(r *Run) []sim.Call {
	return slices.DeleteFunc(slices.Clone(r.session.Calls()), func(c sim.Call) bool {
		possible := func(p process.ID) bool { return r.refusal(p, c) == nil }
		return c.Name == "grow" && !slices.ContainsFunc(r.session.World().All(), possible)
	})
}

// refusals says, by the names of some operations, why a process cannot begin them at present.
func (k casPaxos) refusals(r *Run, p process.ID) map[string]string {
	reasons := map[string]string{}
	for _, c := range k.calls(r) {
		if err := r.refusal(p, c); err != nil {
			reasons[c.Name] = r.inWords(err).Error()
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

func (casPaxos) test(_ sim.Schedule, comment, file string) string {
	return fmt.Sprintf(libraryTest, comment, file)
}

// libraryTest plays a composition that a Library knows, and that package replay does not.
const libraryTest = `package violation_test

import (
	"os"
	"strings"
	"testing"

	"paxon/sim"
	"paxon/teach"
)

// %s
func TestSchedule(t *testing.T) {
	text, err := os.ReadFile(%q)
	if err != nil {
		t.Fatal(err)
	}
	schedule, err := sim.ReadSchedule(strings.NewReader(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	subject, err := teach.Library{}.Subject(schedule.Variant)
	if err != nil {
		t.Fatal(err)
	}
	fallen := ""
	if violation := subject.Open(schedule, nil).Finish().Violation; violation != nil {
		t.Log(violation)
		fallen = violation.Property
	}
	if fallen != schedule.Property {
		t.Errorf("the property that falls is %%q: expected %%q", fallen, schedule.Property)
	}
}
`
