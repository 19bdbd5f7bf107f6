package members_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob/members"
)

func TestAConfigurationThatNoEditMakesIsRejected(t *testing.T) {
	_, ok := members.ParseConfiguration(ofEpoch(1).Batch())
	require.True(t, ok)
	for name, spoil := range map[string]func(c *members.Configuration){
		"epoch 0":              func(c *members.Configuration) { c.Epoch = 0 },
		"no members":           func(c *members.Configuration) { c.Members = nil },
		"process 0":            func(c *members.Configuration) { c.Members = ids{0, 2} },
		"descending":           func(c *members.Configuration) { c.Members = ids{3, 2} },
		"a leader beyond":      func(c *members.Configuration) { c.Leader.Process = members.MaxID + 1 },
		"no window":            func(c *members.Configuration) { c.Limits.Window = 0 },
		"no time for a client": func(c *members.Configuration) { c.Limits.ClientIdle = 0 },
		"no clients":           func(c *members.Configuration) { c.Limits.Clients = 0 },
		"a foreign target":     func(c *members.Configuration) { c.Target = ids{4} },
		"a retired member":     func(c *members.Configuration) { c.Retired = ids{2} },
		"no disk in use": func(c *members.Configuration) {
			c.Disks = []process.SharedDisk{{State: process.DiskRetired}}
		},
		"too many lives": func(c *members.Configuration) {
			c.Lives = slices.Repeat([]members.Run{{Process: 2, Incarnation: 2}}, members.MaxID+1)
		},
	} {
		c := ofEpoch(1)
		spoil(&c)
		_, ok := members.ParseConfiguration(c.Batch())
		require.False(t, ok, name)
	}
	later := ofEpoch(1).Batch()
	later[1] = members.LabelledFormat + 1
	_, ok = members.ParseConfiguration(later)
	require.False(t, ok, "the format is a later one")
	_, ok = members.ParseConfiguration(later[2:])
	require.False(t, ok, "the format is missing")
}

func TestASoundTextDoesNotHideANumberOutOfRange(t *testing.T) {
	c := ofEpoch(1)
	c.Homes = []members.Home{{Process: members.MaxID + 1, Address: "there"}}
	_, ok := members.ParseConfiguration(c.Batch())
	require.False(t, ok)
}

func TestAConfigurationIsReadAsItIsWritten(t *testing.T) {
	c := ofEpoch(7).WithOrigin(members.Origin{By: members.Run{Process: 3, Incarnation: 2}, Number: 9})
	c.From, c.Leader = 70, members.Run{Process: 2, Incarnation: 7}
	c.Learners, c.Auxiliaries, c.Target, c.Leaving, c.Retired = ids{300}, ids{4}, ids{2, 300}, ids{5}, ids{6}
	c.Homes = []members.Home{{Process: 1, Address: "a:1", Default: true, Directory: "d"}, {Process: 2}}
	c.Disks = []process.SharedDisk{{State: process.DiskRetired}, {Name: "name", Path: "path"}}
	c.Lives = slices.Repeat([]members.Run{{Process: 2, Incarnation: 2}}, members.MaxID)
	got, ok := members.ParseConfiguration(c.Batch())
	require.True(t, ok)
	require.Equal(t, c, got)

	longer := append(c.Batch(), "rest"...)
	_, ok = members.ParseConfiguration(longer)
	require.False(t, ok)
	got, rest, ok := members.CutConfiguration(longer)
	require.True(t, ok)
	require.Equal(t, c, got)
	require.Equal(t, "rest", string(rest))
}

func TestABodyThatEndsEarlyIsRejected(t *testing.T) {
	const header = 4 // Its last byte is the length of the body.
	c := ofEpoch(1)
	c.Disks = []process.SharedDisk{{Name: "name", Path: "path"}}
	for size := range len(c.Batch()) - header {
		short := c.Batch()[:header+size]
		short[header-1] = byte(size)
		_, ok := members.ParseConfiguration(short)
		require.False(t, ok, "%d bytes", size)
	}
}
