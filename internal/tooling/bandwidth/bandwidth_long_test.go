//go:build long

package bandwidth_test

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/wait"
)

// B1, B2. Process 9 has a downlink of a tenth.
func TestConnectionsShareTheirLinks(t *testing.T) {
	type flow struct {
		from, to int
		share    float64
	}
	var all []flow
	for i := range 25 {
		if i/5 != i%5 {
			all = append(all, flow{i / 5, i % 5, 0.25})
		}
	}
	for name, flows := range map[string][]flow{
		"alone":           {{0, 1, 1}, {1, 0, 1}},
		"an uplink":       {{0, 1, 0.5}, {0, 2, 0.5}},
		"a downlink":      {{1, 0, 0.5}, {2, 0, 0.5}},
		"a thin receiver": {{0, 1, 0.9}, {0, 9, 0.1}},
		"all to all":      all,
	} {
		for _, rate := range []bandwidth.Rate{20 * bandwidth.Mbit, bandwidth.Gbit} {
			synctest.Test(t, func(t *testing.T) {
				n := bandwidth.New(queue)
				defer n.Close()
				for p := range 5 {
					n.Limit(p, rate, rate)
				}
				n.Limit(9, rate, rate/10)
				var sinks []*sink
				for i, f := range flows {
					sinks = append(sinks, flood(n, f.from, f.to, 1000<<(i%8)))
				}
				const bytes = 20e6
				require.NoError(t, wait.For(t.Context(), rate.Time(bytes)))
				synctest.Wait()
				var sent int64
				for i, f := range flows {
					require.InEpsilon(t, f.share*bytes, sinks[i].Load(), 0.01, "%s, %v: %v", name, rate, f)
					if f.from == 0 {
						sent += sinks[i].Load()
					}
				}
				up, _ := n.Carried(0)
				require.InDelta(t, sent, up, bytes/1000)
			})
		}
	}
}
