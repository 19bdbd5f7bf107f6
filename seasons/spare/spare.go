package spare

import (
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/seasons"
)

// Policy says which acceptors are needed, and what the spare ones get.
type Policy struct {
	// Enough reports whether it is enough to ask some acceptors for a read or a write of instance l. If a
	// set is enough, so is every set that contains it.
	Enough func(c register.Config, l register.Instance, reading bool, asked ...process.ID) bool
	// Substitute makes the message that spare acceptors get while their WRITE is held back. It is sent
	// without retransmission. Nil is for none.
	Substitute func(m register.Write) register.Write
	// Forgives restores the order of the acceptors as soon as Ω hears one more process.
	Forgives bool
}

// Apply makes a variant spare acceptors by a policy.
func Apply(v seasons.Variant, policy Policy) seasons.Variant {
	return Watch(SendValues(Ask(v, policy)))
}

// Ask makes the registers of a variant hold back their requests to spare acceptors.
func Ask(regular seasons.Variant, policy Policy) seasons.Variant {
	v := regular
	v.Entangled = true
	v.Asymmetric = true
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		p := seasons.Meet[proposer](h)
		*p = proposer{
			Net: reluctant.New(net), clock: h.Clock, patience: h.Options.Retransmit.Interval,
			config: c, policy: policy, order: newOrder(net.Self(), net.All(), h.Roles),
			roles: h.Roles, ordered: h.Ordered != nil,
		}
		h.Configurations.Subscribe(func() { p.order = newOrder(net.Self(), net.All(), h.Roles) })
		return registers{regular.Registers(h, p, c), p}
	}
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		p := seasons.Meet[proposer](h)
		if p.Net == nil { // A suite builds Ω alone.
			return regular.Omega(h, net, c, hooks)
		}
		s := &suspicions{
			clock: h.Clock, proposer: p, interval: c.Interval, period: int(c.MaxTimeout / c.Interval),
		}
		h.Clock = process.KeepTime(s, h.Clock)
		part := regular.Omega(h, net, c, hooks)
		s.omega = h.TrustList(part)
		return part
	}
	return v
}

// Doubts are the processes that the operation of a READ or WRITE does not rely on. They were avoided when it
// began, or had not answered when it widened.
func Doubts(h seasons.Host, m register.Message) []process.ID {
	r, _ := requestOf(m)
	if o := seasons.Meet[proposer](h).find(r); o != nil {
		return o.doubts.Value
	}
	return nil
}

// registers shows the proposer the acknowledgements, and the instances that end.
type registers struct {
	register.Array
	proposer *proposer
}

func (r registers) Receive(from process.ID, m register.Message) bool {
	switch m := m.(type) {
	case register.AckRead:
		r.proposer.acked(from, request{m.Instance, m.Round, true})
	case register.AckWrite:
		r.proposer.acked(from, request{m.Instance, m.Round, false})
	}
	return r.Array.Receive(from, m)
}

func (r registers) Settle(next register.Instance) {
	r.Array.Settle(next)
	r.proposer.drop(0, next)
}

func (r registers) Forget(below register.Instance) {
	r.Array.Forget(below)
	r.proposer.drop(0, below)
}
