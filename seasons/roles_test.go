package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/quorum"
	"paxon/seasons"
)

type processes = []process.ID

func even(p process.ID) bool { return p%2 == 0 }

func TestRolesAreListsOrAuxiliariesOrAll(t *testing.T) {
	all, none := processes{1, 2, 3}, (*seasons.Roles)(nil)
	listed := &seasons.Roles{Proposers: processes{1}, Learners: processes{2}, Acceptors: all}
	assisted := &seasons.Roles{Auxiliary: even}
	require.True(t, none.Learns(3))
	require.Equal(t, []bool{true, true, false}, []bool{listed.Keeps(1), listed.Keeps(2), listed.Keeps(3)})
	require.Equal(t, []bool{false, false, true},
		[]bool{none.Assisted(), listed.Assisted(), assisted.Assisted()})
	require.Equal(t, []string{"", "proposer+acceptor", "main"},
		[]string{none.Name(1), listed.Name(1), assisted.Name(1)})
	require.Equal(t, processes{1, 3}, assisted.ClientsOf(all))
	require.Equal(t, all, listed.ClientsOf(all))
	listed.Clients = processes{3}
	require.Equal(t, processes{3}, listed.ClientsOf(all))
}

func TestProgressNeedsEachRole(t *testing.T) {
	all := processes{1, 2, 3, 4, 5}
	for name, row := range map[string]struct {
		roles        seasons.Roles
		enough, less processes
	}{
		"a proposer": {
			seasons.Roles{Proposers: all[:1], Learners: all[1:], Acceptors: all[1:2]}, all[:2], all[1:],
		},
		"a learner": {
			seasons.Roles{Proposers: all[1:], Learners: all[:1], Acceptors: all[1:2]}, all[:2], all[1:],
		},
		"a majority of the keepers, for a remote acceptor": {
			seasons.Roles{Proposers: all[:3], Learners: all[:3], Acceptors: all[3:4]}, all[1:], all[2:],
		},
		"an acceptor": {
			seasons.Roles{Proposers: all, Learners: all, Acceptors: all[:1]}, all[:1], all[1:],
		},
		"each main process": {seasons.Roles{Auxiliary: even}, processes{1, 3, 5}, all[1:]},
	} {
		v := seasons.Paxos()
		v.Roles = &row.roles
		require.True(t, v.Progresses(all, row.enough), name)
		require.False(t, v.Progresses(all, row.less), name)
	}
}

func TestAllMustBeCorrectIfTheLastProcessIsNeeded(t *testing.T) {
	v, all := seasons.Paxos(), processes{1, 2, 3}
	v.Roles = &seasons.Roles{Proposers: all[2:], Learners: all, Acceptors: all}
	require.Equal(t, 3, v.Correct(3))
}

func TestTheUsualNumberOfProcessesToleratesALiar(t *testing.T) {
	v := seasons.Paxos()
	require.Equal(t, 3, v.Usual(3))
	v.Liars = func(n int) int { return (n - 1) / 3 }
	require.Equal(t, 4, v.Usual(3))
	v.Liars = func(int) int { return 0 }
	require.Equal(t, 3, v.Usual(3))
}

func TestOnlyAVariantThatFavoursNoProcessIsSymmetric(t *testing.T) {
	rule := quorum.System{}.Classic
	for name, row := range map[string]struct {
		v         seasons.Variant
		symmetric bool
	}{
		"majorities":   {seasons.Variant{}, true},
		"a system":     {seasons.Variant{Enough: rule, Quorums: &quorum.System{}}, true},
		"another rule": {seasons.Variant{Enough: rule}, false},
		"roles":        {seasons.Variant{Roles: &seasons.Roles{}}, false},
		"its own word": {seasons.Variant{Asymmetric: true}, false},
	} {
		require.Equal(t, row.symmetric, row.v.Symmetric(), name)
	}
}
