package summer

import (
	"slices"

	"paxon/process"
	"paxon/register"
)

// instance is the register of one instance as this process operates on it.
type instance struct {
	array    *Registers
	instance register.Instance

	own       Block      // The block that this process wrote last on every disk, or is writing.
	retrieved []int      // The blocks of earlier incarnations on these disks are merged into own.
	operation *operation // The operation in flight, nil if none.
	permitted bool       // The last operation was a write that committed with permission.
}

// operation is a read or a write in flight, or the retrieval before it.
type operation struct {
	round  register.Round
	writes bool
	value  register.Value // To write.
	done   func(v register.Value, ok bool, higher register.Round)

	disks     []int    // Those of the instance.
	finished  int      // How many disks have finished the present step.
	best      Block    // Of the blocks read, one with the highest write round.
	permitted bool     // No disk so far has spoken against permission.
	cancels   []func() // They cancel the requests to the disks.
}

// Read is read(k) (Fig. 18, lines 3–7).
func (i *instance) Read(
	k register.Round, done func(v register.Value, ok bool, higher register.Round),
) {
	i.begin(&operation{round: k, done: done})
}

// Write is write(k, v) (lines 8–11).
func (i *instance) Write(
	k register.Round, v register.Value, done func(ok bool, higher register.Round),
) {
	i.begin(&operation{
		round: k, writes: true, value: v,
		done: func(_ register.Value, ok bool, higher register.Round) { done(ok, higher) },
	})
}

// Permitted reports whether the last write committed with permission for instance + Window.
func (i *instance) Permitted() bool { return i.permitted }

// Cancel ends the operation in flight.
func (i *instance) Cancel() {
	if i.operation != nil {
		i.operation.stop()
		i.operation = nil
	}
}

func (o *operation) stop() {
	for _, cancel := range o.cancels {
		cancel()
	}
	o.cancels = nil
}

func (i *instance) begin(o *operation) {
	i.Cancel()
	i.array.highest = max(i.array.highest, i.instance)
	i.operation, i.permitted, o.disks = o, false, i.array.disksOf(i.instance)
	if slices.Equal(i.retrieved, o.disks) {
		i.perform(o)
		return
	}
	i.retrieve(o)
}

// retrieve is "upon recovery" (lines 12–14), done when the instance is first used. It merges the process's
// own blocks on a majority of the disks. The highest read round and the highest write round may come from
// different blocks.
func (i *instance) retrieve(o *operation) {
	for _, disk := range o.disks {
		i.read(o, disk, i.instance, func(blocks []process.Block[Block]) {
			for _, b := range blocks {
				if b.Owner == i.array.self {
					i.own = merge(i.own, b.Block)
				}
			}
			o.finished++
			if o.finished == majority(o.disks) {
				o.stop()
				o.finished, i.retrieved = 0, o.disks
				i.perform(o)
			}
		})
	}
}

func merge(a, b Block) Block {
	if a.Written.Less(b.Written) {
		a.Written, a.Value = b.Written, b.Value
	}
	if a.Read.Less(b.Read) {
		a.Read = b.Read
	}
	return a
}

// perform writes the block on every disk and then, disk by disk, reads the blocks of all. Of two operations
// on one disk, at least one sees the other. If the process's own block has a higher round, it stays as it
// is. The operation then reads this round, and aborts.
func (i *instance) perform(o *operation) {
	o.permitted = o.writes && i.array.config.Permission && i.own.Written.IsZero()
	if !o.round.Less(highest(i.own)) {
		i.own.Read = o.round
		if o.writes {
			i.own.Written, i.own.Value = o.round, o.value
		}
	}
	for _, disk := range o.disks {
		cancel := i.array.disks.Write(disk, uint64(i.instance), i.own, func() {
			i.read(o, disk, i.instance, func(blocks []process.Block[Block]) {
				i.see(o, disk, blocks)
			})
		})
		o.cancels = append(o.cancels, cancel)
	}
}

// read reads the blocks of an instance on a disk, for an operation.
func (i *instance) read(
	o *operation, disk int, l register.Instance, done func(blocks []process.Block[Block]),
) {
	o.cancels = append(o.cancels, i.array.disks.Read(disk, uint64(l), done))
}

// see takes the blocks of a disk, read after this process's own was written there (lines 6–7 and 11).
func (i *instance) see(o *operation, disk int, blocks []process.Block[Block]) {
	for _, b := range blocks {
		if above := highest(b.Block); o.round.Less(above) {
			i.finish(false, above)
			return
		}
		if o.best.Written.Less(b.Block.Written) {
			o.best = b.Block
		}
		if b.Owner != i.array.self && !b.Block.Written.IsZero() {
			o.permitted = false
		}
	}
	if o.permitted {
		i.read(o, disk, i.ahead(), func(blocks []process.Block[Block]) {
			o.permitted = o.permitted && len(blocks) == 0
			i.finishDisk(o)
		})
		return
	}
	i.finishDisk(o)
}

// ahead is the instance that permission is for.
func (i *instance) ahead() register.Instance {
	return i.instance + i.array.config.WindowAt(i.instance)
}

// finishDisk counts a disk on which the operation is done.
func (i *instance) finishDisk(o *operation) {
	o.finished++
	if o.finished == majority(o.disks) {
		i.finish(true, register.Round{})
	}
}

// finish ends the operation in flight. With permission, a majority of the disks has no block of the
// instance ahead, not even one of this process. So there is nothing to retrieve for that instance, unless it
// has other disks. An own operation there may not have reached the disks yet, so it is asked for as well.
func (i *instance) finish(ok bool, above register.Round) {
	o := i.operation
	i.Cancel()
	if ok && o.permitted {
		ahead := i.array.at(i.ahead())
		i.permitted = highest(ahead.own).IsZero() && ahead.operation == nil
		if i.permitted {
			ahead.retrieved = o.disks
		}
	}
	if !ok {
		o.best = Block{}
	}
	o.done(o.best.Value, ok, above)
}

// highest is the highest round of a block.
func highest(b Block) register.Round {
	if b.Read.Less(b.Written) {
		return b.Written
	}
	return b.Read
}
