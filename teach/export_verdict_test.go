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

func TestAnExportOfARewoundRunReachesTheViolationThatThePageAnnounces(t *testing.T) {
	d := found(t)
	kinds := []string{"diagram", "slides", "schedule", "test", "story", "trace", "shiviz"}
	whole := map[string][]teach.File{}
	for _, kind := range kinds {
		whole[kind] = d.do("export", kind).Files
	}
	d.ask(teach.Request{Op: "seek", Number: d.Fall.Moments[0].Event})
	require.Less(t, d.Event, d.Seen)
	address := d.do("link", "").Link
	for _, kind := range kinds {
		require.Equal(t, whole[kind], d.do("export", kind).Files, kind)
	}
	require.NotContains(t, wordsOn(d.do("export", "slide").Files[0]), "has fallen")
	require.Equal(t, address, d.do("link", "").Link, "the page stays at its moment")
}

func TestAnExportOfARewoundRunWithoutAViolationEndsAtThePresent(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X", "...")
	d.ask(teach.Request{Op: "seek", Number: 1})
	require.Empty(t, d.exportedSchedule().Property)
	require.Equal(t, 1, d.exportedSchedule().Events)
}
