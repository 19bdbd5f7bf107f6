//go:build long

package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
)

// Processes that keep their memory, and count messages over many steps, do nothing that the search has not
// seen.
func TestLiarsSearchCoversFreeRuns(t *testing.T) {
	const seeds = 200
	for _, c := range []explore.Config{lying(t, "byzantine", 1, 1, 2), lying(t, "byzantine+fall", 2, 1, 2)} {
		uncovered, decided := explore.Beyond(c, c, seeds)
		require.Empty(t, uncovered)
		require.Greater(t, decided, seeds/20)
	}
	uncovered, _ := explore.Beyond(
		lying(t, "broken/client-unsigned", 1, 1),
		lying(t, "byzantine", 1, 1),
		seeds,
	)
	require.NotEmpty(t, uncovered, "the runs of a broken variant")
}

// A process behaves the same, whoever has signed the proofs in its records.
func TestLiarsTwinsBehaveAlike(t *testing.T) {
	c := lying(t, "byzantine+fall", 1, 1, 2, 5)
	c.Twins, c.States = true, 2000
	_, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
}

func TestLiarsSymmetryVisitsEachOrbitOnce(t *testing.T) {
	for _, c := range []explore.Config{
		lying(t, "byzantine+fall", 1, 1, 5), lying(t, "byzantine", 1, 1),
	} {
		states, orbits := explore.LyingOrbits(c)
		r, err := explore.Run(t.Context(), c)
		require.NoError(t, err)
		require.EqualValues(t, orbits, r.States)
		require.Greater(t, states, orbits)
	}
}
