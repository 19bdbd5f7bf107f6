//go:build long

package regions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench/rtt"
	"paxon/seasons/catalog"
)

func TestAdviceNamesThePrice(t *testing.T) {
	a, err := Advise(t.Context(), nil, rtt.SwiftPaxos(), TwoVotes, "fall+votes", Fast, "paxos", "fall+winter")
	require.NoError(t, err)
	require.Equal(t, Option{
		Variant: TwoVotes, Places: []string{"Paris", "Mumbai", "California", "Cape Town", "Tokyo"},
		Alone: 145.6, Mean: 145.6, P99: 217, Failures: 1, Fsyncs: 2,
		Editable: true, Grade: catalog.Experimental,
	}, a.Best)
	require.Len(t, a.Faster, 3)
	require.InDelta(t, 1.5, *a.Faster[2].PaysUpTo, 0.5)

	var text strings.Builder
	require.NoError(t, a.Text(&text))
	require.Contains(t, text.String(), "146 ms in the mean, 0.57 of the default's 254 ms")
	require.Contains(t, text.String(), "tolerates 1, the default 2")
	require.Contains(t, text.String(), "as the default: --variant fall+spring, with the leader in")
	require.Regexp(t, `fall\+votes +│ Mumbai .*│ no +│ for teaching`, text.String())
	require.Contains(t, text.String(), "paxon members lead 1")
	require.Nil(t, a.Fixed)
}
