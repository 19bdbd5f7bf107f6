//go:build long

package explore_test

import (
	"bytes"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/sim"
	"paxon/tob"
)

func TestPinnedBroadcast(t *testing.T) { pinnedBroadcast(t, fewStates+1, math.MaxUint64) }

// Messages that are broadcast together can be delivered apart if a client also hands them over one by one.
// In some states the first is delivered alone, and the rest of the run later.
func TestRunsAreTakenApart(t *testing.T) {
	b := two()
	b.Broadcasts, b.Together, b.Handed, b.Instances = []int{2}, 2, 2, 2
	rest := tob.AppendFrame(nil, tob.Broadcast{
		Client: tob.Client{Process: 1, Incarnation: 1, Born: 1}, Sequence: 2, Payload: []byte("m1.2"),
	})
	model := explore.Broadcast(variant(t, "crash-stop"), b)
	model.Sometimes = []explore.Mark{
		{Name: "the rest of a run is delivered", Seen: func(o sim.Observation, _ bool) bool {
			return o.Kind == sim.Deliver && o.Instance == 2 && bytes.Equal(o.Value, rest)
		}},
		{Name: "its process is told so", Seen: func(o sim.Observation, _ bool) bool {
			return o.Kind == sim.BroadcastEnds && o.Process == 1 && o.Payload == "m1.2" &&
				o.Outcome == tob.Outcome{Status: tob.Delivered, Position: tob.Position{Instance: 2}}
		}},
	}
	r := search(t, explore.Config{
		Model: model, Reductions: explore.AllReductions(), States: 500_000,
	})
	require.Nil(t, r.Violation)
	require.Empty(t, r.Never)
}
