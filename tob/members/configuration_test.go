package members_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob/members"
)

type ids = []process.ID

func ofEpoch(epoch uint64) members.Configuration {
	return members.Configuration{
		Epoch: epoch, Members: ids{1, 2, 3}, Limits: members.Agreed{Window: 2, ClientIdle: 1000, Clients: 4},
	}
}

func TestRolesInAConfiguration(t *testing.T) {
	c := members.Configuration{
		Members: ids{1, 2}, Learners: ids{3}, Auxiliaries: ids{4}, Leaving: ids{5}, Target: ids{1, 3},
	}
	roles := []string{"member ", "member leaving", "learner member", "auxiliary ", "leaving ", " "}
	for i, want := range roles {
		role, becomes := c.Role(process.ID(i + 1))
		require.Equal(t, want, role+" "+becomes)
	}
}

func TestAConfigurationShowsItsDisksOnceTheyHaveChanged(t *testing.T) {
	c := ofEpoch(1)
	c.Disks = make([]process.SharedDisk, 1)
	require.NotContains(t, c.String(), "disks=")
	c.Disks[0].Name = "named"
	require.Contains(t, c.String(), "disks=1:")
}

func TestAConfigurationShowsTheListsThatItHas(t *testing.T) {
	c := ofEpoch(2)
	c.Learners, c.Lives = ids{4}, []members.Run{{Process: 2, Incarnation: 3}}
	c.Disks = []process.SharedDisk{{}, {State: process.DiskLeaving}}
	require.Equal(t, "epoch 2: members=[p1 p2 p3] learners=[p4] p2=life3 disks=1:used,2:leaving", c.String())
}

func TestTheAcceptorsHaveFewerAuxiliariesThanMembers(t *testing.T) {
	c := ofEpoch(1)
	require.Equal(t, ids{1, 2, 3}, c.Acceptors())
	c.Auxiliaries = ids{4, 5, 6}
	require.Equal(t, ids{1, 2, 3, 4, 5}, c.Acceptors())
}

func TestAJoinerMayLeadOnlyAlone(t *testing.T) {
	c := members.Configuration{Members: ids{1}, Learners: ids{2, 3}, Target: ids{2}}
	require.True(t, c.MayLead(1, false))
	require.False(t, c.MayLead(2, false))
	require.True(t, c.MayLead(2, true))
	require.False(t, c.MayLead(3, true))
}

func TestAProcessWithoutAnEntryHasNoAddressAndItsFirstLife(t *testing.T) {
	home := members.Home{Process: 2, Address: "there"}
	c := members.Configuration{Homes: []members.Home{home}}
	c.Lives = []members.Run{{Process: 2, Incarnation: 3}}
	require.Equal(t, home, c.Home(2))
	require.EqualValues(t, 3, c.Life(2))
	require.Equal(t, members.Home{Process: 1}, c.Home(1))
	require.EqualValues(t, 1, c.Life(1))
}
