package thrifty_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/sim"
	"paxon/sim/costs"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "fall+thrifty", 3) }

func TestRandomRunsWiden(t *testing.T) {
	for name, n := range map[string]int{
		"fall+spring+thrifty+told": 5, "multi+quorums=n-1:2+thrifty+two-votes": 4, "first-round+thrifty": 3,
	} {
		traffictest.Runs(t, name, n, func() func(sim.TraceEvent) bool {
			asked := map[string]map[process.ID]bool{}
			return func(e sim.TraceEvent) bool {
				if e.Event != "send" || !strings.HasPrefix(e.Text, "WRITE") || asked[e.Text][e.To] {
					return false
				}
				if asked[e.Text] == nil {
					asked[e.Text] = map[process.ID]bool{}
				}
				asked[e.Text][e.To] = true
				return len(asked[e.Text]) == n
			}
		})
	}
}

func TestCosts(t *testing.T) {
	for _, c := range []struct {
		name string
		n, q int
	}{{"fall", 3, 2}, {"fall", 4, 3}, {"fall", 5, 3}, {"multi+quorums=n-1:2", 5, 2}} {
		for forwards, leader := range []bool{true, false} {
			got, err := costs.Count(costs.Config{
				Variant: seasontest.Variant(t, c.name+"+thrifty"), Processes: c.n, Window: 1, Leader: leader,
			})
			require.NoError(t, err)
			require.Equal(t, costs.Costs{
				Decision:  costs.Path{Steps: 2, Forced: 1},
				Delivery:  costs.Path{Steps: 2 + 2*forwards, Forced: 1},
				Elsewhere: costs.Path{Steps: 3 + forwards, Forced: 1},
				Messages:  float64(2*(c.q-1) + c.n - 1 + forwards), Forced: float64(c.q),
			}, got, c)
		}
	}
}
