package hash_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/sim/costs"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "fall+hash", 4) }

// Two of four meet every majority. So either of the other two completes the quorum by its hash.
func TestHS1AHashCompletesAQuorum(t *testing.T) {
	c := traffictest.Start(t, "hash", 4, seasons.DefaultOptions())
	c.Crash(3)
	require.Equal(t, 4*traffictest.Step, c.Broadcast(1))
}

func TestStepsMessagesAndFsyncsStay(t *testing.T) {
	for n := 3; n <= 5; n++ {
		count := func(name string) costs.Costs {
			v := seasontest.Variant(t, name)
			c, err := costs.Count(costs.Config{Variant: v, Processes: n, Window: 1})
			require.NoError(t, err)
			return c
		}
		require.Equal(t, count("fall"), count("fall+hash"))
	}
}

// The bytes on all links for 1,000 bytes that the leader broadcasts, as docs/family.md has them.
func TestBytes(t *testing.T) {
	for cast, want := range map[string][3]int{
		"pal.pal.pal":     {2116, 2156, 2084},
		"pal.pal.a":       {2101, 1130, 1058},
		"pal.pal.a.a":     {3144, 1202, 2101},
		"pal.pal.pal.a.a": {4202, 2260, 2116},
	} {
		var got [3]int
		for i, name := range []string{"fall", "fall+hash", "fall+thrifty"} {
			o := seasons.DefaultOptions()
			o.Limits.Window = 1
			c := traffictest.Start(t, name+"+roles="+cast, strings.Count(cast, ".")+1, o)
			c.Broadcast(1)
			c.Bytes = 0
			c.Broadcast(1)
			got[i] = c.Bytes
		}
		assert.Equal(t, want, got, cast)
	}
}
