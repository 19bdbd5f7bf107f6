package command_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/violation"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/replay"
	"paxon/sim/shrink"
)

// found is a case of a broken composition.
func found(t *testing.T, name string) violation.Case {
	t.Helper()
	c, err := flawed.ByName(name)
	require.NoError(t, err)
	run := c.Config()
	run.Failover = sim.NoSeeds // The tests expect the stories of these runs.
	for seed := range c.Seeds {
		if c.Kills(sim.Run(run, seed, nil)) {
			return violation.Case{
				Run: run, Seed: seed, Broken: c.Broken, Command: "paxon sim --seed 1",
				Patience: time.Hour, // The speed of the machine must not change the schedule.
			}
		}
	}
	require.Fail(t, "nothing shows")
	return violation.Case{}
}

// Nothing is overwritten.
func TestExists(t *testing.T) {
	t.Chdir(t.TempDir())
	c := found(t, "minority")
	require.Equal(t, "violation-broken-minority-0", c.Free())
	require.NoError(t, os.Mkdir(c.Free(), 0o700))
	require.Equal(t, "violation-broken-minority-0-2", c.Free())
	_, err := c.Leave("violation-broken-minority-0")
	var exists *violation.ExistsError
	require.ErrorAs(t, err, &exists)
	require.EqualError(t, err,
		"violation-broken-minority-0 exists: expected a name for a folder that does not")
}

// What cannot be written leaves nothing.
func TestNothingStays(t *testing.T) {
	dir := t.TempDir()
	c := violation.Case{Run: sim.DefaultConfig(seasons.Paxos(), 3)}
	_, err := c.Leave(filepath.Join(dir, "found"))
	require.ErrorIs(t, err, violation.ErrSound)
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Empty(t, entries)
	_, err = c.Leave(filepath.Join(dir, "missing", "found"))
	require.ErrorIs(t, err, os.ErrNotExist)
}

// Without patience, minimising ends after its first run. The folder is complete all the same.
func TestPatience(t *testing.T) {
	c := found(t, "holes-stay")
	c.Patience = time.Nanosecond
	dir := filepath.Join(t.TempDir(), "found")
	report, err := c.Leave(dir)
	require.NoError(t, err)
	require.Equal(t, 1, report.Plays)
	require.False(t, report.Complete)
	replay.Falls(t, filepath.Join(dir, "schedule.json"))
	readme, err := os.ReadFile(filepath.Join(dir, "README.txt"))
	require.NoError(t, err)
	require.Contains(t, string(readme), "Perhaps fewer would do")
}

// A plain violation that is still long when minimising stops keeps what has been gained.
func TestStoppingKeepsTheShortestSoFar(t *testing.T) {
	c := found(t, "minority")
	for ; ; c.Seed++ {
		require.Less(t, c.Seed, uint64(1000), "no seed has a plain violation")
		if v := sim.Run(c.Run, c.Seed, nil).Violation; v != nil && v.Plain() {
			break
		}
	}
	var lengths []int
	stopped := false
	c.Progress = func(p shrink.Progress, _ int) bool {
		if !stopped {
			lengths = append(lengths, p.Length)
			stopped = p.Length < lengths[0]
		}
		return !stopped
	}
	report, err := c.Leave(filepath.Join(t.TempDir(), "found"))
	require.NoError(t, err)
	require.True(t, stopped)
	require.Greater(t, report.After, 12, "a shorter one is kept in any case")
	require.Equal(t, lengths[len(lengths)-1], report.After)
}
