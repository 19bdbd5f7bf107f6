package twovotes_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/internal/seasontest"
	"paxon/sim/costs"
	"paxon/tob"
)

const ofThree, ofMore = "fall+spring+two-votes", "multi+quorums=n-1:2+two-votes"

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, ofThree, 3) }

func TestCosts(t *testing.T) {
	for n, name := range map[int]string{3: ofThree, 4: ofMore, 5: ofMore} {
		c, err := costs.Count(costs.Config{Variant: seasontest.Variant(t, name), Processes: n, Window: 1})
		require.NoError(t, err)
		require.Equal(t, costs.Path{Steps: 2, Forced: 2}, c.Decision)
		require.Equal(t, costs.Path{Steps: 2, Forced: 2}, c.Delivery)
		require.Equal(t, []float64{float64(3*(n-1) + 1), float64(n)}, []float64{c.Messages, c.Forced})
	}
}

func TestAFollowerOutsideAPairWaitsForTheDecision(t *testing.T) {
	v := seasontest.Variant(t, "multi+quorums=4of2.2.1.1+two-votes")
	require.NoError(t, v.Check(4))
	c, err := costs.Count(costs.Config{Variant: v, Processes: 4, Window: 1})
	require.NoError(t, err)
	require.Equal(t, costs.Path{Steps: 4, Forced: 1}, c.Delivery)
}

func TestACompositionWithoutAPairIsRefused(t *testing.T) {
	require.ErrorContains(t, seasontest.Variant(t, ofThree).Check(5), ofMore)
	require.Error(t, seasontest.Variant(t, "roles+two-votes").Check(7))
}

func TestAnEditCountsTheAuxiliaries(t *testing.T) {
	type ids = []process.ID
	v := seasontest.Variant(t, "cheap+"+ofThree)
	replaced := tob.Configuration{Members: ids{1, 3}, Target: ids{1, 5}, Auxiliaries: ids{2}}
	require.NoError(t, v.Fits(replaced))
	grown := tob.Configuration{Members: ids{1, 3}, Target: ids{1, 3, 5}, Auxiliaries: ids{2, 4}}
	require.ErrorContains(t, v.Fits(grown), "two-votes with 5 processes")
}
