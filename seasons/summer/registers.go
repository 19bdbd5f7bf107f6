package summer

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Block is what a process keeps of one register on each disk. It has the highest round that the process has
// read with, the value that it wrote last, and the round of that.
type Block = register.Copy

// Registers implements register.Array on shared disks (Fig. 18).
type Registers struct {
	self   process.ID
	disks  process.Disks[Block]
	config register.Config
	// configurations is nil without Follow.
	configurations Configurations

	instances map[register.Instance]*instance
	floor     register.Instance // All instances below are forgotten.
	next      register.Instance // All instances below are settled.
	highest   register.Instance
	poll      diskPoll
	survey    *survey // Nil if none is in flight.
}

// NewRegisters makes the registers of one process. It uses only Window and Permission of the configuration.
// There are no members and no admission window, because processes do not send each other requests.
func NewRegisters(
	self process.ID, disks process.Disks[Block], config register.Config,
) *Registers {
	return &Registers{
		self: self, disks: disks, config: config,
		instances: map[register.Instance]*instance{}, floor: 1, next: 1,
	}
}

// At returns the register of instance l.
func (r *Registers) At(l register.Instance) register.Register { return r.at(l) }

func (r *Registers) at(l register.Instance) *instance {
	if l < r.floor {
		panic(fmt.Sprintf("summer: instance %d is operated on, but all below %d are forgotten",
			l, r.floor))
	}
	i := r.instances[l]
	if i == nil {
		i = &instance{array: r, instance: l}
		r.instances[l] = i
	}
	return i
}

// Written returns the value of this process's own block if it was written in round k or later.
func (r *Registers) Written(l register.Instance, k register.Round) (register.Value, bool) {
	i := r.instances[l]
	if i == nil || i.own.Written.Less(k) || k.IsZero() {
		return nil, false
	}
	return i.own.Value, true
}

// Highest is the highest instance that this process has used, or has found on the disks.
func (r *Registers) Highest() register.Instance { return r.highest }

// Settle ends the operations in all instances below next. Their blocks stay on the disks, for processes
// that do not know the decisions yet.
func (r *Registers) Settle(next register.Instance) {
	for l := r.next; l < next && len(r.instances) > 0; l++ {
		if i := r.instances[l]; i != nil {
			i.Cancel()
			delete(r.instances, l)
		}
	}
	r.next = max(r.next, next)
	r.skipSettled()
}

// Forget tells that this process will not use any instance below the one given again. The disks remove
// blocks that no process needs.
func (r *Registers) Forget(below register.Instance) {
	r.Settle(below)
	if below > r.floor {
		r.floor = below
		r.release()
	}
}

// Receive ignores all messages: processes communicate through the disks alone.
func (r *Registers) Receive(process.ID, register.Message) bool { return true }

// Restarted does nothing: no operation waits for an answer of another process.
func (r *Registers) Restarted(process.ID) {}

// majority is the number of the disks of an instance after which an operation is done.
func majority(disks []int) int { return process.Majority(len(disks)) }
