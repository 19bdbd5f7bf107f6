//go:build long

package judge_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

// reach plays a goal. With early, the lower round decides first.
func reach(t *testing.T, g labs.Goal, early bool) string {
	t.Helper()
	link, err := teach.ParseLink(labs.Target)
	require.NoError(t, err)
	r, err := teach.Library{}.Open(link.Schedule)
	require.NoError(t, err)
	high, low := g.First.Process, g.Second.Process
	third := 1 + 2 + 3 - low - high
	orders := fmt.Sprintf("cut %v | %v; %[1]v proposes %[4]s in round %[5]d; until %[3]v receives READ; "+
		"%[2]v proposes %[6]s in round %[7]d; until %[3]v sends ackREAD to %[2]v; "+
		"%[3]v crashes; %[3]v recovers",
		low, high, third, g.Second.Value, g.Second.Round, g.First.Value, g.First.Round)
	for order := range strings.SplitSeq(orders, ";") {
		require.NoError(t, r.Order(order))
	}
	coming := r.Session().Coming()
	for _, c := range coming {
		if !early && c.Name == sim.Fsync && c.To == low { // Its own copy answers last.
			i := r.Session().Aim(sim.ActMove, c)
			i.Place = len(coming) - 1
			require.NoError(t, r.Do(i))
		}
	}
	require.NoError(t, r.Order("finish"))
	return teach.Fragment(r.Link())
}

func TestOwnGoals(t *testing.T) {
	assert.Equal(t, "p3S8-p1K5", labs.GoalOf("key", "ada").String(), "a course's key outlives a release")
	assert.NotEqual(t, labs.GoalOf("key", "ada"), labs.GoalOf("other", "ada"))
	found := new(teach.Desk).Handle(teach.Request{Op: "hunt", Text: labs.Target}).Link
	require.True(t, judge.Lab6(judge.Options{}, labs.Goal{}, found).Verdict.Passed, "the page's search")
	roles, others := map[[2]process.ID]bool{}, found
	for n := range 30 {
		g := labs.GoalOf("key", fmt.Sprint("learner", n))
		parsed, err := labs.ParseGoal(g.String())
		require.NoError(t, err)
		require.Equal(t, g, parsed)
		roles[[2]process.ID{g.First.Process, g.Second.Process}] = true
		own := reach(t, g, false)
		r := judge.Lab6(judge.Options{}, g, own)
		require.Contains(t, r.Verdict.Text, "has 6 interventions", g)
		assert.Equal(t, 100, points(r, 6))
		for answer, names := range map[string]string{
			found: "In your run, p", others: "In your run, p",
			reach(t, g, true): "The lower ballot decides first",
		} {
			r := judge.Lab6(judge.Options{}, g, answer)
			assert.Contains(t, r.Verdict.Text, names)
			assert.Zero(t, points(r, 6))
		}
		others = own
	}
	assert.Len(t, roles, 6)
	for _, code := range []string{"", "p3K7", "p3K7-p3D4", "p3K7-p1K4", "p3K4-p1D7", "p4K7-p1D4"} {
		_, err := labs.ParseGoal(code)
		assert.Error(t, err, code)
	}
}
