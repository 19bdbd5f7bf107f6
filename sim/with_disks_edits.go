package sim

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/tob"
)

// diskEdit draws an edit of the shared disks. Before, it may take a disk away for good.
func (e *editing) diskEdit(c tob.Configuration) tob.Edit {
	used := c.DisksIn(process.DiskUsed)
	disk := used[e.draws.IntN(len(used))]
	if e.config.Faults.Disks && e.oneIn(2) {
		e.perhapsLose(disk)
	}
	edit, added := tob.Edit{RemoveDisks: []int{disk + 1}}, 1
	switch e.draws.IntN(5) {
	case 0:
		added = 0
	case 1:
		edit.RemoveDisks, added = nil, 2
	case 2, 3:
		edit.RemoveDisks, added = nil, len(used)
		for _, disk := range used {
			edit.RemoveDisks = append(edit.RemoveDisks, disk+1)
		}
	}
	for i := range added {
		name := fmt.Sprintf("d%d.%d", len(e.calls), i)
		edit.AddDisks = append(edit.AddDisks, process.SharedDisk{Name: name})
	}
	return edit
}

func (e *editing) perhapsLose(disk int) {
	before := e.doomed
	if e.doomed |= 1 << disk; !e.disksSuffice(slices.Concat(e.chain, e.possible())) {
		e.doomed = before
		return
	}
	e.record.note(Intervention{Act: ActVanish, Disk: disk + 1})
	e.world.Disks.Lose(disk)
}

// disksSuffice reports whether each configuration keeps a majority of its disks.
func (e *editing) disksSuffice(all []tob.Configuration) bool {
	return !slices.ContainsFunc(all, func(c tob.Configuration) bool {
		used := c.DisksIn(process.DiskUsed)
		kept := slices.DeleteFunc(slices.Clone(used), func(disk int) bool { return e.doomed>>disk&1 == 1 })
		return len(c.Disks) > mostScheduled || used != nil && len(kept) < process.Majority(len(used))
	})
}

// freeDisks takes the disks away for good that an acknowledged edit has removed. It checks MC3 for them.
func (e *editing) freeDisks(call *editCall) {
	for _, number := range call.RemoveDisks {
		in := func(state process.DiskState) int {
			return slices.IndexFunc(e.chain, func(c tob.Configuration) bool {
				return number <= len(c.Disks) && c.Disks[number-1].State == state
			})
		}
		if in(process.DiskRetired) < 0 {
			e.monitor.fail(Free, "%v is acknowledged, but disk %d has not retired", call, number)
			return
		}
		end := e.chain[in(process.DiskLeaving)].From
		for _, p := range e.chain[in(process.DiskRetired)].Members {
			if kept := e.keeps(e.world.Host(p)); kept < end && !e.left[p] {
				e.monitor.fail(Free, "disk %d is said to be free, but %v lacks L%d", number, p, kept)
			}
		}
		e.world.Disks.Lose(number - 1)
	}
}
