package changes_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/internal/killboard/brokencaspaxos"
	"paxon/sim"
)

// wander plays as a student without a plan might, and then heals all faults. The page refuses some of the
// orders, such as a call at a process that is down.
func wander(t *testing.T, name string, processes int, seed uint64) play {
	t.Helper()
	p, random := open(t, name, processes), rand.New(rand.NewPCG(seed, 1))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	anyone := func() string { return fmt.Sprint("p", 1+random.IntN(processes)) }
	for n := range 50 {
		var order string
		coming := p.Session().Coming()
		dice := random.IntN(20)
		switch {
		case dice < 5:
			order = fmt.Sprintf("%s %s V%d", anyone(), pick("appends", "appends", "sets", "initialises"), n)
		case dice < 12:
			verb := pick("reads", "reads", "deletes", "deletes", "collects", "collects", "grows")
			order = anyone() + " " + verb
		case dice < 14:
			order = pick("mend", "mend", "cut "+anyone()+" | "+anyone())
		case dice < 16:
			order = anyone() + " " + pick("crashes", "recovers", "recovers", "recovers")
		case len(coming) > 0:
			verb := pick("lose", "hold", "double", "now")
			order = fmt.Sprintf("%s #%d", verb, coming[random.IntN(len(coming))].ID)
		}
		_ = p.Order(order)
		for range random.IntN(30) {
			p.Step()
		}
	}
	if p.Session().Ended() == nil {
		p.do("heal")
	}
	for n := 0; n < 3000 && !p.Session().Settled() && p.Step(); n++ {
	}
	return p
}

func soundRunsRaiseNoAlarm(t *testing.T, seeds uint64) {
	t.Helper()
	for seed := range seeds {
		for name, processes := range map[string]int{"caspaxos": 3, "caspaxos=2": 4} {
			p := wander(t, name, processes, seed)
			require.Empty(t, p.verdicts(), "%s, seed %d", name, seed)
			require.True(t, p.Session().Settled(), "%s, seed %d", name, seed)
		}
	}
}

func TestSoundRunsRaiseNoAlarm(t *testing.T) { soundRunsRaiseNoAlarm(t, 10) }

// verdictsAreReadable returns the properties that fell. A verdict has only plain words and values, and each
// answer in it is one that the trace has told.
func verdictsAreReadable(t *testing.T, flaw string, seeds uint64) (fell []string) {
	t.Helper()
	plain := regexp.MustCompile(`^p\d (answered|deleted|found|accepted|was asked) [\w ,.]+\w$`)
	answer := regexp.MustCompile(`(p\d) (?:found [^,.]+, and )?answered ([\w ]+)(?:\.|$)`)
	for seed := range seeds {
		p := wander(t, "caspaxos/"+flaw, 3, seed)
		for _, fallen := range p.Session().Fallen() {
			if fallen.Property == sim.NoPanic && flaw == "panics" {
				continue
			}
			fell = append(fell, fallen.Property)
			require.Regexp(t, plain, fallen.Detail, "seed %d", seed)
			var told []string
			for event := range fallen.Event {
				told = append(told, p.Clauses(event+1)...)
			}
			for _, m := range answer.FindAllStringSubmatch(fallen.Detail, -1) {
				clause := m[1] + " answers " + strings.ReplaceAll(m[2], " ", ", ")
				require.True(t, slices.Contains(told, clause), "seed %d: %s", seed, fallen.Detail)
			}
		}
	}
	return fell
}

func TestTheMistakesOfTheTwoPhasesFallInRandomRuns(t *testing.T) {
	flaws := []string{"one-promise", "cached-over-conflict", "minority-accepts", "retries-blindly"}
	for _, flaw := range flaws {
		t.Run(flaw, func(t *testing.T) { require.NotEmpty(t, verdictsAreReadable(t, flaw, 8)) })
	}
}

func allVerdictsAreReadable(t *testing.T, seeds uint64) {
	t.Helper()
	for _, part := range brokencaspaxos.Parts() {
		if !slices.Contains(part.Properties, caspaxostest.Deterministic) {
			t.Run(part.Name, func(t *testing.T) { verdictsAreReadable(t, part.Name, seeds) })
		}
	}
}

func TestEachPartOfTheGalleryRuns(t *testing.T) { allVerdictsAreReadable(t, 1) }
