package brokensurvey

import (
	"time"

	"paxon/internal/killboard/flawed"
	"paxon/leader"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/lease"
	"paxon/tob"
)

func looksFirst(v *seasons.Variant) {
	beforeBroadcast(v, func(h *seasons.Host, _ tob.Parts) {
		if clock, tells := h.Clock.(process.Monotonic); tells {
			h.Clock = &glance{clock: clock}
		}
	})
}

// glance tells the time at which its last timer fired.
type glance struct {
	clock process.Monotonic
	seen  time.Duration
}

func (g *glance) Now() time.Duration { return g.seen }

func (g *glance) After(d time.Duration, fire func()) (cancel func()) {
	return g.clock.After(d, func() {
		g.seen = g.clock.Now()
		fire()
	})
}

func forgotten(v *seasons.Variant) {
	beforeBroadcast(v, func(h *seasons.Host, _ tob.Parts) { h.Incarnation = 1 })
}

func fromGrant(v *seasons.Variant) {
	*v = flawed.OnPart(*v, func(
		h seasons.Host, net retransmit.Net[lease.Message], sound flawed.NewPart[lease.Message],
	) seasons.Receiver[lease.Message] {
		clock, _ := h.Clock.(process.Monotonic) // Other hosts get no grant.
		return tap[lease.Message]{sound(h, net), func(m lease.Message) lease.Message {
			if grant, is := m.(lease.Grant); is {
				grant.To.Asked = clock.Now()
				return grant
			}
			return m
		}}
	})
}

func readsDelivered(v *seasons.Variant) {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		t, reading := sound(h, parts), seasons.Meet[seasons.Reading](h)
		if reading.Lease != nil {
			reading.Lease = hasty{reading.Lease, t}
		}
		return t
	}
}

// hasty reads the deliveries of the holder.
type hasty struct {
	lease     seasons.Lease
	broadcast *tob.TOB
}

func (h hasty) Undecided() (register.Instance, bool) {
	_, holds := h.lease.Undecided()
	return h.broadcast.Next(), holds
}

func endsOnHint(v *seasons.Variant) {
	*v = flawed.OnPart(*v, func(
		h seasons.Host, net retransmit.Net[lease.Message], sound flawed.NewPart[lease.Message],
	) seasons.Receiver[lease.Message] {
		return &suspicious{Receiver: sound(h, net), suspects: h.Suspects}
	})
}

// suspicious ends its grant as soon as Ω suspects the holder.
type suspicious struct {
	seasons.Receiver[lease.Message]
	suspects func(p process.ID) bool
	holder   process.ID // 0 if there is none.
	request  lease.Request
}

func (s *suspicious) Receive(from process.ID, m lease.Message) bool {
	if request, is := m.(lease.Request); is {
		s.holder, s.request = from, request
	}
	return s.Receiver.Receive(from, m)
}

func (s *suspicious) Turn() {
	if s.holder != 0 && s.suspects(s.holder) {
		s.Receiver.Receive(s.holder, lease.Release{Last: s.request})
		s.holder = 0
	}
}

func keptAfterRelease(v *seasons.Variant) {
	*v = flawed.OnPart(*v, func(
		h seasons.Host, net retransmit.Net[lease.Message], sound flawed.NewPart[lease.Message],
	) seasons.Receiver[lease.Message] {
		k := seasons.Meet[keeper](h)
		k.Receiver, k.net, k.host = sound(h, net), net, h
		return k
	})
	beforeBroadcast(v, func(h *seasons.Host, p tob.Parts) { seasons.Meet[keeper](*h).leader = p.Leader })
}

// keeper releases the grants when its process stops leading. The sound holder does not hear of that.
type keeper struct {
	seasons.Receiver[lease.Message]
	net    retransmit.Net[lease.Message]
	host   seasons.Host
	leader leader.Leader
	led    bool
}

func (k *keeper) Turn() {
	now, _ := k.leader.Leader()
	if clock, tells := k.host.Clock.(process.Monotonic); tells && k.led && now != k.net.Self() {
		last := lease.Request{Incarnation: k.host.Incarnation, Asked: clock.Now()}
		for _, p := range k.net.All() {
			k.net.Send(p, lease.Release{Last: last})
		}
	}
	k.led = now == k.net.Self()
}

func forcedFirst(v *seasons.Variant) {
	beforeBroadcast(v, func(h *seasons.Host, _ tob.Parts) {
		seasons.Meet[seasons.Reading](*h).ProposerFirst = true
	})
}

func neverRevoked(v *seasons.Variant) {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		t, reading := sound(h, parts), seasons.Meet[seasons.Reading](h)
		if lender, lends := reading.Lease.(seasons.Lender); lends {
			reading.Lease = unrevoked{lender}
		}
		return t
	}
}

// unrevoked tells only of changes after which the lease holds.
type unrevoked struct{ seasons.Lender }

func (u unrevoked) Notify(changed func()) {
	u.Lender.Notify(func() {
		if _, holds := u.Undecided(); holds {
			changed()
		}
	})
}
