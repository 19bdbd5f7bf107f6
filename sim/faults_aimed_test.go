package sim_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func aimed(c sim.Config) sim.Config {
	c.Aim = sim.AimAll
	return c
}

func TestAimedViolationReplaysAndShrinks(t *testing.T) {
	broken, err := flawed.ByName("ack-before-force")
	require.NoError(t, err)
	for seed := range uint64(20) {
		s, recorded := sim.Record(aimed(broken.Config()), seed)
		if !broken.Kills(recorded) {
			continue
		}
		require.Equal(t, recorded.Violation, s.Play(broken.Variant, nil).Violation)
		short, _, err := s.Minimal(broken.Variant, 300, nil)
		require.NoError(t, err)
		require.Less(t, len(short.Interventions), len(s.Interventions)/2)
		require.Equal(t, s.Property, short.Play(broken.Variant, nil).Violation.Property)
		return
	}
	require.Fail(t, "the flaw survives")
}

// aimedSchedules shows that aimed runs of all variants pass, and that their schedules have the same traces.
// The ends may differ, as in TestScheduleIsTheRun.
func aimedSchedules(t *testing.T, each uint64) {
	t.Helper()
	for i, v := range catalog.Variants() {
		c := aimed(sim.DefaultConfig(v.Variant, 3))
		c.Links, c.Edits = sim.MixedLinks, sim.DefaultEdits
		for n := range each {
			seed := uint64(i)*each + n
			s, recorded := sim.Record(c, seed)
			require.Nil(t, recorded.Violation, "%s, seed %d", v.Name, seed)
			run := traceOf(func(trace *sim.Trace) { sim.Run(c, seed, trace) })
			played := traceOf(func(trace *sim.Trace) { s.Play(v.Variant, trace) })
			same := min(len(run), len(played))
			require.Equal(t, run[:same], played[:same], "%s, seed %d", v.Name, seed)
			require.Greater(t, same, len(run)*9/10, "%s, seed %d", v.Name, seed)
		}
	}
}

func TestAimSomeKeepsOtherSeeds(t *testing.T) {
	plain := sim.DefaultConfig(seasons.Paxos(), 3)
	plain.Edits = 2
	some := plain
	some.Aim = sim.AimSome
	for seed := range uint64(17) { // 11 and 14 have edits.
		require.Equal(t, slices.Contains([]uint64{1, 4, 6, 9, 16}, seed), some.Aimed(seed))
		require.Equal(t, some.Aimed(seed), sim.Run(some, seed, nil) != sim.Run(plain, seed, nil), seed)
	}
}

func TestAimedRunsHaveOnlyAllowedFaults(t *testing.T) {
	acts := []sim.Act{sim.ActCut, sim.ActCrash, sim.ActStall, sim.ActCopy, sim.ActLoss}
	for list, allowed := range map[string][]sim.Act{
		"none": nil, "partitions": {sim.ActCut}, "crashes": {sim.ActCrash}, "disks": {sim.ActStall},
		"old": {sim.ActCopy},
	} {
		c, err := aimed(sim.DefaultConfig(seasons.Paxos(), 3)).WithFaults(list)
		require.NoError(t, err)
		var seen []sim.Act
		for seed := range uint64(6) {
			s, _ := sim.Record(c, seed)
			for _, i := range s.Interventions {
				if slices.Contains(acts, i.Act) && !slices.Contains(seen, i.Act) {
					seen = append(seen, i.Act)
				}
			}
		}
		require.Equal(t, allowed, seen, list)
	}
}
