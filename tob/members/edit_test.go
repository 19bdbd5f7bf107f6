package members_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob/members"
)

func TestAnEditMayUseTheLargestValues(t *testing.T) {
	c := ofEpoch(1)
	c.Members, c.Disks = ids{2, members.MaxID}, make([]process.SharedDisk, members.MaxDisks-1)
	c.Disks[0].Name = "first"
	next, err := members.Edit{
		Add: ids{members.MaxID}, Limits: members.Agreed{Window: members.MaxWindow},
		AddDisks: []process.SharedDisk{{Name: "first"}, {Name: "last"}},
	}.Apply(c)
	require.NoError(t, err)
	require.Len(t, next.Disks, members.MaxDisks)
}

// edited returns the configuration that some edits make of c.
func edited(t *testing.T, c members.Configuration, edits ...members.Edit) members.Configuration {
	t.Helper()
	for _, e := range edits {
		var err error
		c, err = e.Apply(c)
		require.NoError(t, err)
	}
	return c
}

func TestAnEditGivesEachProcessItsRole(t *testing.T) {
	c := ofEpoch(1)
	c.Learners = ids{4}
	for want, e := range map[string]members.Edit{
		"learners=[p4]":                         {Add: ids{1}},
		"learners=[p4] target=[p1 p2 p3 p4]":    {Add: ids{4}},
		"learners=[p4 p5] target=[p1 p2 p3 p5]": {Add: ids{5}},
		"learners=[p3 p4] target=[p1 p2]":       {Learn: ids{3}},
		"learners=[p4] target=[p1 p2]":          {Remove: ids{3}},
		"leaving=[p4]":                          {Remove: ids{4}},
		"learners=[p4] auxiliaries=[p5]":        {Assist: ids{5}},
	} {
		require.Equal(t, "epoch 2: members=[p1 p2 p3] "+want, edited(t, c, e).String())
	}
}

func TestAnEditKeepsWhatItDoesNotName(t *testing.T) {
	c := ofEpoch(1)
	c.Homes = []members.Home{{Process: 1, Address: "a", Default: true}, {Process: 2, Default: true}}
	c.Retired = ids{4}
	c = edited(t, c, members.Edit{Leader: 3, Addresses: map[process.ID]string{2: "b"}},
		members.Edit{Limits: members.Agreed{Window: 9}, Remove: ids{4}})
	require.Equal(t, members.Configuration{
		Epoch: 3, Members: ids{1, 2, 3}, Retired: ids{4}, Leader: members.Run{Process: 3},
		Homes:  []members.Home{{Process: 1, Address: "a", Default: true}, {Process: 2, Address: "b"}},
		Limits: members.Agreed{Window: 9, ClientIdle: 1000, Clients: 4},
	}, c)
}

func TestARejectedEditSaysWhy(t *testing.T) {
	c := ofEpoch(1)
	c.Auxiliaries, c.Retired = ids{4}, ids{5}
	for want, e := range map[string]members.Edit{
		"a number that was never used, such as 6": {Add: ids{5}},
		"no member would be left":                 {Remove: ids{1, 2, 3}},
		"p7 is to be removed, and is unknown":     {Remove: ids{7}},
		"p6 has two roles at once":                {Add: ids{6}, Learn: ids{6}},
		"process 0: expected numbers from 1":      {Add: ids{0}},
		"process 1000: expected numbers from 1":   {Add: ids{1000}},
		"p6 is to lead":                           {Learn: ids{6}, Leader: 6},
		"a window of 1025: expected 1 to 1024":    {Limits: members.Agreed{Window: 1025}},
		"-1 clients":                              {Limits: members.Agreed{Clients: -1}},
		"p3 keeps a history":                      {Assist: ids{3}},
		"p4 is an auxiliary":                      {Learn: ids{4}},
		"a change of shared disks":                {RemoveDisks: []int{1}},
	} {
		_, err := e.Apply(c)
		require.ErrorContains(t, err, want)
	}
	_, err := members.Edit{}.Apply(members.Configuration{})
	require.ErrorContains(t, err, "this process knows no members yet")
	_, err = members.Edit{}.Apply(members.Configuration{Members: ids{1000}})
	require.ErrorContains(t, err, "the cluster has p1000")
}
