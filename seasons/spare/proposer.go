package spare

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/seasons"
)

// proposer is the links of the registers at one process.
type proposer struct {
	*reluctant.Net[register.Message]
	clock    process.Clock
	patience time.Duration
	config   register.Config
	policy   Policy
	roles    *seasons.Roles
	ordered  bool // The host has Host.Ordered, so its links may be full.

	order      order
	operations []*operation // The last one of each instance that is not settled.
}

// request identifies a READ or a WRITE.
type request struct {
	instance register.Instance
	round    register.Round
	reading  bool
}

// operation is a read or a write of this process.
type operation struct {
	request
	value      register.Value    // Of a write.
	substitute register.Message  // Nil if spare acceptors get nothing.
	spare      []process.ID      // The acceptors that were not asked.
	awaited    []process.ID      // The acceptors that were asked first, and have not acknowledged.
	silent     []process.ID      // Those of them that have acknowledged nothing since the time-out began.
	held       retransmit.Ticket // Of a request to a spare acceptor. The register cancels it when it returns.
	stop       func()            // Cancels the time-out. Nil if no acceptor was spare.
	doubts     process.Derived[[]process.ID]
}

func requestOf(m register.Message) (r request, ok bool) {
	switch m := m.(type) {
	case register.Read:
		return request{m.Instance, m.Round, true}, true
	case register.Write:
		return request{m.Instance, m.Round, false}, true
	}
	return r, false
}

// SSend holds back a request to a spare acceptor.
func (p *proposer) SSend(to process.ID, m register.Message) retransmit.Ticket {
	r, ok := requestOf(m)
	if !ok {
		return p.Net.SSend(to, m)
	}
	o := p.find(r)
	if o == nil {
		o = p.begin(r, m)
	}
	if !slices.Contains(o.spare, to) {
		return p.Net.SSend(to, m)
	}
	if o.substitute != nil {
		p.Send(to, o.substitute)
	}
	o.held = p.Hold(to, m)
	return o.held
}

// begin picks the acceptors of a new operation, and starts its time-out.
func (p *proposer) begin(r request, m register.Message) *operation {
	p.drop(r.instance, r.instance+1)
	members := p.config.Members(r.instance)
	asked := p.order.pick(members, func(some []process.ID) bool {
		return p.policy.Enough(p.config, r.instance, r.reading, some...)
	})
	o := &operation{request: r, spare: without(members, asked...), awaited: asked}
	o.doubts.Value = p.order.avoided.Value
	p.operations = append(p.operations, o)
	if len(o.spare) == 0 {
		return o
	}
	if write, ok := m.(register.Write); ok {
		o.value = write.Value
		if p.policy.Substitute != nil {
			o.substitute = p.policy.Substitute(write)
		}
	}
	p.watch(o)
	return o
}

// byteTime is how long a copy of a byte may take on a full link. It stands for 8 Mbit/s.
const byteTime = time.Microsecond

// watch starts the time-out of an operation. A request may wait in a full link, where the copies for spare
// acceptors that do not learn would take the bandwidth of the others. So these are asked only if an awaited
// acceptor has not answered any request, in a time that suffices for the longest value.
func (p *proposer) watch(o *operation) {
	patience, saves := p.patience, p.ordered && !slices.ContainsFunc(o.spare, p.roles.Learns)
	if saves {
		o.silent = o.awaited
		for _, other := range p.operations {
			patience = max(patience, p.patience+time.Duration(len(other.value)*len(o.awaited))*byteTime)
		}
	}
	o.stop = p.clock.After(patience, func() {
		switch {
		case saves && len(o.silent) == 0 && len(o.awaited) > 0 && len(o.spare) > 0 && p.Waits(o.held):
			p.watch(o)
		case p.widen(o):
			p.avoid(o.awaited)
		}
	})
}

// widen asks the spare acceptors, if the operation is in flight and has any. It reports whether it did.
func (p *proposer) widen(o *operation) bool {
	if len(o.spare) == 0 || !p.Waits(o.held) {
		return false
	}
	o.spare, o.doubts.Value = nil, slices.Concat(o.doubts.Value, o.awaited)
	p.Release(func(_ process.ID, m register.Message) bool {
		r, _ := requestOf(m)
		return r == o.request
	})
	return true
}

// avoid stops relying on some acceptors, in the operations in flight and in later ones.
func (p *proposer) avoid(failed []process.ID) {
	p.order.demote(failed)
	for _, o := range p.operations {
		if len(among(o.awaited, failed)) > 0 {
			p.widen(o)
		}
	}
}

func (p *proposer) acked(from process.ID, r request) {
	if o := p.find(r); o != nil {
		o.awaited = without(o.awaited, from)
	}
	for _, o := range p.operations {
		if slices.Contains(o.silent, from) {
			o.silent = without(o.silent, from)
		}
	}
}

// drop forgets the operations of the instances in [from, below).
func (p *proposer) drop(from, below register.Instance) {
	p.operations = slices.DeleteFunc(p.operations, func(o *operation) bool {
		ends := from <= o.instance && o.instance < below
		if ends && o.stop != nil {
			o.stop()
		}
		return ends
	})
}

func (p *proposer) find(r request) *operation {
	for _, o := range p.operations {
		if o.request == r {
			return o
		}
	}
	return nil
}
