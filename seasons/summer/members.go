package summer

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Configurations are those that a process has delivered: see tob.Configurations.
type Configurations interface {
	Current() tob.Configuration
	Latest() tob.Configuration
	Subscribe(changed func())
}

// Follow makes the registers and their disks follow the configurations. It must come before any other call.
func (r *Registers) Follow(c Configurations) {
	r.configurations = c
	c.Subscribe(r.release)
}

// admitted reports whether this process may use the disks. A newcomer must first deliver the configuration
// that adds it. Blocks of earlier instances are not kept for it, and may have gone without a fence.
func (r *Registers) admitted() bool {
	return r.configurations == nil || slices.Contains(r.configurations.Current().Processes(), r.self)
}

// first is the first instance that is not known to be decided. It is above next while a newcomer copies the
// history.
func (r *Registers) first() register.Instance {
	if r.configurations == nil {
		return r.next
	}
	return max(r.next, r.configurations.Current().From)
}

// disksOf returns the disks of an instance from first on. Beyond the window they are a guess.
func (r *Registers) disksOf(l register.Instance) []int {
	var c tob.Configuration
	if r.configurations != nil {
		if c = r.configurations.Latest(); l < c.From {
			c = r.configurations.Current()
		}
	}
	if c.Disks == nil {
		c.Disks = make([]process.SharedDisk, r.disks.Count())
	}
	return c.DisksIn(process.DiskUsed)
}

// release tells the disks which processes there are, and which blocks this one has forgotten. A restart
// forgets before the subscribers hear of the stored configurations, so they are asked anew each time.
func (r *Registers) release() {
	if !r.admitted() {
		return
	}
	if disks, ok := r.disks.(process.Sharer); ok && r.configurations != nil {
		latest := r.configurations.Latest()
		disks.Share(process.Sharing{
			Changed: latest.Epoch > 0, Processes: latest.Processes(),
			Retired: latest.Retired, From: uint64(r.configurations.Current().From), Disks: latest.Disks,
		})
	}
	if r.floor > 1 {
		r.disks.Forget(uint64(r.floor))
	}
}

// editing adapts the edits to the disks of a host.
func editing(e tob.Editing, disks process.Disks[Block]) tob.Editing {
	if _, ok := disks.(process.Sharer); !ok {
		fits := e.Fits
		e.Fits = func(c tob.Configuration) error {
			if fits != nil && fits(c) != nil {
				return fits(c)
			}
			return &tob.EditError{
				Came: fmt.Sprintf("a change on shared disks of type %T", disks), Expected: "a process.Sharer",
			}
		}
	}
	return e
}
