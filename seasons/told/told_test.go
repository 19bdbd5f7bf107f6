package told_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "told", 3) }

func TestTD1(t *testing.T) {
	k := register.Round{Number: 9, Process: 3, Incarnation: 1}
	for _, request := range []register.Message{
		register.Read{Instance: 1, Round: k}, register.Write{Instance: 1, Round: k, Value: []byte("other")},
	} {
		for _, checkpoint := range []uint64{1, 100} { // The copy is erased, or not yet.
			o := seasons.DefaultOptions()
			o.Limits.CheckpointBatches = checkpoint
			c := traffictest.Start(t, "told", 3, o)
			c.Cut(1, 3, true)
			c.Broadcast(1)
			c.Broadcast(1)
			require.EqualValues(t, 1, c.Process(3).TOB().Next())
			clear(c.Puts)
			c.Call(2, func() { c.Process(2).Receive(3, retransmit.Packet{From: 1, Body: request}) })
			c.Pass(2 * traffictest.Step)
			require.EqualValues(t, 3, c.Process(3).TOB().Next())
			require.Zero(t, c.Puts[2])
		}
	}
}

func TestRandomRunsTell(t *testing.T) {
	for name, n := range map[string]int{"fall+told": 3, "multi+told": 4, "told+votes": 5} {
		traffictest.Runs(t, name, n, func() func(sim.TraceEvent) bool {
			pulled := map[process.ID]bool{}
			return func(e sim.TraceEvent) bool {
				pulled[e.From] = pulled[e.From] || strings.HasPrefix(e.Text, "PULL")
				return e.Event == "send" && strings.HasPrefix(e.Text, "UPDATE") && !pulled[e.To]
			}
		})
	}
}

// Without heartbeats no process pulls. So each UPDATE of this search is the reply to a request.
func TestTheSearchTells(t *testing.T) {
	for name, want := range map[string]bool{"paxos": false, "told": true} {
		model := explore.Broadcast(seasontest.Variant(t, name), explore.BroadcastBounds{
			Processes: 2, Broadcasts: []int{1, 1}, Elections: []int{1, 1}, Rounds: 1, Instances: 1,
		})
		lost, tells := model.Lost, false
		model.Lost = func(m process.Message) bool {
			_, update := m.(tob.Update)
			tells = tells || update
			return lost(m)
		}
		_, err := explore.Run(t.Context(), explore.Config{
			Model: model, Reductions: explore.AllReductions(), Workers: 1,
		})
		require.NoError(t, err)
		require.Equal(t, want, tells, name)
	}
}

func TestAStablePeriodCostsNoMore(t *testing.T) {
	count := func(name string) costs.Costs {
		c, err := costs.Count(costs.Config{Variant: seasontest.Variant(t, name), Processes: 5, Window: 1})
		require.NoError(t, err)
		return c
	}
	require.Equal(t, count("fall"), count("fall+told"))
}
