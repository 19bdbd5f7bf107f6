package grant

import (
	"paxon/process"
	"paxon/register"
)

// instance is the register of one instance, as this process operates on it.
type instance struct {
	array     *registers
	l         register.Instance
	operation *operation // Nil if none is in flight.
}

// operation is a read or a write in flight.
type operation struct {
	instance *instance
	tenure   *tenure
	block    register.Copy // To store, or the highest one that was loaded.
	finished int           // How many regions have done their part.
	cancels  []func()      // They cancel the requests to the regions.
	done     func(v register.Value, ok bool, higher register.Round)
}

// Read revokes before it loads: trap D3. It revokes even within a tenure, which may have ended unnoticed.
func (i *instance) Read(k register.Round, done func(v register.Value, ok bool, higher register.Round)) {
	o := i.begin(k, done)
	for region := range o.tenure.grants {
		o.revoke(region, func(top register.Instance) {
			if top < i.l {
				o.count()
			} else {
				o.add(i.array.regions.Read(region, uint64(i.l), o.loaded))
			}
		})
	}
}

func (i *instance) Write(k register.Round, v register.Value, done func(ok bool, higher register.Round)) {
	o := i.begin(k, func(_ register.Value, ok bool, higher register.Round) { done(ok, higher) })
	o.block = register.Copy{Written: k, Value: v}
	for region, g := range o.tenure.grants {
		if g.given {
			o.store(region)
		} else {
			o.revoke(region, func(register.Instance) { o.store(region) })
		}
	}
}

func (i *instance) Cancel() {
	if o := i.operation; o != nil {
		i.operation = nil
		for _, cancel := range o.cancels {
			cancel()
		}
	}
}

func (i *instance) Permitted() bool { return false }

func (i *instance) begin(k register.Round, done func(register.Value, bool, register.Round)) *operation {
	i.Cancel()
	i.array.highest = max(i.array.highest, i.l)
	i.operation = &operation{instance: i, tenure: i.array.enter(k), done: done}
	return i.operation
}

func (o *operation) add(cancel func()) { o.cancels = append(o.cancels, cancel) }

// revoke takes the permission of a region and goes on, or aborts.
func (o *operation) revoke(region int, then func(top register.Instance)) {
	regions, key := o.instance.array.regions, uint64(o.instance.l)
	o.add(regions.Revoke(region, key, o.tenure.round, func(holder register.Round, top uint64) {
		if holder != o.tenure.round {
			o.abort(holder)
			return
		}
		if g := &o.tenure.grants[region]; !g.given {
			*g = granted{true, register.Instance(top)}
		}
		then(register.Instance(top))
	}))
}

func (o *operation) store(region int) {
	o.add(o.instance.array.regions.Store(region, uint64(o.instance.l), o.block, func(holder register.Round) {
		if holder != o.tenure.round {
			o.abort(holder)
		} else {
			o.count()
		}
	}))
}

func (o *operation) loaded(blocks []process.Block[register.Copy]) {
	for _, b := range blocks {
		if o.block.Written.Less(b.Block.Written) {
			o.block = b.Block
		}
	}
	if o.tenure.round.Less(o.block.Written) {
		o.abort(o.block.Written)
	} else {
		o.count()
	}
}

// count commits the operation once a majority of the regions has done its part.
func (o *operation) count() {
	if o.finished++; o.finished == o.instance.array.majority() {
		o.instance.Cancel()
		o.done(o.block.Value, true, register.Round{})
	}
}

func (o *operation) abort(higher register.Round) {
	o.instance.array.lostTo = o.instance.array.lostTo.Max(higher)
	o.instance.Cancel()
	o.done(nil, false, higher)
}
