package teach_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/sim/replay"
	"paxon/teach"
)

func (d *desk) exportedSchedule() sim.Schedule {
	d.t.Helper()
	s, err := sim.ReadSchedule(strings.NewReader(d.do("export", "schedule").Files[0].Text))
	require.NoError(d.t, err)
	return s
}

// requireFalls does what an exported test does.
func requireFalls(t *testing.T, s sim.Schedule) {
	t.Helper()
	var text strings.Builder
	require.NoError(t, s.Write(&text))
	file := filepath.Join(t.TempDir(), "schedule.json")
	require.NoError(t, os.WriteFile(file, []byte(text.String()), 0o600))
	replay.Falls(t, file)
}

func TestAnExportNamesThePropertyThatThePageShows(t *testing.T) {
	d := found(t)
	require.Equal(t, sim.ConsensusAgreement, d.Fall.Name)
	require.Contains(t, d.do("export", "test").Files[1].Text, sim.ConsensusAgreement+" falls")
	s := d.exportedSchedule()
	require.Equal(t, sim.ConsensusAgreement, s.Property)
	requireFalls(t, s)

	s.Property = sim.WriteCommit // Earlier releases have named the first one.
	requireFalls(t, s)

	v, err := replay.Variant(s.Variant)
	require.NoError(t, err)
	s.Property = sim.ConsensusValidity
	require.Equal(t, sim.WriteCommit, s.Play(v, nil).Violation.Property, "the named one holds")
}

func TestAnExportOfARewoundRunNamesOnlyWhatHasFallen(t *testing.T) {
	d := found(t)
	d.ask(teach.Request{Op: "seek", Number: d.Event - 1})
	require.Equal(t, sim.WriteCommit, d.exportedSchedule().Property)
	requireFalls(t, d.exportedSchedule())

	d.ask(teach.Request{Op: "seek", Number: 1})
	require.Empty(t, d.exportedSchedule().Property)
}
