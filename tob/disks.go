package tob

import (
	"fmt"
	"slices"

	"paxon/process"
)

// The shared disks of Summer change as members do: each instance has one set. A new disk has nothing to catch
// up on, so an edit changes the set in one step. A removed disk is leaving until every member has all earlier
// instances durably. Any one of them may be the last process alive, and would have to read the disk.

// MaxDisks is the highest number of a shared disk. The number of a removed disk is never used again.
const MaxDisks = 999

// FoundDisks says that the cluster began with so many shared disks. It must come before New.
func (c *Configurations) FoundDisks(count int) {
	v := &c.view.Value
	v.founding.Disks = make([]process.SharedDisk, count)
	v.current, v.latest = v.founding, v.founding
}

// DisksIn returns the indexes in Disks of those that are in a state, nil for none.
func (c Configuration) DisksIn(state process.DiskState) (disks []int) {
	for i, d := range c.Disks {
		if d.State == state {
			disks = append(disks, i)
		}
	}
	return disks
}

// freesDisks reports whether a disk is leaving.
func (c Configuration) freesDisks() bool {
	return c.DisksIn(process.DiskLeaving) != nil
}

// applyToDisks returns the Disks of the configuration that the edit makes of c.
func (e Edit) applyToDisks(c Configuration) ([]process.SharedDisk, error) {
	if len(e.AddDisks)+len(e.RemoveDisks) == 0 {
		return c.Disks, nil
	}
	if c.Disks == nil {
		return nil, &EditError{"an edit of shared disks", "a cluster of a variant with summer"}
	}
	next := Configuration{Disks: slices.Clone(c.Disks)}
	for _, number := range e.RemoveDisks {
		if number < 1 || number > len(c.Disks) {
			return nil, &EditError{
				fmt.Sprintf("disk %d is to be removed, and is unknown", number),
				fmt.Sprintf("1 to %d", len(c.Disks)),
			}
		}
		d := &next.Disks[number-1]
		d.State = max(d.State, process.DiskLeaving)
	}
	for _, d := range e.AddDisks {
		i := slices.IndexFunc(next.Disks, func(o process.SharedDisk) bool { return o.Name == d.Name })
		switch {
		case d.Name == "":
			return nil, &EditError{"a new disk without a name", "a name that no other disk has"}
		case i < 0:
			next.Disks = append(next.Disks, process.SharedDisk{Name: d.Name, Path: d.Path})
		case next.Disks[i].State != process.DiskUsed:
			return nil, &EditError{
				fmt.Sprintf("disk %d is to be added, and is removed", i+1),
				"a new disk: empty it once it has retired",
			}
		}
	}
	switch {
	case len(next.Disks) > MaxDisks:
		return nil, &EditError{fmt.Sprintf("disk %d", len(next.Disks)), fmt.Sprintf("1 to %d", MaxDisks)}
	case next.DisksIn(process.DiskUsed) == nil:
		return nil, &EditError{"no disk would be left", "at least one: add another in the same edit"}
	}
	return next.Disks, nil
}

// awaitsDisks reports whether a disk that the edit removes is still needed in a configuration that follows
// it.
func (e Edit) awaitsDisks(c Configuration) bool {
	needed := func(number int) bool { return c.Disks[number-1].State != process.DiskRetired }
	return slices.ContainsFunc(e.RemoveDisks, needed)
}

// disksFree reports whether the leaving disks may retire.
func (t *TOB) disksFree(c Configuration) bool {
	lacks := func(p process.ID) bool { return !t.holds(p, c) }
	return c.freesDisks() && !slices.ContainsFunc(c.Members, lacks)
}

// retireDisks returns Disks without any that is leaving.
func (c Configuration) retireDisks() []process.SharedDisk {
	disks := slices.Clone(c.Disks)
	for _, i := range c.DisksIn(process.DiskLeaving) {
		disks[i].State, disks[i].Path = process.DiskRetired, ""
	}
	return disks
}
