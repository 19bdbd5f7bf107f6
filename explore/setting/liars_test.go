package setting_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/process"
	"paxon/register/proven"
	"paxon/seasons"
	"paxon/seasons/byzantine"
	"paxon/sim"
)

// A correct leader that proposes again after a restart is convicted.
func TestLiarsSearchChecksInnocence(t *testing.T) {
	v, err := seasons.Compose(byzantine.With(byzantine.Changes{
		Registers: func(_ seasons.Host, c *proven.Config) { c.Incarnation = 1 },
	}))
	require.NoError(t, err)
	m, err := explore.Lying(
		v,
		explore.LiarBounds{Processes: 4, Liar: 2, Views: []process.View{1}, Crashes: 1},
	)
	require.NoError(t, err)
	r, err := explore.Run(t.Context(), explore.Config{Model: m, Workers: 1, Property: sim.Innocence})
	require.NoError(t, err)
	require.NotNil(t, r.Violation)
	require.Contains(t, strings.Join(r.Schedule, "\n"), "crashes after 0 fsyncs")
}

func TestLiarsSettingIsChecked(t *testing.T) {
	const file = "variant: byzantine\npart: consensus\nprocesses: 4\nliar: 1\nviews: 1,2\ninstances: 1\n"
	for _, c := range []struct{ old, other, expected string }{
		{"byzantine", "paxos", "it:4: liar of paxos: expected a Byzantine variant"},
		{"consensus", "broadcast", "it:2: part broadcast of byzantine: expected part consensus"},
		{"processes: 4", "processes: 3", "it:3: 3 processes of byzantine tolerate no liar"},
		{"processes: 4", "processes: 7", "7 processes of byzantine tolerate 2 liars"},
		{"liar: 1", "liar: 5", "it:4: liar 5: expected 1 to 4"},
		{"1,2", "2,3", "views [2 3]: expected up to 4, ascending from 1"},
		{"1,2", "1,1", "views [1 1]: expected"},
		{"1,2", "1,3,2", "views [1 3 2]: expected"},
		{"1,2", "1,2,3,4,5", "views [1 2 3 4 5]: expected"},
		{"views: 1,2\n", "", "views []: expected"},
		{"instances: 1", "instances: 2", "it:6: 2 instances of byzantine: expected 1"},
		{"instances: 1", "instances: 1\nrounds: 1", "it:7: rounds of byzantine: expected only"},
		{"instances: 1", "instances: 1\ncrashes: 1", "1 crashes and 0 recoveries of byzantine"},
		{"instances: 1", "instances: 1\nwithout: self", "it:7: byzantine without [\"self\"]"},
	} {
		_, err := setting.Read(strings.NewReader(strings.Replace(file, c.old, c.other, 1)), "it")
		require.ErrorContains(t, err, c.expected)
	}
}
