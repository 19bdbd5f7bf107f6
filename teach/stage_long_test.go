//go:build long

package teach_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/teach"
	"paxon/teach/stories"
)

// TestEveryStepPlays plays each step wave by wave, up to the view that a link to the step gives.
func TestEveryStepPlays(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	d := load(t, "", teach.Content{Stories: all})
	for _, story := range all {
		d.do("visit", "story="+story.Name)
		for n := range story.Steps {
			end, where := d.View, fmt.Sprint(story.Name, ", step ", n+1)
			for d.do("replay", ""); d.Left > 0; {
				left := d.Left
				d.do("wave", "")
				require.Less(t, d.Left, left, where)
			}
			require.Equal(t, end.Stage, d.Stage, where)
			d.ask(teach.Request{Op: "turn", Number: 1})
		}
	}
}

// TestEveryCompositionHasAStage gives each composition a value, and follows it with waves.
func TestEveryCompositionHasAStage(t *testing.T) {
	for _, name := range variantsOf(teach.Library{}) {
		d := open(t, atItsLevel(name))
		d.try(teach.Request{Op: "order", Text: "p1 " + d.Calls[0].Name + "s X"})
		lit, shown := false, false
		for n := 0; n < 25 && (!lit || !shown); n++ {
			d.try(teach.Request{Op: "wave"})
			lit = lit || len(d.running()) > 0
			shown = shown || len(d.Grids) > 0
			require.Len(t, d.Stage.Nodes, len(d.Cards), name)
		}
		assert.True(t, lit, "%s has a running line", name)
		assert.True(t, shown, "%s has a table: %s", name, d.Sentence)
	}
}

func TestAResponseEndsWhatAClientWants(t *testing.T) {
	for _, variant := range []string{"fast+roles=c.p.a.a.a.a.l.l", "roles=c.p.a.a.a.a.l.l"} {
		d := open(t, variant+" all", "all elect p2", "...")
		for _, value := range []string{"X", "Y", "X"} {
			d.orders("p1 broadcasts " + value)
			require.Equal(t, scene.Fact{Text: "wants", Values: []string{value}}, d.Stage.Nodes[0].Facts[0])
			d.orders("...")
			require.Equal(t, scene.Fact{Text: "done", Values: []string{value}, Final: true},
				d.Stage.Nodes[0].Facts[0], variant)
		}
	}
}
