package summer

import (
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// dropping is a history that takes the process's blocks along when it drops instances that a peer lacks.
type dropping struct {
	tob.History
	disks     process.Dropper
	broadcast *tob.TOB
}

// Truncate implements tob.History. Instances that all processes have need no Drop: Forget removes them.
//
// The blocks of an instance stay until a majority of the members has it. Until then they may be all that is
// left of it when this process fails. A later Truncate drops them.
func (d *dropping) Truncate(below register.Instance) {
	d.History.Truncate(below)
	below = min(below, d.broadcast.StableAtMajority())
	if p, stable := d.broadcast.Slowest(); p != 0 && stable < below {
		d.disks.Drop(uint64(below))
	}
}

// history returns d, as a tob.Beginner if the wrapped history is one.
func (d *dropping) history() tob.History {
	b, ok := d.History.(tob.Beginner)
	if !ok {
		return d
	}
	return struct {
		tob.History
		tob.Beginner
	}{d, b}
}
