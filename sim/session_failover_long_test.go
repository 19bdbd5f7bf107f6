//go:build long

package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/sim"
)

// The teaching page opens the schedule of a violation as a session, which must show that violation.
func TestASessionShowsTheViolationsOfFailover(t *testing.T) {
	for _, name := range []string{"hints-for-ever", "probe-relayed", "idle-doubt"} {
		t.Run(name, func(t *testing.T) {
			c, err := flawed.ByName(name)
			require.NoError(t, err)
			seed := uint64(0)
			for ; !c.Kills(sim.Run(c.Config(), seed, nil)); seed++ {
				require.Less(t, seed, c.Seeds)
			}
			s, run := sim.Record(c.Config(), seed)
			session := s.Open(c.Variant, nil)
			session.Finish()
			require.Equal(t, []string{run.Violation.Property}, withStanding(session, sim.Fallen))
		})
	}
}

func TestASessionWithFailoverSettles(t *testing.T) {
	sound := sim.DefaultConfig(seasons.Paxos(), 3)
	sound.Failover = sim.AllSeeds
	for seed := range uint64(10) {
		s, _ := sim.Record(sound, seed)
		session := s.Open(sound.Variant, nil)
		require.Nil(t, session.Finish().Violation, "seed %d", seed)
		require.Contains(t, withStanding(session, sim.Holds), sim.Quiet, "seed %d", seed)
		require.Less(t, session.World().Now(), s.Duration+s.Bound, "seed %d", seed)
	}
}

func withStanding(s *sim.Session, standing sim.Standing) (names []string) {
	for _, p := range s.Properties() {
		if p.Standing == standing {
			names = append(names, p.Property)
		}
	}
	return names
}
