package teach_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/sim/replay"
	"paxon/sim/tell"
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

func TestAnExportOfSlidesReportsItsProgressAndCanBeStopped(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X", ">", ">", ">")
	address, export := d.do("link", "").Link, teach.Request{Op: "export", Text: "slides", Sliced: true}
	reply := d.ask(export)
	require.NotNil(t, reply.Busy)
	for reply.Busy != nil {
		reply = d.do("resume", "")
	}
	require.Equal(t, d.do("export", "slides").Files, reply.Files)

	require.Equal(t, teach.Busy{Event: 1, Of: d.Event}, *d.ask(export).Busy)
	require.Equal(t, "stopped at event 1", d.try(teach.Request{Op: "stop"}).Notice)
	require.Equal(t, address, d.do("link", "").Link)
}

func TestAnExportedStoryKeepsTheNameOfItsVariant(t *testing.T) {
	d := open(t, "caspaxos/rounds-restart register", "p1 appends X")
	title, _, _ := strings.Cut(d.do("export", "story").Files[1].Text, "\n")
	require.Contains(t, tell.Lamport.Say(title), "caspaxos/rounds-restart")
}

func TestThePageNamesAPropertyOfCASPaxosAsItsExportsDo(t *testing.T) {
	forked := teach.Story{Name: "a", Steps: []teach.Step{{Orders: []string{
		"open caspaxos/one-promise register", "cut p1 | p3", "p1 appends X", "until p1 answers",
		"p3 appends Y", "until p3 answers",
	}}}}
	d := load(t, "story=a", teach.Content{Stories: []teach.Story{forked}})
	require.Contains(t, d.Fall.Promise, d.exportedSchedule().Property)
}
