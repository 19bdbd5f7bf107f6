package members_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob/members"
)

func TestAnEditOfAReplacementThatWaits(t *testing.T) {
	c := edited(t, ofEpoch(1), members.Edit{Add: ids{4}, Remove: ids{2}})
	require.Equal(t, ids{4}, c.Joiners())
	for _, row := range []struct {
		edit      members.Edit
		overlooks ids
		want      string
	}{
		{members.Edit{Cancel: true}, nil, "leaving=[p4]"},
		{members.Edit{Remove: ids{4}}, nil, "leaving=[p4]"},
		{members.Edit{Learn: ids{4}}, nil, "learners=[p4]"},
		{members.Edit{Remove: ids{2, 4}}, nil, "target=[p1 p3] leaving=[p4]"},
		{members.Edit{Remove: ids{3}}, ids{2}, "learners=[p4] target=[p1 p4]"},
		{members.Edit{Add: ids{5}, Remove: ids{4}}, ids{2}, "learners=[p5] target=[p1 p3 p5] leaving=[p4]"},
	} {
		require.Equal(t, row.overlooks, row.edit.Overlooks(c), "%+v", row.edit)
		require.Equal(t, "epoch 3: members=[p1 p2 p3] "+row.want, edited(t, c, row.edit).String())
	}
}

func TestCancelKeepsAJoinerThatHadARole(t *testing.T) {
	c := edited(t, ofEpoch(1), members.Edit{Add: ids{4, 5, 6}})
	c.Homes = []members.Home{{Process: 4, Directory: "d"}, {Process: 5, Default: true}}
	require.Equal(t, "epoch 3: members=[p1 p2 p3] learners=[p4 p5] leaving=[p6]",
		edited(t, c, members.Edit{Cancel: true}).String())
	c.Auxiliaries = ids{7}
	require.Equal(t, ids{1, 2, 3, 4, 5}, edited(t, c, members.Edit{Cancel: true}).Target)
}
