package chain

import (
	"cmp"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/seasons"
	"paxon/tob"
)

// proposer is the links of the registers. It holds their WRITEs back, and sends one PASS instead.
type proposer struct {
	*reluctant.Net[register.Message]
	relay    *relay
	learners retransmit.Net[tob.Message] // The links of the broadcast.
	config   register.Config
	watch    *watch

	short  int               // A value of fewer bytes may go directly.
	until  register.Instance // Below this instance, short values take the chain too.
	newest register.Instance // That of the last WRITE that has taken the chain.

	order     order
	announced []process.ID // The chain that the others were told.
	down      []process.ID // The suspected processes.
	flights   []*flight    // The oldest first.
}

// flight is a WRITE on its way along a route.
type flight struct {
	write   register.Write
	held    []retransmit.Ticket // Of the direct WRITEs. The register cancels them when the write ends.
	has     []process.ID        // These have sent GOT.
	decided bool

	route   []process.ID
	again   uint64 // So many routes have preceded this one.
	reached int    // So many processes at the beginning of the route have the WRITE.
	awaited int    // The hops to so many are watched.

	since time.Duration // When it has reached the last process.
	took  time.Duration // The time of its first hop.
}

// shortShare is the length of Limits.Batch in short values. By default they are below 1 KiB.
const shortShare = 1024

func newProposer(
	h seasons.Host, net retransmit.Net[register.Message], c register.Config, r *relay,
) *proposer {
	return &proposer{
		Net: reluctant.New(net), relay: r, config: c, watch: newWatch(h),
		short: h.Options.Limits.Batch / shortShare,
	}
}

// SSend holds back a WRITE that takes the chain.
func (p *proposer) SSend(to process.ID, m register.Message) retransmit.Ticket {
	w, is := m.(register.Write)
	if !is || to == p.Self() || !p.chains(w) {
		return p.Net.SSend(to, m)
	}
	f := p.find(w.Instance, w.Round)
	if f == nil {
		p.followSuspicions()
		f = &flight{write: w}
		p.flights, p.newest = append(p.flights, f), w.Instance
		p.send(f)
	}
	if slices.Contains(f.has, to) { // It has restarted, and may have lost the WRITE.
		f.has = without(f.has, to)
	}
	t := p.Hold(to, m)
	f.held = append(f.held, t)
	return t
}

// chains reports whether a WRITE takes the chain. Short values follow long ones for a while. Otherwise a
// follower would change the source of its catch-up with each value.
func (p *proposer) chains(w register.Write) bool {
	if len(w.Value) >= p.short {
		p.until = max(p.until, w.Instance+register.Instance(p.config.Ahead))
	}
	if w.Instance >= p.until {
		p.announced = nil
	}
	return w.Instance < p.until
}

// send sends a WRITE along the present chain, to the processes that lack it.
func (p *proposer) send(f *flight) {
	chain := p.chain(f.write.Instance)
	if !slices.Equal(chain, p.announced) {
		p.announce(chain)
	}
	f.route = without(chain, f.has...)
	f.reached, f.awaited, f.since = 0, len(without(f.route, p.down...)), p.watch.now()
	f.took = 0
	p.relay.pass(Pass{p.Self(), f.route, f.write, f.again})
	if f.decided {
		p.relay.tell(f.route, f.write.Instance, f.write.Round)
	}
	p.arm()
}

// announce tells each process of a new chain its predecessor. The first PASS may take long to come, and the
// process would meanwhile pull it from the former one.
func (p *proposer) announce(chain []process.ID) {
	p.announced = chain
	before := p.Self()
	for _, q := range chain {
		p.relay.net.Send(q, Behind{before, p.newest})
		before = q
	}
}

// chain lists the other processes: first the members of an instance, then non-voters, then suspected ones.
func (p *proposer) chain(l register.Instance) []process.ID {
	members := p.config.Members(l)
	rank := func(q process.ID) int {
		switch {
		case slices.Contains(p.down, q):
			return 2
		case !slices.Contains(members, q):
			return 1
		}
		return 0
	}
	chain := without(p.All(), p.Self())
	slices.SortStableFunc(chain, func(a, b process.ID) int {
		return cmp.Or(rank(a)-rank(b), p.order.place(a)-p.order.place(b))
	})
	return chain
}

// follows reports whether a decision follows its value to a process, instead of going there directly. It
// enters the route at the last process that has the value.
func (p *proposer) follows(to process.ID, d tob.Decision) bool {
	f := p.find(d.Instance, d.Round)
	if f == nil || f.reached == len(f.route) {
		return false
	}
	rest := f.route[max(f.reached-1, 0):]
	if !f.decided {
		f.decided = true
		p.relay.tell(rest, d.Instance, d.Round)
	}
	return slices.Contains(rest, to) && (to == rest[0] || !slices.Contains(f.has, to))
}

// confirm sends a decision directly to a process that has got its value. DECIDED may wait in a full link.
func (p *proposer) confirm(to process.ID, f *flight) {
	if f.decided {
		p.learners.Send(to, tob.Decision{Instance: f.write.Instance, Round: f.write.Round})
	}
}

// followSuspicions avoids each process that Ω has begun to suspect. One that returns has to catch up, so it
// stays at the end.
func (p *proposer) followSuspicions() {
	for _, q := range p.All() {
		switch was, is := slices.Contains(p.down, q), q != p.Self() && p.relay.suspects(q); {
		case is && !was:
			p.down = append(p.down, q)
			p.avoid(q)
		case was && !is:
			p.down = without(p.down, q)
			p.order.demote(q)
		}
	}
}

// avoid takes a process that has failed by itself. The fault of its hop from the proposer makes it the
// culprit of later delays.
func (p *proposer) avoid(q process.ID) {
	p.order.note(hop{p.Self(), q})
	p.order.demote(q)
	if leader, _ := p.relay.leader(); leader != p.Self() {
		p.announced = nil
	} else if p.announced != nil { // A process that has restarted is about to choose its source.
		p.announce(p.chain(p.newest))
	}
	p.bypass(func(h hop) bool { return h.from == q || h.to == q }, q)
}

// onLate takes a late hop. One hop does not show whether the uplink of its sender is at fault, or its
// receiver. The sender goes first, because the WRITEs that are sent again then test the receiver.
func (p *proposer) onLate(late hop) {
	var culprit process.ID
	if p.order.note(late) {
		culprit = late.from
		if late.from == p.Self() || p.order.doubts(late) || p.watch.silent(late.to) {
			culprit = late.to
			p.order.acquit(late.to)
		}
		p.order.demote(culprit)
	}
	p.bypass(func(h hop) bool { return h == late }, culprit)
}

// bypass gives up the broken hops. If a culprit has moved, the processes behind it get their WRITEs along the
// new chain. That includes decided ones: a catch-up within the chain would make further hops late.
func (p *proposer) bypass(broken func(h hop) bool, culprit process.ID) {
	for _, f := range p.flights {
		for i := f.reached; i < f.awaited; i++ {
			if !broken(p.hopTo(f, i)) {
				continue
			}
			behind := without(f.route[i:f.awaited], culprit)
			if f.awaited = i; culprit != 0 && len(behind) > 0 {
				f.again++
				p.send(f)
			}
			break
		}
	}
}

// release sends a WRITE directly to the members that lack it. That is the last resort: direct copies fill the
// uplink, which makes the next WRITEs late as well.
func (p *proposer) release(f *flight) {
	p.Release(func(to process.ID, m register.Message) bool {
		w, _ := m.(register.Write)
		return w.Instance == f.write.Instance && w.Round == f.write.Round && !slices.Contains(f.has, to)
	})
	f.route, f.reached, f.awaited = nil, 0, 0
}

// settle drops the flights of delivered instances that no hop is watched for. It bounds the others.
func (p *proposer) settle(next register.Instance) {
	kept := 0
	p.flights = slices.DeleteFunc(p.flights, func(f *flight) bool {
		if f.write.Instance >= next {
			return false
		}
		kept++
		return f.reached >= f.awaited || kept > int(p.config.Ahead)
	})
}

// hopTo is the hop to the process at an index of the route.
func (p *proposer) hopTo(f *flight, i int) hop {
	if i == 0 {
		return hop{p.Self(), f.route[0]}
	}
	return hop{f.route[i-1], f.route[i]}
}

// open reports whether the register still waits for a quorum of the WRITE.
func (p *proposer) open(f *flight) bool { return slices.ContainsFunc(f.held, p.Waits) }

func (p *proposer) find(l register.Instance, k register.Round) *flight {
	for _, f := range slices.Backward(p.flights) {
		if f.write.Instance == l && f.write.Round == k {
			return f
		}
	}
	return nil
}
