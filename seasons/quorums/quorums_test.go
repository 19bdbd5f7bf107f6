package quorums_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/quorum"
	"paxon/seasons/catalog"
	"paxon/seasons/internal/seasontest"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "quorums=grid2x2", 4) }

func TestFallNeedsWritesThatMeet(t *testing.T) {
	v, err := catalog.ByName("fall+quorums=n-1:2")
	require.NoError(t, err)
	require.NoError(t, v.Check(3))
	var apart *quorum.DisjointError
	require.ErrorAs(t, v.Check(4), &apart)
	require.ErrorContains(t, v.Check(4), "multi instead of fall")
}

func TestAReadQuorumMustBeCorrect(t *testing.T) {
	v, err := catalog.ByName("quorums=4:2")
	require.NoError(t, err)
	require.Equal(t, 4, v.Correct(5))
}
