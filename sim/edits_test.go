package sim_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/replay"
	"paxon/tob"
)

// withEdits has so many founders, or the next number up to 5 that the variant allows.
func withEdits(v seasons.Variant, processes int) sim.Config {
	for range 5 {
		if v.Check(processes) != nil {
			processes = processes%5 + 1
		}
	}
	c := sim.DefaultConfig(v, processes)
	c.Edits = sim.DefaultEdits
	return c
}

// editedSeed is the nth seed whose run has edits.
func editedSeed(n int) uint64 { return uint64(3*n + 2) }

func TestEditsMakeTheirMarks(t *testing.T) {
	c := withEdits(seasons.Paxos(), 3)
	c.Coverage = true
	var marks sim.EditMarks
	missing := sim.SometimesInEdits(c, sim.OfBroadcast)
	require.Contains(t, missing, sim.StartedTableless)
	for n := 0; n < 300 && len(missing) > 0; n++ {
		r := sim.Run(c, editedSeed(n), nil)
		require.Nil(t, r.Violation, "seed %d", editedSeed(n))
		marks.Add(&r.Edits)
		missing = marks.Missing(missing)
	}
	require.Empty(t, missing)
}

// A newcomer is removed after it has become a member. The run must then have killed none of the others.
func TestTheAssumptionsCoverALateRemovalOfANewcomer(t *testing.T) {
	c := sim.DefaultConfig(seasons.CrashStop(), 3)
	c.Edits = sim.DefaultEdits
	require.Nil(t, sim.Run(c, 2984, nil).Violation)
}

func TestOtherRunsStayTheSame(t *testing.T) {
	c, plain := withEdits(seasons.Paxos(), 3), sim.DefaultConfig(seasons.Paxos(), 3)
	for seed := range uint64(9) {
		require.Equal(t, !c.Edited(seed), sim.Run(c, seed, nil) == sim.Run(plain, seed, nil), "seed %d", seed)
	}
	c.Variant.Fixed = "a test says so"
	require.Equal(t, sim.Run(plain, editedSeed(0), nil), sim.Run(c, editedSeed(0), nil))
}

// Each schedule has shown a mistake in the parts.
func TestMendedEdits(t *testing.T) {
	files, err := filepath.Glob("testdata/edits/*.json")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		replay.Holds(t, file)
	}
}

func TestSchedulesWithWrongEdits(t *testing.T) {
	for expected, change := range map[string]func(s *sim.Schedule){
		"spares 61: expected 0 to 60": func(s *sim.Schedule) { s.Spares = 61 },
		"process 4: expected 1 to 3":  func(s *sim.Schedule) { s.Spares = 0 },
		"process 5: expected 1 to 4":  func(s *sim.Schedule) { s.Interventions[0].Edit.Leader = 5 },
		"expected no level":           func(s *sim.Schedule) { s.Level = sim.LevelAll },
	} {
		s := sim.NewSchedule(seasons.Paxos(), "", 3)
		s.Duration, s.Spares = time.Second, 1
		add := tob.Edit{Add: []process.ID{4}}
		s.Interventions = []sim.Intervention{{Act: sim.ActEdit, Process: 1, Edit: add}}
		require.NoError(t, s.Valid())
		require.Equal(t, "p1 edits: add [p4]", s.Interventions[0].What())
		fixed := seasons.Paxos()
		fixed.Fixed = "a test says so"
		require.ErrorContains(t, s.Check(fixed), "where a test says so")
		change(&s)
		require.ErrorContains(t, s.Valid(), expected)
	}
}
