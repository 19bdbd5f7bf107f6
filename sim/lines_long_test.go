//go:build long

package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
)

func TestAThinRunReplaysFromItsFile(t *testing.T) {
	c := thinRuns()
	for _, seed := range []uint64{1, 2, 14, 17} {
		s, recorded := sim.Record(c, seed)
		file := written(t, s)
		read, err := sim.ReadSchedule(strings.NewReader(file))
		require.NoError(t, err)
		require.Equal(t, s, read)
		require.Equal(t, recorded.Violation, read.Play(c.Variant, nil).Violation, "seed %d", seed)
		require.True(t, traceOf(func(trace *sim.Trace) { sim.Run(c, seed, trace) }) ==
			traceOf(func(trace *sim.Trace) { read.Play(c.Variant, trace) }), "seed %d", seed)
	}
}

// Each of these runs has once violated a property.
func TestFindingsOnThinLinks(t *testing.T) {
	for _, f := range []struct {
		what, variant string
		processes     int
		links         sim.Linking
		seeds         []uint64
	}{
		{"long messages depose the leader", "fall+spring", 3, sim.ThinLinks, []uint64{0, 1}},
		{"a process that returns pulls from two", "paxos", 3, sim.ThinLinks, []uint64{7, 182}},
		{"it asks a follower first", "fall+spring", 3, sim.ThinLinks, []uint64{12826, 32024, 52856}},
		{"a decision waits behind later WRITEs", "fall+spring", 3, sim.ThinLinks, []uint64{70347}},
		{"late heartbeats make an auxiliary forward again", "cheap", 3, sim.ThinLinks, []uint64{118, 800}},
		{"a ring begins anew, and loses recent values", "grant", 3, sim.ThinLinks, []uint64{137, 369}},
		{"a message behind a gap ends each epoch", "generalized=unique", 3, sim.ThinLinks, []uint64{137}},
		{"it pulls from all followers", "fall+spring", 5, sim.ThinLinks, []uint64{1}},
		{"repetitions shut out an UPDATE", "fall+spring", 3, sim.ThinLinks, []uint64{36, 544}},
		{"relays shut out heartbeats", "byzantine+fall", 4, sim.ThinLinks, []uint64{17}},
		{"a held decision loses its value", "vertical", 3, sim.OrderedLinks, []uint64{62}},
		{
			"each vote brings the value", "fall+quorums=n-1:2+roles=a.a.a.pl.p.l.c+spring+votes",
			7, sim.MixedLinks,
			[]uint64{1798638527002253},
		},
		{
			"a removal waits for the followers of a full uplink", "fall+spring+summer",
			5, sim.MixedLinks,
			[]uint64{1798638527006537},
		},
	} {
		v, err := catalog.ByName(f.variant)
		require.NoError(t, err)
		c := sim.DefaultConfig(v, f.processes)
		c.Links, c.Edits = f.links, sim.DefaultEdits
		for _, seed := range f.seeds {
			assert.Nil(t, sim.Run(c, seed, nil).Violation, "%s: seed %d", f.what, seed)
		}
	}
}
