package summer

import (
	"slices"

	"paxon/omega"
	"paxon/process"
)

// incarnation is where Ω finds the registers.
type incarnation struct{ registers *Registers }

// yielding makes a process unfit to lead while it lacks a majority of its disks. Its heartbeats go on, so it
// still elects others (Spring) and learns their decisions.
func (i *incarnation) yielding(roster func() omega.Roster) func() omega.Roster {
	r := i.registers
	if r == nil || roster == nil { // A suite builds Ω alone.
		return roster
	}
	disks, tells := r.disks.(process.Diagnoser)
	if !tells {
		return roster
	}
	return func() omega.Roster {
		own, all := roster(), r.disksOf(r.first())
		needed := majority(all)
		own.Leads = own.Leads && len(slices.DeleteFunc(all, disks.Fails)) >= needed
		return own
	}
}
