//go:build long

package stories_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/stories"
)

// TestNoTaskTakesALongerValue plays each story and its solution with "X Q" in place of each value X. No goal
// that asks for one of those values may then be reached.
func TestNoTaskTakesALongerValue(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	given := regexp.MustCompile(`^(.* (?:proposes|broadcasts|appends|initialises|sets)) ([A-Z]|m'?)( .*)?$`)
	tried := 0
	for _, s := range all {
		var values []string
		lengthen := func(orders []string) (longer []string) {
			for _, order := range orders {
				if m := given.FindStringSubmatch(order); m != nil && !strings.HasPrefix(order, "until") {
					order, values = m[1]+` "`+m[2]+` Q"`+m[3], append(values, m[2])
				}
				if !strings.HasPrefix(order, "expect") {
					longer = append(longer, order)
				}
			}
			return longer
		}
		s.Steps = slices.Clone(s.Steps)
		for n := range s.Steps {
			s.Steps[n].Orders, s.Steps[n].Marks = lengthen(s.Steps[n].Orders), nil
		}
		s.Task.Solution = lengthen(s.Task.Solution)
		d, content := &teach.Desk{}, &teach.Content{Stories: []teach.Story{s}}
		d.Handle(teach.Request{Op: "load", Text: "story=" + s.Name + "&step=99", Content: content})
		reply := d.Handle(teach.Request{Op: "solve"})
		if reply.Notice != "" { // An order of the story names the short value.
			t.Log(s.Name, reply.Notice)
			continue
		}
		for n, goal := range s.Task.Goals {
			isNamed := func(v string) bool { return slices.Contains(strings.Fields(goal), v) }
			if !strings.HasPrefix(goal, "never") && slices.ContainsFunc(values, isNamed) {
				assert.Equal(t, "open", reply.View.Story.Goals[n].State, "%s: %s", s.Name, goal)
				tried++
			}
		}
	}
	t.Log(tried, "goals")
	require.Greater(t, tried, 50)
}
