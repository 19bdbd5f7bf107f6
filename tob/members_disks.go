package tob

import (
	"slices"

	"paxon/process"
)

// The shared disks of Summer change as members do: each instance has one set. A new disk has nothing to catch
// up on, so an edit changes the set in one step. A removed disk is leaving until every member has all earlier
// instances durably. Any one of them may be the last process alive, and would have to read the disk.

// FoundDisks says that the cluster began with so many shared disks. It must come before New.
func (c *Configurations) FoundDisks(count int) {
	v := &c.view.Value
	v.founding.Disks = make([]process.SharedDisk, count)
	v.current, v.latest = v.founding, v.founding
}

// freesDisks reports whether a disk is leaving.
func freesDisks(c Configuration) bool {
	return c.DisksIn(process.DiskLeaving) != nil
}

// awaitsDisks reports whether a disk that the edit removes is still needed in a configuration that follows
// it.
func awaitsDisks(e Edit, c Configuration) bool {
	needed := func(number int) bool { return c.Disks[number-1].State != process.DiskRetired }
	return slices.ContainsFunc(e.RemoveDisks, needed)
}

// disksFree reports whether the leaving disks may retire.
func (t *TOB) disksFree(c Configuration) bool {
	lacks := func(p process.ID) bool { return !t.holds(p, c) }
	return freesDisks(c) && !slices.ContainsFunc(c.Members, lacks)
}

// retireDisks returns Disks without any that is leaving.
func retireDisks(c Configuration) []process.SharedDisk {
	disks := slices.Clone(c.Disks)
	for _, i := range c.DisksIn(process.DiskLeaving) {
		disks[i].State, disks[i].Path = process.DiskRetired, ""
	}
	return disks
}
