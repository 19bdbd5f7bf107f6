package members

import (
	"fmt"
	"slices"

	"paxon/process"
)

// MaxDisks is the highest number of a shared disk. The number of a removed disk is never used again.
const MaxDisks = 999

// DisksIn returns the indexes in Disks of those that are in a state, nil for none.
func (c Configuration) DisksIn(state process.DiskState) (disks []int) {
	for i, d := range c.Disks {
		if d.State == state {
			disks = append(disks, i)
		}
	}
	return disks
}

// applyToDisks returns the Disks of the configuration that the edit makes of c.
func (e Edit) applyToDisks(c Configuration) ([]process.SharedDisk, error) {
	if len(e.AddDisks)+len(e.RemoveDisks) == 0 {
		return c.Disks, nil
	}
	if c.Disks == nil {
		return nil, &EditError{"a change of shared disks", "a cluster of a variant with summer"}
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
		return nil, &EditError{"no disk would be left", "at least one: add another in the same change"}
	}
	return next.Disks, nil
}
