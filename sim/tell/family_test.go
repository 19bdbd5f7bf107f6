package tell_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/sim"
	"paxon/sim/tell"
)

// The flows of docs/flows/README.md cover the usual texts. These are the rare ones.
func TestFamilyLabels(t *testing.T) {
	for text, label := range map[string]string{
		"nackREADALL(L1,1.p2.1<2.p3.1)":                            "nackREADALL 1.p2.1 < 2.p3.1",
		"promise(L3,1.p2.1)":                                       "promised 1.p2.1 from L3",
		"ANY(#2,closed)":                                           "ANY closed",
		`PROMISE(E1,sealed,["9.p1.1" "b"])`:                        "PROMISE sealed: 9.p1.1, b",
		`promised E1,1.p3.1+2, ACCEPTED(E1,1.p3.1+2,4+["read A"])`: "round 1.p3.1 #2: read A",
		"VOTE(yes)": "VOTE(yes)",
	} {
		assert.Equal(t, label, tell.Label(text))
	}
}

func TestFactOfAnUnknownSeasonIsTold(t *testing.T) {
	e := sim.TraceEvent{Event: "fact", Process: 2, Text: "lease(7)"}
	assert.False(t, tell.Redundant(e))
	assert.Equal(t, "p2 reports lease(7)", tell.Sentence(e))
}

func TestWhyKnowsTheFamily(t *testing.T) {
	for name, says := range map[string]string{
		"multi-unbound": "found no value by its READALL", "hashes-are-learned": "held only the hash",
	} {
		flaw, err := flawed.ByName(name)
		require.NoError(t, err)
		search(t, flaw.Config(), func(trace []sim.TraceEvent) bool {
			return strings.Contains(tell.Why(trace).Text, says)
		})
	}
}
