//go:build long

package explore_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

func TestAThirdIncarnationMustNotAnswer(t *testing.T) {
	all := flawed.All()
	i := slices.IndexFunc(all, func(c flawed.Composition) bool { return c.Name == "winter-any-life" })
	r := searchLives(t, all[i].Variant, contested(3, 0, 3))
	require.NotNil(t, r.Violation)
	require.Equal(t, sim.ReadWriteCommit, r.Violation.Property)
}
