package sim

import (
	"slices"

	"paxon/process"
	"paxon/tob"
)

// The assumptions of a variant must hold in each configuration that is needed, or may still come. A run makes
// no crash and no edit after which they would not.

// outage has a bit for each process that has ever crashed, and for each that is down for good.
type outage struct {
	crashed, dead uint64
	incarnations  [mostScheduled + 1]process.Incarnation // Of a process that has crashed, and is up again.
}

func (o outage) with(p process.ID, dead bool) outage {
	o.incarnations[p] = 0
	if o.crashed |= 1 << p; dead {
		o.dead |= 1 << p
	}
	return o
}

// outage is that of the run so far. A process that has left is no fault.
func (e *editing) outage() (o outage) {
	for _, p := range e.world.all {
		if e.world.Host(p).stopping != nil { // Its crash is certain.
			o = o.with(p, e.gone[p] || !e.plan.recovers)
		} else if e.crashed[p] {
			o = o.with(p, e.gone[p])
			if h := e.world.Host(p); h.up {
				o.incarnations[p] = h.incarnation
			}
		}
	}
	return o
}

func (e *editing) tolerated(all []tob.Configuration, o outage) bool {
	fails := func(c tob.Configuration) bool { return !e.plan.membership.tolerates(&e.plan.tolerance, c, o) }
	return e.disksSuffice(all) && !slices.ContainsFunc(all, fails)
}

// permitted reports whether the faults so far allow every configuration that may come of an edit.
func (e *editing) permitted(call *editCall) bool {
	return e.waitsForDemotions(call) || e.tolerated(e.possible(call), e.outage())
}

// mostOpen bounds the edits that may still be decided, because possible tries them in all orders.
const mostOpen = 4

// open lists the edits that may still be decided.
func (e *editing) open() []*editCall {
	return slices.DeleteFunc(slices.Clone(e.calls), func(c *editCall) bool { return c.closed })
}

// needed is chain.needed, and the configuration before. That has the same members, but perhaps in earlier
// lives. It ends at an epoch whose members are known to hold all earlier instances.
func (e *editing) needed() chain { return e.chain[max(e.held, len(e.chain)-len(e.chain.needed())-1):] }

// possible lists the configurations that are needed, and all that the open edits and some more may lead to.
func (e *editing) possible(more ...*editCall) []tob.Configuration {
	all := slices.Clone(e.needed())
	var visit func(c tob.Configuration, calls []*editCall)
	visit = func(c tob.Configuration, calls []*editCall) {
		all = append(all, e.plan.membership.stages(c)...)
		for i, call := range calls {
			for _, next := range outcomes(call.Edit, c) {
				if e.plan.fits(next) == nil {
					visit(next, slices.Delete(slices.Clone(calls), i, i+1))
				}
			}
		}
	}
	visit(e.chain.latest(), append(e.open(), more...))
	return all
}

// outcomes lists what an edit may make of a configuration. The removal of a newcomer calls a replacement off,
// unless the leader has completed that first. It then removes a member, and leads to other members.
func outcomes(edit tob.Edit, c tob.Configuration) []tob.Configuration {
	early, err := edit.Apply(c)
	if err != nil {
		return nil
	}
	dropped := bitsOf(c.Members) &^ bitsOf(c.Goal()) &^ bitsOf(c.Learners)
	c.Leaving = processesOf(bitsOf(c.Leaving) | dropped) // The edit may still name them.
	c.Members, c.Learners, c.Target = c.Goal(), processesOf(bitsOf(c.Learners)&^bitsOf(c.Target)), nil
	if late, err := edit.Apply(c); err == nil && !slices.Equal(late.Goal(), early.Goal()) {
		return []tob.Configuration{early, late}
	}
	return []tob.Configuration{early}
}
