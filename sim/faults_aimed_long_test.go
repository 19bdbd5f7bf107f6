//go:build long

package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

func TestAimedScheduleIsTheRun(t *testing.T) { aimedSchedules(t, 1) }

// Each of these flaws shows only in a recovery that follows a crash at the right moment.
func TestAimedRunsFindBugsOfRecoverySooner(t *testing.T) {
	for _, name := range []string{"promise-lost", "ack-before-force"} {
		broken, err := flawed.ByName(name)
		require.NoError(t, err)
		kills := func(c sim.Config) (n int) {
			for seed := range uint64(50) {
				if broken.Kills(sim.Run(c, seed, nil)) {
					n++
				}
			}
			return n
		}
		require.Greater(t, kills(aimed(broken.Config())), 5*max(1, kills(broken.Config())), name)
	}
}
