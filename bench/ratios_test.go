package bench

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func tableOf(t *testing.T, r Report) string {
	t.Helper()
	var b strings.Builder
	require.NoError(t, r.Table(&b))
	return b.String()
}

// rivalsReport has tuned Paxon beside two systems. The machine slows down, and etcd has lost its first round.
func rivalsReport() Report {
	s := goodSetting().withDefaults(nil)
	s.Storage = TunedStorage
	r := Report{Conditions: conditionsOf(goodConfig())}
	add := func(s Setting, first int, rate, p99 float64) {
		var all []Repetition
		for round := first; round <= 3; round++ {
			slow := float64(round)
			all = append(all, Repetition{Round: round, PerSecond: rate / slow, P99: p99 * slow})
		}
		r.Points = append(r.Points, pointOf(s, all, sampleLimits(), sampleBandwidths()))
	}
	add(s, 1, 300, 2)
	other := s.work()
	other.System = "etcd"
	add(other, 2, 200, 4)
	other.System = "nats"
	add(other, 1, 100, 1)
	return r
}

func TestOverBest(t *testing.T) {
	r := rivalsReport()
	rate, best := r.OverBest(r.Points[0], perSecondOf, true)
	assert.Equal(t, "1.50 (1.50 to 1.50)* etcd", rate.String()+" "+best.System)
	p99, best := r.OverBest(r.Points[0], p99Of, false)
	assert.Equal(t, "2.00 (2.00 to 2.00)* nats", p99.String()+" "+best.System)

	r.Points[0].Repetitions = r.Points[0].Repetitions[:1]
	rate, _ = r.OverBest(r.Points[0], perSecondOf, true)
	assert.Zero(t, rate, "the two have no round in common")
	assert.Len(t, r.Ratios(), 1)
}

func TestReportNamesWhatChangesAResult(t *testing.T) {
	r := rivalsReport()
	r.Conditions.PeersCommit = "beef"
	host := Host{CPU: "Z80", Commit: "cafe", Journal: "on"}
	r.Conditions.Others = &Others{Machines: map[string]Host{"node1": host}}
	table := tableOf(t, r)
	for _, want := range []string{
		"fall+spring (tuned)", "tuned: Paxon retains 32 MiB", "Paxon's window",
		"other systems at commit beef", "node1: Z80", "journal on", "node1 ran another build",
	} {
		assert.Contains(t, table, want)
	}
	assert.Contains(t, r.sentence(), "node1: Z80")
}

func TestLinksBoundTheLimit(t *testing.T) {
	s := Setting{Processes: 3, Fsync: true, Size: 1000, Bandwidth: 8e6}
	assert.InEpsilon(t, 0.5e6, MostBandwidth(s, sampleBandwidths()), 1e-9)
	assert.InEpsilon(t, 1e-3+1.7e-4, LeastLatency(s, sampleLimits()), 1e-9)
	s.Bandwidth = 1e12
	assert.InEpsilon(t, 4e8, MostBandwidth(s, sampleBandwidths()), 1e-9, "the disk is slower")
}

func TestJournalOf(t *testing.T) {
	sys := fstest.MapFS{
		"dev/block/8:1":             {Mode: fs.ModeSymlink, Data: []byte("../../devices/sda/sda1")},
		"dev/block/8:2":             {Mode: fs.ModeSymlink, Data: []byte("../../devices/sda/sda2")},
		"fs/ext4/sda1/journal_task": {Data: []byte("<none>\n")},
		"fs/ext4/sda2/journal_task": {Data: []byte("312\n")},
	}
	for device, want := range map[string]string{"8:1": "off", "8:2": "on", "0:25": unknown} {
		assert.Equal(t, want, journalOf(sys, mount{device: device}))
	}
}

func TestOpenLoopMakesOnlyMessagesThatAreDue(t *testing.T) {
	l := loneLoad(newFakeMember(), 1, Setting{Size: 4096, Rate: 1})
	due := len(l.due(l.pace.next))
	assert.Equal(t, 1, due)
	assert.Equal(t, openRoom(4096)-due, l.unmade)
	assert.Empty(t, l.room)
}

func TestAVariantWithoutStorageHasRatios(t *testing.T) {
	var r Report
	for _, s := range (Dimensions{Variants: []string{"paxos", "winter"}, Fsync: []bool{true}}).Settings() {
		one := []Repetition{{PerSecond: 1}}
		r.Points = append(r.Points, Point{Setting: s.withDefaults(nil), Repetitions: one})
	}
	require.Len(t, r.Ratios(), 1)
	require.Contains(t, r.ratiosTable(0), "none, against on")
}

func TestAPaxonThatIsHeldBackHasNoRatioToOtherSystems(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Setting)
		ratios int
	}{
		"defaults":     {func(*Setting) {}, 2},
		"wider window": {func(s *Setting) { s.Window *= 2 }, 2},
		"consecutive":  {func(s *Setting) { s.Window = 1 }, 0},
		"small batch":  {func(s *Setting) { s.Batch = 1 }, 0},
	} {
		r := rivalsReport()
		c.change(&r.Points[0].Setting)
		assert.Len(t, r.Ratios(), c.ratios, name)
		assert.Equal(t, c.ratios > 0, r.bestTable(0) != "", name)
		assert.Equal(t, c.ratios > 0, r.summary() != "", name)

		variant := r.Points[0]
		variant.Variant = "paxos"
		r.Points = append(r.Points, variant)
		assert.Len(t, r.Ratios(), c.ratios+1, "%s: variants have the same limits", name)
	}
}
