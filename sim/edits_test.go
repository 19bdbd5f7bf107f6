package sim_test

import (
	"bytes"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/sim/replay"
	"paxon/tob"
)

// editable lists the variants of the catalog and of the family whose members may change.
func editable(t *testing.T) (all []seasons.Variant) {
	t.Helper()
	for _, e := range (*catalog.Catalog)(nil).All() {
		if e.Fixed == "" {
			all = append(all, e.Variant)
		}
	}
	require.NotEmpty(t, all)
	return all
}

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

func TestRunsWithEdits(t *testing.T) {
	for _, v := range editable(t) {
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			var marks sim.EditMarks
			for n := range 25 {
				c := withEdits(v, 1+n%5)
				c.Coverage = true
				r := sim.Run(c, editedSeed(n), nil)
				require.Nil(t, r.Violation, "seed %d of %d processes", editedSeed(n), c.Processes)
				marks.Add(&r.Edits)
			}
			require.Positive(t, marks.Count(sim.EditAcknowledged))
		})
	}
}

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

// A run with edits goes through its file, and gives the same trace: see TestScheduleIsTheRun.
func TestScheduleHasTheEdits(t *testing.T) {
	for i, v := range editable(t) {
		c, seed := withEdits(v, 3), editedSeed(i)
		recorded, _ := sim.Record(c, seed)
		var file bytes.Buffer
		require.NoError(t, recorded.Write(&file))
		require.Contains(t, file.String(), `"version": 2`)
		s, err := sim.ReadSchedule(&file)
		require.NoError(t, err)
		require.Equal(t, recorded, s)
		require.NoError(t, s.Check(v))
		run := traceOf(func(trace *sim.Trace) { sim.Run(c, seed, trace) })
		played := traceOf(func(trace *sim.Trace) { require.Nil(t, s.Play(v, trace).Violation) })
		n := min(len(run), len(played))
		require.Equal(t, run[:n], played[:n], "%s, seed %d", v.Name, seed)
		require.Greater(t, n, len(run)*9/10, "%s, seed %d", v.Name, seed)
		require.Nil(t, s.Open(v, nil).Finish().Violation, "a session of %s, seed %d", v.Name, seed)
	}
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

// The shortest schedule keeps the edit that shows the flaw, and a session sees the same violation.
func TestMinimalWithEdits(t *testing.T) {
	flaw, recorded, _ := broken(t, "released-early")
	s, _, err := recorded.Minimal(flaw.Variant, 300, nil)
	require.NoError(t, err)
	require.Less(t, len(s.Interventions), 12)
	require.Less(t, s.Spares, recorded.Spares)
	require.Equal(t, sim.Free, s.Play(flaw.Variant, nil).Violation.Property)
	require.Equal(t, sim.Free, s.Open(flaw.Variant, nil).Finish().Violation.Property)
}
