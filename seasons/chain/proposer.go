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
	relay  *relay
	config register.Config
	watch  watch

	short int               // A value of fewer bytes may go directly.
	until register.Instance // Below this instance, short values take the chain too.

	order   order
	down    []process.ID // The suspected processes.
	flights []*flight    // The oldest first.
}

// flight is a WRITE on its way along a route.
type flight struct {
	write register.Write
	held  []retransmit.Ticket // Of the direct WRITEs. The register cancels them when the write ends.
	has   []process.ID        // These have sent GOT.

	route   []process.ID
	reached int // So many processes at the beginning of the route have the WRITE.
	awaited int // The hops to so many are watched.

	since time.Duration // When it has reached the last process.
	took  time.Duration // The time of its first hop.
	told  bool          // Its DECIDED has left.
}

// shortShare is the length of Limits.Batch in short values. By default they are below 1 KiB.
const shortShare = 1024

func newProposer(h seasons.Host, net retransmit.Net[register.Message], c register.Config, r *relay) *proposer {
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
		p.flights = append(p.flights, f)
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
	return w.Instance < p.until
}

// send sends a WRITE along the present chain, to the processes that lack it.
func (p *proposer) send(f *flight) {
	f.route = without(p.chain(f.write.Instance), f.has...)
	f.reached, f.awaited, f.since = 0, len(without(f.route, p.down...)), p.watch.now()
	p.relay.pass(p.Self(), f.route, f.write)
	p.arm()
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
	if slices.Contains(rest, to) && !f.told {
		f.told = true
		p.relay.tell(rest, d.Instance, d.Round)
	}
	return slices.Contains(rest, to)
}

// followSuspicions avoids each process that Ω has begun to suspect.
func (p *proposer) followSuspicions() {
	p.down = slices.DeleteFunc(p.down, func(q process.ID) bool { return !p.relay.suspects(q) })
	for _, q := range p.All() {
		if q != p.Self() && !slices.Contains(p.down, q) && p.relay.suspects(q) {
			p.down = append(p.down, q)
			p.avoid(q)
		}
	}
}

// avoid moves a process to the end that has failed by itself. The fault of its hop from the proposer makes it
// the culprit of later delays.
func (p *proposer) avoid(q process.ID) {
	p.order.note(hop{p.Self(), q})
	p.order.demote(q)
	p.bypass(func(h hop) bool { return h.from == q || h.to == q }, p.send)
}

// onLate takes a late hop. A new chain precedes direct WRITEs: those fill the uplink, which makes the next
// WRITEs late as well.
func (p *proposer) onLate(f *flight, late hop) {
	again := p.release
	if p.order.note(late) {
		culprit := late.to
		if late.from != p.Self() {
			live := without(f.route, p.down...)
			culprit = p.order.culprit(late, slices.Index(live, late.to) == len(live)-1)
		}
		p.order.demote(culprit)
		again = p.send
	}
	p.bypass(func(h hop) bool { return h == late }, again)
}

// bypass gives up some hops. A WRITE that needs one for its quorum goes out again. Of any other WRITE, the
// processes behind that hop pull the decision.
func (p *proposer) bypass(broken func(h hop) bool, again func(f *flight)) {
	for _, f := range p.flights {
		for i := f.reached; i < f.awaited; i++ {
			if broken(p.hopTo(f, i)) {
				f.awaited = i
				ahead := without(slices.Concat(f.has, f.route[:i], []process.ID{p.Self()}), p.down...)
				slices.Sort(ahead)
				if p.open(f) && !p.config.Quorum(f.write.Instance, false, slices.Compact(ahead)...) {
					again(f)
				}
				break
			}
		}
	}
}

// release sends a WRITE directly to the members that lack it.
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
