package draw_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/draw"
	"paxon/register"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// No message of these variants has an instance as its first field.
func TestAnInstanceHasItsMessagesAndItsBroadcast(t *testing.T) {
	for variant, c := range map[string]struct{ drawn, absent []string }{
		"raft": {
			[]string{`: APPEND\(t1,prev=L1/t1,\[t1:`, `: ackAPPEND\(t1,L2\)`, `: APPEND\(.*commit=L2\)`},
			[]string{`prev=L0/`, `ackAPPEND\(t1,L3\)`, `commit=L3`},
		},
		"generalized": {[]string{`: ACCEPTED\(.*"m2`}, []string{`\+\["m3`}},
	} {
		v, err := catalog.ByName(variant)
		require.NoError(t, err)
		run := sim.DefaultConfig(v, v.Usual(3))
		run.Faults, run.Broadcasts, run.Together = sim.Faults{}, 4, 0
		pages, err := draw.Pages(simulated(t, run, 42), draw.Options{Instances: []register.Instance{2}})
		require.NoError(t, err)
		var texts []string
		for _, page := range pages {
			texts = append(texts, string(page))
		}
		found := strings.Join(slices.Sorted(maps.Keys(titles(t, texts))), "\n")
		for _, pattern := range append(c.drawn, `deliver L2 \["m2`, `: broadcast "m2`) {
			require.Regexp(t, pattern, found, variant)
		}
		for _, pattern := range append(c.absent, `: broadcast "m[13]`) {
			require.NotRegexp(t, pattern, found, variant)
		}
	}
}
