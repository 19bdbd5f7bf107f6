package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/sim"
)

// WithFaults reads the lists that String writes.
func TestFaultsAreListed(t *testing.T) {
	lists := append(sim.FaultNames(), "all", "none", "loss,old,disks", "duplicates,delay,crashes")
	for _, list := range lists {
		c, err := sim.Config{}.WithFaults(list)
		require.NoError(t, err)
		require.Equal(t, list, c.Faults.String())
	}
}
