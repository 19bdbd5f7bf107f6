package chapters

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
)

func last(r Reply) Frame { return r.Frames[len(r.Frames)-1] }

// TestEachWrongAnswerHasItsRun holds the end of each run against what the answer's reason claims.
func TestEachWrongAnswerHasItsRun(t *testing.T) {
	const two = "two values"
	want := map[string][]string{
		"one-server": {"A is down, and hears nothing.", "C is down"}, "half": {"D is down", two},
		"first-value": {"A keeps X", "B keeps Y"}, "overwrite": {"X is chosen.", two},
		"no-promise": {two, two}, "any-value": {two, two}, "disk": {two, two}, "paxos": {two, two},
		"duel": {"Bob gives up ballot 2", two}, "log": {"Bob decides X in slot 1."},
		"no-prepare":  {two, "Ann decides Y in slot 2."},
		"multi-paxos": {"A refuses ballot 1, having promised ballot 2.", "A refuses ballot 1"},
		"register":    {"Bob decides Y in slot 2.", "Bob decides Y in slot 2."},
	}
	each(t, func(t *testing.T, c *Chapter) {
		t.Helper()
		wrong := slices.DeleteFunc(slices.Clone(c.Answers), func(a Answer) bool { return a.Right })
		require.Len(t, wrong, len(want[c.Name]))
		for n, a := range wrong {
			g, end := a.trial.play(), want[c.Name][n]
			assert.Equal(t, end == two, g.disagrees(), a.Text)
			if end != two {
				assert.Contains(t, g.frames[len(g.frames)-1].Text, end)
			}
			for _, m := range g.moves {
				assert.False(t, m.text[0] < 'a' && len(m.delivered) == 0, "%s: %s is idle", a.Text, m.text)
			}
		}
	})
}

func TestLengthDoesNotGiveTheAnswerAway(t *testing.T) {
	each(t, func(t *testing.T, c *Chapter) {
		t.Helper()
		longest := slices.MaxFunc(c.Answers, func(a, b Answer) int { return len(a.Text) - len(b.Text) })
		assert.False(t, longest.Right, longest.Text)
	})
}

func TestOneThingHasOneWord(t *testing.T) {
	others := regexp.MustCompile(`(?i)\b(rounds?|instances?|majorit\w+|learned|learns)\b`)
	for _, c := range Record().Chapters[2:] {
		shown := []any{c, ask("play", c.Name, strings.Join(c.solution(), " ")).Frames}
		for _, op := range []string{"defend", "prove"} {
			shown = append(shown, ask(op, c.Name, strings.Join(c.solution(), " ")).Frames)
		}
		text, err := json.Marshal(shown)
		require.NoError(t, err)
		assert.Empty(t, others.FindAllString(strings.ReplaceAll(string(text), "round trip", ""), -1), c.Name)
	}
}

func TestATapOnAProcessOnlyCrashesOrRestartsIt(t *testing.T) {
	each(t, func(t *testing.T, c *Chapter) {
		t.Helper()
		for n := range c.solution() {
			for _, o := range played(t, c, c.solution()[:n]).offers() {
				if o.Node != "" {
					require.Contains(t, []string{"crash-" + o.Node, "restart-" + o.Node}, o.Move)
				}
			}
		}
	})
}

func TestTheCardHasBothReportsAndWhatItAdopts(t *testing.T) {
	require.Equal(t, []scene.Fact{
		{Text: "adopts", Values: []string{"Y"}},
		{Text: "needs 2 votes"},
		{Text: "B had", Values: []string{"Y"}, After: "in 2"},
		{Text: "C had", Values: []string{"X"}, After: "in 1"},
	}, last(ask("play", "any-value", "Ann-B Ann-C")).Scene.Nodes[0].Facts)
	bob := last(ask("play", "log", "Ann-A crash-Ann Bob-A Bob-B")).Scene.Nodes[1]
	require.Contains(t, bob.Facts, scene.Fact{Text: "adopts", Values: []string{"Y"}})
}

func TestTheProofMarksItsOtherRun(t *testing.T) {
	steps := ask("prove", "paxos", "Ann-A Ann-B Ann-A Ann-B crash-B Bob-B restart-B round-Bob all all").Frames
	require.Len(t, steps, induction+1)
	for _, f := range steps {
		own := f.Scene.Quorums[0].Value == "X"
		assert.Equal(t, own, f.Run == "", f.Text)
		assert.Equal(t, own, f.Title == steps[0].Title, f.Text)
	}
}

func TestNoButtonDeliversTheMessagesOfACrashedLeader(t *testing.T) {
	button := func(moves string) bool {
		offers := ask("play", "log", moves).Offers
		return slices.ContainsFunc(offers, func(o Offer) bool { return o.Button != "" })
	}
	require.False(t, button("crash-Ann"))
	require.True(t, button("Ann-A crash-Ann lose-Ann-B lose-Ann-C"))
	require.True(t, ask("play", "log", "crash-Ann all all all all").Solved, "a released link")
}

func TestANewLeaderSendsOnePrepare(t *testing.T) {
	c := noPrepare()
	m := played(t, &c, c.solution()).mended()
	m.settle()
	require.Nil(t, m.checker.Violation())
	require.Equal(t, []string{"X", "Y", "Z"}, m.proposers[bob-1].learned)
	prepares := map[string]bool{}
	for _, f := range m.frames {
		for _, shown := range f.Scene.Messages {
			if shown.From == "Bob" && shown.Kind == "read" {
				prepares[shown.Key] = true
			}
		}
	}
	require.Len(t, prepares, len(m.members))
}
