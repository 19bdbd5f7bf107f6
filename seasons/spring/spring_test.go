package spring_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/spring"
	"paxon/sim"
)

// outputs is an Ω with the outputs that a test gives it.
type outputs struct {
	omega.Part
	of []process.ID
}

func (o outputs) Trusted() (process.ID, bool) { return o.of[0], o.of[0] != 0 }
func (o outputs) Outputs() []process.ID       { return o.of }

func TestElect(t *testing.T) {
	for _, c := range []struct {
		outputs  []process.ID
		majority int
		leader   process.ID
	}{
		{nil, 1, 0},
		{[]process.ID{1}, 1, 1},
		{[]process.ID{1}, 2, 0},
		{[]process.ID{1, 2}, 2, 0},
		{[]process.ID{1, 2, 2}, 2, 2},
		{[]process.ID{0, 0, 2}, 2, 0},
		{[]process.ID{3, 1, 3, 1, 3}, 3, 3},
		{[]process.ID{3, 1, 3, 1}, 3, 0},
	} {
		leader, elected := spring.Elect(outputs{of: c.outputs}, c.majority).Leader()
		require.Equal(t, c.leader, leader, "%v", c.outputs)
		require.Equal(t, c.leader != 0, elected, "%v", c.outputs)
	}
}

// sourced is an Ω that tells whose its outputs are.
type sourced struct {
	outputs
	sources []process.ID
}

func (s sourced) Sources() []process.ID { return s.sources }

// The votes of p1 and of one more are enough, and so are those of all others.
func TestElectBy(t *testing.T) {
	all := []process.ID{1, 2, 3, 4}
	enough := func(_ bool, _, acked []process.ID) bool {
		return len(acked) >= 2 && slices.Contains(acked, 1) || len(acked) >= 3
	}
	for _, c := range []struct {
		outputs, sources []process.ID
		leader           process.ID
	}{
		{[]process.ID{2, 2}, []process.ID{1, 2}, 2},
		{[]process.ID{2, 2}, []process.ID{2, 1}, 2},
		{[]process.ID{2, 2}, []process.ID{3, 4}, 0},
		{[]process.ID{2, 2, 3, 3}, []process.ID{3, 4, 1, 2}, 3},
		{[]process.ID{0, 0, 2}, []process.ID{1, 2, 3}, 0},
		{[]process.ID{2, 2, 2}, []process.ID{2, 3, 4}, 2},
		{[]process.ID{2}, []process.ID{1}, 0},
	} {
		leader, elected := spring.ElectBy(sourced{outputs{of: c.outputs}, c.sources}, all, enough).Leader()
		require.Equal(t, c.leader, leader, "%v of %v", c.outputs, c.sources)
		require.Equal(t, c.leader != 0, elected, "%v of %v", c.outputs, c.sources)
	}
	for n, want := range []process.ID{0, 0, 0, 2, 2} {
		heads := outputs{of: []process.ID{2, 2, 2, 2}[:n]}
		leader, _ := spring.ElectBy(heads, all, enough).Leader()
		require.Equal(t, want, leader, "an Ω without sources has its %d outputs counted", n)
	}
}

func TestRuns(t *testing.T) {
	v, err := seasons.Compose(spring.Season())
	require.NoError(t, err)
	require.Equal(t, "spring", v.Name)
	for seed := range uint64(300) {
		require.Nil(t, sim.Run(sim.DefaultConfig(v, 3), seed, nil).Violation, "seed %d", seed)
	}
}

// A process that lags knows only the founders. The others may trust a newcomer, to which it cannot send.
func TestAProcessWithoutALinkIsNoLeader(t *testing.T) {
	h := seasons.Host{Net: fake.NewNet[retransmit.Packet](1, 3)}
	for trusted, leader := range map[process.ID]process.ID{3: 3, 4: 0} {
		o := sourced{outputs{of: []process.ID{1, trusted, trusted}}, []process.ID{1, 2, 3}}
		elected, ok := spring.Season().Apply(seasons.Paxos()).Leader(h, o).Leader()
		require.Equal(t, leader, elected)
		require.Equal(t, leader != 0, ok)
	}
}
