package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
)

func unevenRuns(t *testing.T, variant string) sim.Config {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 3)
	c.Links, c.Edits = sim.UnevenLinks, sim.DefaultEdits
	return c
}

// Each of these runs violates the property without its rule.
func TestHQ1AHealthyQuorumWaitsForNobody(t *testing.T) {
	for rule, seed := range map[string]uint64{
		"a voter is ready only once it has caught up":  66,
		"a thin non-voter keeps no frozen leader":      23,
		"a voter on a full link counts for an edit":    2,
		"a process that lacks long values cannot lead": 12,
	} {
		r := sim.Run(unevenRuns(t, "fall+spring"), seed, nil)
		require.Nil(t, r.Violation, rule)
		require.Contains(t, r.Checked, "HQ1")
	}
}

func TestAnUnevenRunReplaysFromItsFile(t *testing.T) {
	c := unevenRuns(t, "paxos")
	s, recorded := sim.Record(c, 23)
	read, err := sim.ReadSchedule(strings.NewReader(written(t, s)))
	require.NoError(t, err)
	played := read.Play(c.Variant, nil)
	require.Contains(t, played.Checked, "HQ1")
	require.Equal(t, []any{recorded.Time, recorded.Received}, []any{played.Time, played.Received})
}

func TestMixedLinksAreUnevenWithoutOwnParts(t *testing.T) {
	for variant, uneven := range map[string]bool{"paxos": true, "lease": false} {
		c := unevenRuns(t, variant)
		c.Links = sim.MixedLinks
		require.Equal(t, uneven, strings.Contains(sim.Run(c, 27, nil).Checked, "HQ1"), variant)
	}
}

// On shared disks a process may lead unheard. With an election by votes, it must hear those votes.
func TestADeafProcessYieldsIfTheLeaderNeedsVotes(t *testing.T) {
	require.Nil(t, sim.Run(unevenRuns(t, "spring+summer"), 2827, nil).Violation)
}

// A leader on shared disks decides whatever its line carries. An endless flood would outlast the run.
func TestAFloodEndsIfNothingPushesBack(t *testing.T) {
	c := unevenRuns(t, "spring+summer")
	require.Nil(t, sim.Run(c, 1007, nil).Violation)
}
