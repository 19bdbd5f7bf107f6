package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/sim"
)

// A run goes on after a violation that Until does not want, and still reports the first.
func TestConfigUntil(t *testing.T) {
	flaw, _, recorded := broken(t, "ack-before-force")
	require.Equal(t, sim.WriteCommit, recorded.Violation.Property)
	seed := uint64(0)
	for sim.Run(flaw.Config(), seed, nil).Violation == nil {
		seed++
	}
	c := flaw.Config()
	c.Until = func(v *sim.Violation) bool { return v.Property == sim.TotalOrder }
	r := sim.Run(c, seed, nil)
	require.Equal(t, recorded.Violation, r.Violation)
	require.Equal(t, sim.TotalOrder, r.Last.Property)
	require.Greater(t, r.Last.At, r.Violation.At)
	c.Until = func(*sim.Violation) bool { return false }
	r = sim.Run(c, seed, nil)
	require.Equal(t, recorded.Violation, r.Violation)
	require.Nil(t, r.Last)
}
