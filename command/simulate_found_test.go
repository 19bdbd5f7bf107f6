package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simulate"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// The seeds of this file are findings of .ci/hunt.

func byName(t *testing.T, name string) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	return v
}

// A client that is up does not complete a quorum, so a run may not demand progress of it and two acceptors.
func TestOnlyAcceptorsMakeAQuorumAfterTheFaults(t *testing.T) {
	v := byName(t, "quorums=3:3:p1.p2.p3+roles=pal.pal.al.a.c+spring")
	require.Nil(t, simulate.Consensus(v, 5, 0).Do(654, false).Violation)
}

// No number of processes suits the first variant. A number above the limit would hide that reason.
func TestAVariantThatTakesNoNumberKeepsTheUsualOne(t *testing.T) {
	require.Equal(t, 3, byName(t, "byzantine=leaderless").Usual(3))
	require.Equal(t, 6, byName(t, "byzantine=leaderless+fall").Usual(3))
}
