//go:build long

package explore_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/quorum"
	"paxon/seasons/generalized"
	"paxon/seasons/quorums"
)

// Two of three acceptors are a fast quorum, so a command may be chosen despite a collision. Each wrong choice
// of trap Q23 (docs/traps.md) revokes it. The table of package setting has this search of the sound rule.
func TestWrongChoicesAfterACollision(t *testing.T) {
	system, err := quorum.Parse("3:1:2")
	require.NoError(t, err)
	for _, name := range []string{"generalized-longest", "generalized-common", "generalized-merged"} {
		broken, err := flawed.ByName(name)
		require.NoError(t, err)
		r := searchUntilStable(t, quorums.Season(system).Apply(broken.Variant), 3)
		require.NotNil(t, r.Violation, name)
		require.Equal(t, generalized.Stability, r.Violation.Property, name)
		require.Contains(t, strings.Join(r.Schedule, "\n"), "PREPARE(E1,2.", name)
	}
}
