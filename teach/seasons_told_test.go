package teach_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/stories"
)

// atStep opens a step of a built-in story, from 1.
func atStep(t *testing.T, name string, step int) *desk {
	t.Helper()
	all, err := stories.All()
	require.NoError(t, err)
	return load(t, fmt.Sprintf("story=%s&step=%d", name, step), teach.Content{Stories: all})
}

func (d *desk) markedRules() string {
	var rules []string
	for _, line := range d.Algorithm.Lines {
		if line.Marked {
			rules = append(rules, line.Text)
		}
	}
	return strings.Join(rules, "\n")
}

func TestTheStoryOfASeasonMarksItsChangeAndNamesItsPart(t *testing.T) {
	for _, c := range []struct {
		story      string
		step       int
		part, rule string
	}{
		{"winter", 2, "register", "no disk"},
		{"spring", 3, "election", "majority"},
		{"summer", 2, "register", "block"},
		{"figure-19", 1, "consensus", "permission"},
	} {
		d := atStep(t, c.story, c.step)
		assert.Contains(t, d.Story.Text, c.part)
		assert.Contains(t, d.markedRules(), c.rule)
		assert.Equal(t, c.story == "winter", strings.Contains(d.markedRules(), "no disk"), c.story)
	}
	assert.NotContains(t, atStep(t, "steady-leader", 1).markedRules(), "no disk")
	assert.Contains(t, open(t, "fall+winter all").markedRules(), "no disk", "in free play")
}

func TestThePanelTellsSpringFromPaxos(t *testing.T) {
	row := func(d *desk, p int) (texts []string) {
		for _, cell := range d.Grids[0].Rows[p-1].Cells {
			texts = append(texts, cell.Text)
		}
		return texts
	}
	paxos, spring := atStep(t, "spring", 2), atStep(t, "spring", 5)
	assert.Equal(t, []string{"1", "p2 p3", "p2", "p2"}, row(paxos, 1))
	assert.Equal(t, []string{"0", "p1", "p3", "p3"}, row(paxos, 3))
	assert.Equal(t, []string{"0", "p1", "p3", "nobody"}, row(spring, 3))
	assert.Contains(t, fmt.Sprint(spring.Stage.Nodes[2].Facts), "Ω trusts p3")
	spring.orders("p2 crashes")
	assert.Equal(t, []string{"0", "down", "", ""}, row(spring, 2))
}

func TestSummerShowsWhatItsSentencesSay(t *testing.T) {
	for step, verb := range map[int]string{3: "read", 4: "write"} {
		d := atStep(t, "summer", step)
		assert.Contains(t, d.Story.Text, "now "+verb+"s")
		require.NotEmpty(t, d.Stage.Messages)
		assert.Contains(t, d.Stage.Messages[len(d.Stage.Messages)-1].Text, verb)
		assert.NotContains(t, fmt.Sprint(d.Stage.Nodes), "promised")
	}
}

func TestTheRecordHasACrashBeforeLaterEvents(t *testing.T) {
	column := func(d *desk, kind string) int {
		n := slices.IndexFunc(d.Record.Marks, func(m teach.Mark) bool { return m.Kind == kind })
		require.GreaterOrEqual(t, n, 0, kind)
		return d.Record.Marks[n].X
	}
	for story, later := range map[string]string{"spring": "time-out", "summer": "call"} {
		d := atStep(t, story, 2)
		assert.Less(t, column(d, "crash"), column(d, later), story)
	}
	d := atStep(t, "trap-2", 2)
	assert.Less(t, column(d, "crash"), d.Record.Hops[0].Begin)
}

// The broken copy answers by a timer of a microsecond. That must not look like a delay.
func TestAHastyAnswerLeavesWhereItsRequestArrives(t *testing.T) {
	var arrivals, answers []int
	for _, hop := range atStep(t, "ack-before-force", 3).Record.Hops {
		switch {
		case hop.From == 1 && hop.To == 2:
			arrivals = append(arrivals, hop.End)
		case hop.From == 2 && hop.To == 1:
			answers = append(answers, hop.Begin)
		}
	}
	require.Len(t, arrivals, 2)
	assert.Equal(t, arrivals, answers)
}

func TestARegisterHasOnlyTheRulesOfACopy(t *testing.T) {
	rules := atStep(t, "figure-1", 7).Algorithm.Lines
	require.NotEmpty(t, rules)
	for _, line := range rules {
		assert.Contains(t, []string{"Copy", "Acceptor"}, line.Role, line.Text)
	}
}

// The plan 45 shows these stories, which run without disks, around a slide with the rules of Paxos.
func TestAStoryWithoutDisksHasTheRulesOfTheSlide(t *testing.T) {
	slide := open(t, "paxos consensus").Algorithm.Lines
	panel := atStep(t, "no-failure", 1).Algorithm.Lines
	require.Len(t, panel, len(slide))
	for n, line := range slide {
		assert.True(t, strings.HasPrefix(panel[n].Text, line.Text), "rule %d: %s", n+1, panel[n].Text)
	}
	assert.Contains(t, panel[len(panel)-1].Text, "a crashed copy stays silent")
}

// A story has no menu of variants, and need not have that of the links.
func TestARefusedCrashAdvisesOnlyWhatAStoryOffers(t *testing.T) {
	d := atStep(t, "no-failure", 1)
	d.orders("p3 crashes")
	refusal := func(order string) string { return d.try(teach.Request{Op: "order", Text: order}).Notice }
	assert.Regexp(t, "no more processes crash: lose the messages of p2 instead$", refusal("p2 crashes"))
	assert.Regexp(t, "never runs again: go back to before the crash of p3$", refusal("p3 recovers"))
}
