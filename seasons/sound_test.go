package seasons_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/quorum"
	"paxon/seasons"
	"paxon/tob"
)

func ofSizes(read, write int) seasons.Variant {
	return seasons.Variant{Name: "sizes", Enough: func(reading bool, _, acked []process.ID) bool {
		return reading && len(acked) >= read || !reading && len(acked) >= write
	}}
}

func TestSizesMustMeet(t *testing.T) {
	for _, n := range []int{2, 3, 4, 12, 13, 63} {
		for _, write := range []int{1, n / 2, n/2 + 1, n} {
			require.ErrorIs(t, ofSizes(n-write, write).Check(n), seasons.ErrUnsound)
			require.NoError(t, ofSizes(n-write, write).WithAnyQuorums().Check(n))
			v := ofSizes(n-write+1, write)
			require.NoError(t, v.Check(n))
			v.Permission = true
			require.Equal(t, 2*write > n, v.Check(n) == nil, "%d of %d", write, n)
		}
	}
}

// Beside the majorities, one set of exactly half may read, and its complement may write.
func TestASinglePairOfDisjointQuorumsIsFound(t *testing.T) {
	const n = quorum.MaxEnumerated
	random := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		all := quorum.Processes(n)
		random.Shuffle(n, func(i, j int) { all[i], all[j] = all[j], all[i] })
		half := map[bool][]process.ID{true: all[:n/2], false: all[n/2:]}
		slices.Sort(half[true])
		slices.Sort(half[false])
		v := seasons.Variant{Enough: func(reading bool, _, acked []process.ID) bool {
			return len(acked) > n/2 || slices.Equal(acked, half[reading])
		}}
		var found *seasons.QuorumError
		require.ErrorAs(t, v.Check(n), &found)
		require.Equal(t, []quorum.Quorum{
			{Phase: quorum.Read, Members: half[true]}, {Phase: quorum.Write, Members: half[false]},
		}, found.Disjoint.Quorums)
	}
}

func TestFastQuorumsOfASystemMustMeet(t *testing.T) {
	require.NoError(t, seasons.Variant{Quorums: new(quorum.Sizes(3, 3, 4))}.Check(5))
	require.ErrorIs(t, seasons.Variant{Quorums: new(quorum.Sizes(3, 3, 3))}.Check(5), seasons.ErrUnsound)
}

func TestOnlyQuorumsOfAcceptorsMustMeet(t *testing.T) {
	v := ofSizes(2, 2)
	v.Roles = &seasons.Roles{Proposers: processes{1}, Learners: processes{2}, Acceptors: processes{3, 4, 5}}
	require.NoError(t, v.Check(5))
	v.Roles.Acceptors = processes{2, 3, 4, 5}
	require.ErrorContains(t, v.Check(5), "the read quorum [p2 p3] and the write quorum [p4 p5]")
}

func TestAnEditIsJudgedByItsOwnMembers(t *testing.T) {
	v := seasons.Variant{Enough: func(_ bool, members, acked []process.ID) bool {
		return 2*len(acked) > len(members) || slices.Contains(acked, 1) || slices.Contains(acked, 9)
	}}
	require.ErrorIs(t, v.Check(3), seasons.ErrUnsound)
	require.NoError(t, v.Fits(tob.Configuration{Members: processes{2, 3, 4}}))
	require.ErrorContains(t, v.Fits(tob.Configuration{Members: processes{2, 3, 9}}), "quorum [p9]")
}

func TestUnsoundComesLast(t *testing.T) {
	other := errors.New("another number")
	v, err := seasons.Compose(seasons.Season{
		Name: "picky", Apply: unchanged, Check: func(int) error { return other },
	})
	require.NoError(t, err)
	v.Enough = ofSizes(1, 1).Enough
	require.Equal(t, other, v.Check(3))
	require.Equal(t, other, v.WithAnyQuorums().Check(3))
}
