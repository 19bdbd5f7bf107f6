//go:build long || hunt

package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/spring"
)

// weighted are compositions whose four processes have different numbers of votes.
func weighted(t *testing.T) map[string]seasons.Variant {
	t.Helper()
	withSpring, err := seasons.Compose(spring.Season())
	require.NoError(t, err)
	all := map[string]seasons.Variant{}
	for name, enough := range map[string]process.Quorums{
		"2.1.1.1": votes(2, 1, 1, 1), "3.1.1.1": votes(3, 1, 1, 1), "1.1.1.4": votes(1, 1, 1, 4),
		"0.1.1.1": votes(0, 1, 1, 1),
	} {
		for _, v := range []seasons.Variant{seasons.CrashStop(), seasons.Paxos(), withSpring} {
			v.Enough = enough
			all[v.Name+" "+name] = v
		}
	}
	return all
}
