package regions

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench/rtt"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

func TestStatistics(t *testing.T) {
	l := make(Latencies, 2)
	for i := range 200 {
		l[i%2] = append(l[i%2], time.Duration(200-i)*time.Millisecond)
	}
	require.Equal(t, []float64{100.5, 198, 100, 197},
		[]float64{l.Mean(), l.P99(), l.At(1).Mean(), l.At(1).P99()})
}

func TestAnotherVariantDeviatesFromAModel(t *testing.T) {
	places := rtt.CASPaxos()
	_, share, err := Models(3)[0].Deviation(Cluster{Variant: seasons.Paxos(), Layout: layouts(places)[0]})
	require.NoError(t, err)
	require.InDelta(t, 1, share, 1e-9, "phase 1 doubles the latency at the leader")
}

// elected is an election with a fixed result.
type elected process.ID

func (e elected) Leader() (process.ID, bool) { return process.ID(e), e != 0 }

func electing(p elected) []seasons.Variant {
	v := seasons.Paxos()
	v.Leader = func(seasons.Host, omega.Part) leader.Leader { return p }
	return []seasons.Variant{v}
}

func TestRG3Completeness(t *testing.T) {
	_, _, err := Survey(t.Context(), rtt.CASPaxos(), electing(0))
	require.ErrorContains(t, err, "paxos: with p1 in West US 2, none of 1 messages in flight was answered")

	results, left, err := Survey(t.Context(), rtt.CASPaxos(), electing(2))
	require.NoError(t, err)
	require.Empty(t, results)
	require.Equal(t, []string{"paxos: p2 leads: expected a variant that elects p1"}, left)
}

func TestAdviceEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := Advise(ctx, nil, rtt.CASPaxos())
	require.ErrorIs(t, err, context.Canceled)
}

func TestAdvicePrefersMembersThatCanChange(t *testing.T) {
	places, err := rtt.Read(strings.NewReader("A,B,25\nA,C,203\nB,C,178\n"))
	require.NoError(t, err)
	a, err := Advise(t.Context(), nil, places, "fall+votes", "fall+spring+two-votes")
	require.NoError(t, err)
	require.Equal(t, "fall+votes", a.Faster[0].Variant, "it has one fsync less")
	require.Equal(t, "fall+spring+two-votes", a.Best.Variant)
	require.Equal(t, a.Best, a.Tolerant)
	require.Nil(t, a.Fixed)

	// Without such a rival, the faster variant is named with its price.
	a, err = Advise(t.Context(), nil, places, "fall+votes")
	require.NoError(t, err)
	require.Equal(t, a.Default, a.Best)
	var text strings.Builder
	require.NoError(t, a.Text(&text))
	require.Regexp(t, `(?s)^Best: --variant fall\+spring,.*members +can change.*grade +production.*`+
		`with fixed members: --variant fall\+votes,.*members +cannot change.*grade +for teaching`,
		text.String())
}

func TestTheDefaultStaysWithoutAGain(t *testing.T) {
	places, err := rtt.Read(strings.NewReader("a,b,1\na,c,200\nb,c,200\n"))
	require.NoError(t, err)
	a, err := Advise(t.Context(), nil, places, TwoVotes, Fast)
	require.NoError(t, err)
	require.Equal(t, a.Default, a.Best)
	require.Empty(t, a.Faster)
}
