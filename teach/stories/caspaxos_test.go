package stories_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/teach"
	"paxon/teach/stories"
)

func storiesOfCASPaxos(t *testing.T) []teach.Story {
	t.Helper()
	return slices.DeleteFunc(all(t), func(s teach.Story) bool { return s.Group != "CASPaxos" })
}

// told is a run of a story.
type told struct {
	variant, setting string
	orders           []string // They steer the run, and expect nothing.
}

func runsOf(s teach.Story) (runs []told) {
	for _, step := range s.Steps {
		for _, order := range step.Orders {
			verb, rest, _ := strings.Cut(order, " ")
			switch verb {
			case "open":
				variant, setting, _ := strings.Cut(rest, " ")
				runs = append(runs, told{variant: variant, setting: setting})
			case "expect", "jump", "name":
			default:
				last := &runs[len(runs)-1]
				last.orders = append(last.orders, order)
			}
		}
	}
	return runs
}

// interventions are the orders that do more than let the run go on.
func (r told) interventions() []string {
	return slices.DeleteFunc(slices.Clone(r.orders), func(order string) bool {
		return order == "finish" || strings.HasPrefix(order, "until ")
	})
}

// fallen carries out the orders on a variant, and counts the properties that have fallen in the end.
func (r told) fallen(t *testing.T, variant string) int {
	t.Helper()
	orders := slices.Concat([]string{"open " + variant + " " + r.setting}, r.orders, []string{"finish"})
	scenes, err := teach.Library{}.Stage(teach.Story{Name: variant, Steps: []teach.Step{{Orders: orders}}})
	require.NoError(t, err)
	return len(scenes[0].Run.Session().Fallen())
}

func TestOnlyTheMistakeMakesAStoryOfCASPaxosFall(t *testing.T) {
	var sound []string
	for _, s := range storiesOfCASPaxos(t) {
		runs := runsOf(s)
		n := slices.IndexFunc(runs, func(r told) bool { return strings.Contains(r.variant, "/") })
		if n < 0 {
			sound = append(sound, s.Name)
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			broken := runs[n]
			mended, _, _ := strings.Cut(broken.variant, "/")
			assert.NotZero(t, broken.fallen(t, broken.variant))
			assert.Zero(t, broken.fallen(t, mended))
			var shown [][]string
			for _, r := range runs {
				if r.variant == mended {
					shown = append(shown, r.interventions())
				}
			}
			assert.Contains(t, shown, broken.interventions(), "the story lacks the sound run")
		})
	}
	require.Equal(t, []string{"cas-no-leader"}, sound, "the stories without a mistake")
}

func TestAStoryHasOnlyTheRulesOfCASPaxosThatItNeeds(t *testing.T) {
	content := &teach.Content{Stories: storiesOfCASPaxos(t)}
	for fragment, expected := range map[string][]string{
		"story=cas-retry":             {"Proposer", "Copy"},
		"story=cas-late-accept":       {"Proposer", "Copy", "Collector"},
		"story=cas-members":           {"Proposer", "Copy", "Members"},
		"run=caspaxos&level=register": {"Proposer", "Copy", "Collector", "Members"},
	} {
		load := teach.Request{Op: "load", Text: fragment + "&words=paper", Content: content}
		var roles []string
		for _, line := range handle(t, &teach.Desk{}, load).View.Algorithm.Lines {
			role, _, _ := strings.Cut(line.Role, ",")
			roles = append(roles, role)
		}
		assert.Equal(t, expected, slices.Compact(roles), fragment)
	}
}

func TestAHandoutHasTheProtocolsOfItsStories(t *testing.T) {
	ruleOfPaxos := "Decide v"
	ruleOfCASPaxos := stories.Printer{}.CASPaxos()[2].Text
	for _, names := range [][]string{
		{"no-failure"}, {"cas-read"}, {"no-failure", "cas-read"}, {"cas-no-leader"},
	} {
		var known []teach.Story
		for _, name := range names {
			known = append(known, story(t, name))
		}
		handout, _ := papers(t, lectureOf(known...), known)
		assert.Equal(t, slices.Contains(names, "no-failure"), strings.Contains(handout, ruleOfPaxos), names)
		hasChanges := strings.HasPrefix(names[len(names)-1], "cas-")
		assert.Equal(t, hasChanges, strings.Contains(handout, ruleOfCASPaxos), names)
	}
}

// stepOf is the view of a step, counted from 1, in the paper's words.
func stepOf(t *testing.T, name string, step int) *teach.View {
	t.Helper()
	content := &teach.Content{Stories: []teach.Story{story(t, name)}}
	fragment := teach.Fragment(content.Stories[0].Link(step)) + "&words=paper"
	return handle(t, &teach.Desk{}, teach.Request{Op: "load", Text: fragment, Content: content}).View
}

func TestAStepOfCASPaxosLightsTheRuleThatItTeaches(t *testing.T) {
	const quorum = "Answer after a quorum"
	for _, c := range []struct {
		story     string
		step      int
		lit, dark string
	}{
		{"cas-one-round-trip", 2, "cache the written state", "After a nack"},
		{"cas-one-round-trip", 8, "After a nack", "cache the written state"},
		{"cas-retry", 5, "If s has the mark", quorum},
		{"cas-retry", 6, "If s has the mark", "cache the written state"},
		{"cas-tombstone", 5, "not only to a quorum", quorum},
		{"cas-tombstone", 6, "Only if no copy", quorum},
	} {
		var lit string
		for _, line := range stepOf(t, c.story, c.step).Algorithm.Lines {
			if line.Running {
				lit += line.Text + "\n"
			}
		}
		assert.Contains(t, lit, c.lit, c)
		assert.NotContains(t, lit, c.dark, c)
	}
}

func TestOnlyABrokenRunOfCASPaxosSaysSo(t *testing.T) {
	broken, sound := stepOf(t, "cas-read", 1), stepOf(t, "cas-read", 5)
	assert.Equal(t, "broken code", broken.Stage.Nodes[0].Note)
	assert.Contains(t, broken.Algorithm.Title, "breaks a rule")
	assert.Empty(t, sound.Stage.Nodes[0].Note)
	assert.Equal(t, "CASPaxos", sound.Algorithm.Title)
	assert.Equal(t, "linearizability", sound.Properties[0].Short)
}

func TestASentenceOfCASPaxosTellsOnlyWhatMatters(t *testing.T) {
	assert.Contains(t, stepOf(t, "cas-retry", 4).Sentence, "answers X Y X")
	assert.Equal(t, "p3 answers X.", stepOf(t, "cas-read", 4).Sentence)
	buried := stepOf(t, "cas-tombstone", 5).Sentence
	assert.Contains(t, buried, "all copies have accepted")
	assert.NotContains(t, buried, "has written")
}

func TestTheCorrectCacheIsTaughtOnSoundCode(t *testing.T) {
	for step := 1; step <= 3; step++ {
		assert.Equal(t, "CASPaxos", stepOf(t, "cas-one-round-trip", step).Algorithm.Title, step)
	}
}

func TestARuleOfCASPaxosHasOneNumberEverywhere(t *testing.T) {
	handout := stories.Printer{Words: "paper"}.CASPaxos()
	for _, name := range []string{"cas-change", "cas-tombstone", "cas-members"} {
		for _, line := range stepOf(t, name, 1).Algorithm.Lines {
			require.Positive(t, line.Number, name)
			assert.Equal(t, handout[line.Number-1].Text, line.Text, name)
		}
	}
}

// newestChosen is the state of the last row that a table calls chosen. It is empty if there is none.
func newestChosen(g *scene.Grid) string {
	if g == nil {
		return ""
	}
	for _, row := range slices.Backward(g.Rows) {
		n := slices.IndexFunc(row.Cells, func(c scene.Cell) bool { return c.State == "accepted" })
		if row.Note != nil {
			return strings.Join(row.Cells[n].Values, " ")
		}
	}
	return ""
}

func TestNoBandCallsAReplacedStateChosen(t *testing.T) {
	bands := 0
	for _, s := range storiesOfCASPaxos(t) {
		stills, err := stories.Printer{}.Stills(s)
		require.NoError(t, err)
		for n, still := range stills {
			newest := newestChosen(still.Grid)
			for _, q := range still.Scene.Quorums {
				if newest != "" && strings.HasPrefix(q.Text, "chose ") {
					bands++
					assert.Contains(t, q.Text, "chose "+newest+" in ", "%s, step %d", s.Name, n+1)
				}
			}
		}
	}
	assert.Greater(t, bands, 40)
}

func TestAStateIsChosenAlthoughItsProposerHasCrashed(t *testing.T) {
	for open, chosen := range map[string]string{
		"caspaxos register":     "X",
		"caspaxos=3 register 5": "", // The number of votes cannot tell while members may change.
	} {
		orders := []string{"open " + open, "p1 appends X", "until sends WRITE", "p1 crashes", "finish"}
		stills, err := stories.Printer{}.Stills(teach.Story{Steps: []teach.Step{{Orders: orders}}})
		require.NoError(t, err)
		assert.Equal(t, chosen, newestChosen(stills[0].Grid), open)
	}
}

func TestAPageShowsTheStateThatItCarries(t *testing.T) {
	stills, err := stories.Printer{}.Stills(story(t, "cas-members"))
	require.NoError(t, err)
	carried := map[string][]string{}
	for _, f := range stills[2].Flights {
		if f.Text == "PAGE" {
			carried[f.From] = f.Values
		}
	}
	assert.Equal(t, map[string][]string{"p1": {"X"}, "p2": {"X"}, "p3": nil, "p4": nil}, carried)
}

// A tap on "collide" explains the collision of a fast round.
func TestNoStoryOfCASPaxosSpeaksOfACollision(t *testing.T) {
	for _, s := range storiesOfCASPaxos(t) {
		assert.NotRegexp(t, "colli(de|sion)", fmt.Sprint(s), s.Name)
	}
}

func TestTheStoriesNameTheSectionsOfThePaper(t *testing.T) {
	assert.Contains(t, story(t, "cas-no-leader").Title, "§3.3", "Fault-tolerance")
}
