package sim

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// sharedDisks is the medium of a variant whose registers are on disks that all processes share.
type sharedDisks struct{ majorityLeads bool }

func (sharedDisks) disks(asked int) int      { return asked }
func (sharedDisks) equip(*World, tob.Limits) {}
func (sharedDisks) draw(r *runner)           { r.shareDisks() }
func (sharedDisks) replay(p *player)         { p.makeDisks(p.config.Disks, p.sharedDisk) }

func (sharedDisks) found(c *tob.Configuration, disks int) {
	c.Disks = make([]process.SharedDisk, disks)
}

func (sharedDisks) configured(_ seasons.Host, c register.Config) register.Config { return c }

// demandKept does nothing, because the disks keep the decisions. If a member cannot use them, TO1 or TO2
// falls.
func (sharedDisks) demandKept(*editing, process.ID, register.Instance) {}

func (sharedDisks) check(variant string, s Schedule) error {
	if s.Disks == 0 {
		return fmt.Errorf("no disks: expected some, for %s shares them", variant)
	}
	return nil
}

func (m sharedDisks) demand(d *demands) {
	d.waive(AmongStrangers) // It is too rare.
	if d.ofRegisters() {    // No process holds copies.
		d.need(OthersFound)
		d.waive(ReadRefused, WriteRefused, AttemptAgain,
			CopiesRetrieved, CrashedWriting, PutLost, PutKept)
	}
	if d.part == OfBroadcast {
		d.need(DecisionValue, DiskGone)
		d.waive(DecisionReference, StalledLeading)
	}
	if !m.majorityLeads { // A process that hears nobody elects itself.
		d.waive(Leaderless)
	}
}

// shareDisks gives the processes of a run their disks, and draws the faults of these.
func (r *runner) shareDisks() {
	random, count := r.random, r.config.Disks
	r.makeDisks(count, func(disk int) time.Duration {
		if r.healed {
			return r.record.disk(disk, r.within(time.Millisecond))
		}
		return r.stalledDisk(disk) + r.record.disk(disk, r.within(r.faults.disk))
	})
	if !r.config.Faults.Disks || random.IntN(2) == 0 {
		return
	}
	r.scatter(random.IntN(4), r.world.At, r.stallShared)
	r.scatter(random.IntN(4), r.world.At, r.vanish)
	for _, disk := range random.Perm(count)[:random.IntN(count-process.Majority(count)+1)] {
		at := r.within(r.config.Duration)
		r.doomed |= 1 << disk
		r.record.note(Intervention{Act: ActVanish, At: at, Disk: disk + 1})
		r.world.At(at, func() { r.world.Disks.Lose(disk) })
	}
}

// makeDisks makes the shared disks, and latency says how long an operation takes.
func (r *runner) makeDisks(count int, latency func(disk int) time.Duration) {
	r.faults.stalledDisks = make([]time.Duration, max(count, mostScheduled)) // Edits add disks.
	r.world.Disks = NewDisks(r.world, count, latency)
}

// stalledDisk is for how long a shared disk still hangs.
func (r *runner) stalledDisk(disk int) time.Duration { return r.remaining(r.faults.stalledDisks[disk]) }

// stallShared makes a shared disk hang for a while.
func (r *runner) stallShared() {
	disk, length := r.random.IntN(r.config.Disks), r.within(200*time.Millisecond)
	r.record.note(Intervention{Act: ActStall, Disk: disk + 1, For: length})
	r.faults.stalledDisks[disk] = r.world.now + length
}

// vanish takes a shared disk away for a while.
func (r *runner) vanish() {
	disk := r.random.IntN(r.config.Disks)
	length := min(r.within(150*time.Millisecond), max(0, r.config.Duration-r.world.now))
	r.record.note(Intervention{Act: ActVanish, Disk: disk + 1, For: max(length, 1)})
	r.takeDisk(disk, length)
}

// takeDisk takes a shared disk away, and gives it back after a while.
func (r *runner) takeDisk(disk int, length time.Duration) {
	r.world.Disks.Vanish(disk, true)
	r.world.At(length, func() { r.world.Disks.Vanish(disk, false) })
	r.world.events.agenda.plan(Intervention{Act: ActMend, Disk: disk + 1}, 0)
}
