package both_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"mine/coded"
	"mine/mencius"
	"paxon/seasons"
	builtin "paxon/seasons/mencius"
	"paxon/sim"
)

func run(t *testing.T, processes int, seed uint64, all ...seasons.Season) sim.Result {
	t.Helper()
	v, err := seasons.Compose(all...)
	require.NoError(t, err)
	require.NoError(t, v.Check(processes))
	r := sim.Run(sim.DefaultConfig(v, processes), seed, nil)
	require.Nil(t, r.Violation, "%s, seed %d", v.Name, seed)
	require.Positive(t, r.Delivered)
	return r
}

// The copy of Mencius has another name as well, and runs as the built-in one does.
func TestCopies(t *testing.T) {
	rotating := mencius.Season()
	rotating.Name = "rotating"
	shares, err := coded.Season(2)
	require.NoError(t, err)
	for seed := range uint64(10) {
		require.Equal(t, run(t, 3, seed, builtin.Season()), run(t, 3, seed, rotating))
		run(t, 4, seed, rotating, shares)
	}
}
