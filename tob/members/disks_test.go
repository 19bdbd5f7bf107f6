package members_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob/members"
)

func TestADiskKeepsItsNumber(t *testing.T) {
	c := ofEpoch(1)
	c.Disks = []process.SharedDisk{{Name: "a"}, {Name: "b"}}
	c = edited(t, c, members.Edit{AddDisks: []process.SharedDisk{{Name: "c"}}, RemoveDisks: []int{1}},
		members.Edit{RemoveDisks: []int{3}})
	require.Equal(t, []process.SharedDisk{
		{Name: "a", State: process.DiskLeaving}, {Name: "b"}, {Name: "c", State: process.DiskLeaving},
	}, c.Disks)
}

func TestARejectedEditOfDisksSaysWhy(t *testing.T) {
	c := ofEpoch(1)
	c.Disks = make([]process.SharedDisk, members.MaxDisks)
	for i := range c.Disks[1:] {
		c.Disks[i+1] = process.SharedDisk{Name: "old", State: process.DiskRetired}
	}
	for want, e := range map[string]members.Edit{
		"disk 0 is to be removed, and is unknown":    {RemoveDisks: []int{0}},
		"disk 1000 is to be removed, and is unknown": {RemoveDisks: []int{1000}},
		"no disk would be left":                      {RemoveDisks: []int{1}},
		"disk 2 is to be added, and is removed":      {AddDisks: []process.SharedDisk{{Name: "old"}}},
		"disk 1000: expected 1 to 999":               {AddDisks: []process.SharedDisk{{Name: "new"}}},
		"a new disk without a name":                  {AddDisks: []process.SharedDisk{{}}},
	} {
		_, err := e.Apply(c)
		require.ErrorContains(t, err, want)
	}
}
