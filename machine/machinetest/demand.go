package machinetest

import (
	"slices"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// demand checks all that must hold in the end. Each step may take sim.Config.Bound.
func (c *cluster) demand() {
	if !c.settle() {
		return
	}
	if r := c.outlast(func(r *rig.Replica) bool { return first(r) < c.asked[r] }); r != nil {
		r.Audit(c.asked[r])
	}
	for _, p := range c.keepers {
		c.read(p)
	}
	before := c.delivered()
	if !c.grow(c.rig.Part.RetainBytes/8, 0) {
		return
	}
	c.pass(moment / 2) // Each part notes the size of its history, as it does after an eighth of RetainBytes.
	bytes := max(c.rig.Part.ImageBytes, c.rig.Part.RetainBytes, int64(c.commands))
	if c.config.Variant.Liars != nil {
		bytes = max(bytes, int64(len(c.World.All()))*replica.AskBytes)
	}
	if !c.grow(bytes, c.Limits.CheckpointBatches) {
		return
	}
	c.outlast(func(r *rig.Replica) bool {
		return first(r) < before || len(r.Folder().Images) > rig.MostImages
	})
	for r := range c.up() {
		r.Audit(before)
	}
	c.Checks(rig.Detection)
	if r := c.outlast(c.outvoted); r != nil {
		c.Fail(rig.Detection, "%v differs from a majority, but has not stopped", r.Self())
	}
}

// grow submits commands at all replicas, until the history has grown by so many bytes and instances.
func (c *cluster) grow(bytes int64, instances uint64) (ok bool) {
	end := c.delivered() + register.Instance(max(uint64(bytes/state.InstanceBytes), instances)+1)
	for c.delivered() < end {
		p := c.keepers[c.commands%len(c.keepers)]
		if c.submit(p, nil, c.entry(state.Ticket{})); !c.settle() || c.find((*rig.Replica).Serving) == nil {
			return false
		}
	}
	return true
}

// settle waits until all replicas have applied all instances, and answered all calls.
func (c *cluster) settle() bool {
	c.Checks(Progress)
	r := c.outlast(func(r *rig.Replica) bool {
		return c.waiting[r] > 0 || !r.Serving() && !r.Stopped() || r.Applied() < c.delivered()
	})
	if r != nil {
		c.Fail(Progress, "%v has %d calls waiting, is at L%d of L%d, and keeps L%d to below L%d",
			r.Self(), c.waiting[r], r.Applied(), c.delivered(), first(r), r.Part().TOB().Next())
	}
	return r == nil && c.Await(0, func() bool { return true }) // Await fails once a violation ends the run.
}

// outlast waits until no replica is wrong. It returns one that still is after the bound.
func (c *cluster) outlast(wrong func(r *rig.Replica) bool) *rig.Replica {
	c.Await(c.config.Bound, func() bool { return c.find(wrong) == nil })
	return c.find(wrong)
}

func (c *cluster) find(is func(r *rig.Replica) bool) *rig.Replica {
	for r := range c.up() {
		if is(r) {
			return r
		}
	}
	return nil
}

// delivered is the first instance that no replica which is up has delivered.
func (c *cluster) delivered() (next register.Instance) {
	for r := range c.up() {
		next = max(next, r.Part().TOB().Next())
	}
	return next
}

// outvoted reports whether a replica runs, although a majority of the members has other results. One
// member alone is too few.
func (c *cluster) outvoted(r *rig.Replica) bool {
	members, others := c.correct(r.Part().TOB().Configurations.Latest().Members), 0
	for o := range c.up() {
		if slices.Contains(members, o.Self()) && o.Ledger().Stained() != r.Ledger().Stained() {
			others++
		}
	}
	return !r.Stopped() && others >= max(process.Majority(len(members)), 2)
}

// first is the oldest instance in the history of a replica.
func first(r *rig.Replica) register.Instance {
	l, _ := r.Part().TOB().History.Bounds()
	return l
}
