package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/process"
	"paxon/tob"
)

// Linking says which links runs have.
type Linking string

// The choices. The empty one is PlainLinks.
const (
	// PlainLinks have no limit of bandwidth, and are not Ordered.
	PlainLinks Linking = "plain"
	// OrderedLinks are the same links in runs with each Switch, as on real machines. Packets still overtake
	// each other, which the parts must survive.
	OrderedLinks Linking = "ordered"
	// ThinLinks give each process a Line as well, and make the messages long. Half of these runs are steady:
	// see Throughput. The others have all faults but duplicates, which TCP does not make.
	ThinLinks Linking = "thin"
	// UnevenLinks give each process a Line, and a minority faults that last: see HealthyQuorum. They are
	// OrderedLinks in a run that lacks crashes, partitions, messages of its own or a third process. That is
	// also so with joins, and for a Byzantine variant.
	UnevenLinks Linking = "uneven"
	// MixedLinks are ordered for the seeds that leave 4, 5 or 6 when divided by 7. Of these, the seeds that
	// leave 13 when divided by 35 are thin. Those that leave 27 when divided by 70 are uneven, unless the
	// variant has parts of its own. Such a part may wait for longer than HealthyQuorum allows.
	MixedLinks Linking = "mixed"
)

// of chooses the links of a seed.
func (l Linking) of(seed uint64) Linking {
	switch {
	case l != MixedLinks:
		return l
	case seed%35 == 13:
		return ThinLinks
	case seed%70 == 27:
		return UnevenLinks
	case seed%7 >= 4:
		return OrderedLinks
	}
	return PlainLinks
}

// Switch names a behaviour of real processes that the parts have only if their host asks for it. A schedule
// lists those of its run, so an earlier schedule plays as it did. Host.Offer and Host.Options apply them.
type Switch string

// Ordered makes seasons.Host.Ordered true for all links.
const Ordered Switch = "ordered"

// OrderlyStart sets omega.Config.OrderlyStart. Each random run without Faults has it. In a run with faults
// and PlainLinks, the first leaders duel.
const OrderlyStart Switch = "start"

// diagnosed lets a process notice a shared disk that is gone (process.Diagnoser). Random runs with shared
// disks have it together with Ordered.
const diagnosed Switch = "disks"

// switches lists those that apply to each variant.
func switches() []Switch { return []Switch{Ordered, OrderlyStart} }

// has reports whether the run has a switch.
func (w *World) has(s Switch) bool { return slices.Contains(w.switches, s) }

// longer is by how much the limits in bytes grow in a run with long messages.
const longer = 64

// drawLinks gives a run its switches and lines, if its seed has those. It must come before all other draws
// but that of the faults, because a steady run has none of these.
func (r *runner) drawLinks(seed uint64) {
	links := r.config.Links.of(seed)
	if links == OrderedLinks || links == ThinLinks || links == UnevenLinks {
		r.switches = switches()
		if r.plan.medium.disks(r.config.Disks) > 0 {
			r.switches = append(r.switches, diagnosed)
		}
	} else if r.config.Faults == (Faults{}) {
		r.switches = []Switch{OrderlyStart}
	}
	c := &r.config
	if links == UnevenLinks && c.Faults.Crashes && c.Faults.Partitions && c.Broadcasts > 0 && !c.Joins &&
		c.Processes > 2 && r.plan.failsOver && (c.Links == UnevenLinks || !r.plan.ownParts) {
		r.drawUneven(seed)
	}
	if links != ThinLinks {
		return
	}
	r.thin = rng(seed, 17)
	r.faults.duplicates, r.faults.old = 0, 0
	elects := c.Duration >= electsWithin // In a shorter run, the load would come before the first leader.
	if elects && c.Broadcasts > 0 && !c.Joins && c.Liars == 0 && r.thin.IntN(2) == 0 {
		r.steady, r.mayLeave = true, c.Faults.Partitions || c.Faults.Crashes
		c.Faults, c.Upsets, c.Edits, c.Together, c.Duration = Faults{}, &Upsets{}, 0, 0, 2*c.Duration
		r.faults = c.Faults.draw(r.thin)
		r.faults.truncations = 0
	}
}

// drawLines draws the lines of a thin run. The slowest one carries about twice the usual load.
func (r *runner) drawLines() {
	if r.uneven != nil {
		r.uneven.drawLines()
	}
	if r.thin == nil {
		return
	}
	n := r.config.Processes + r.edits.spareCount()
	rate := slowestRate + r.thin.IntN(slowestRate)
	rate *= r.widening() * r.plan.relaxed.copies(n)
	if r.config.Broadcasts == 0 { // The messages of a layer are short.
		rate /= 8
	}
	rate = min(rate, mostRate/(8*n)) // A schedule must be able to hold the widest line.
	wide, queue := rate*max(1, n-1)<<(2*r.thin.IntN(2)), mostLimit
	if !r.steady {
		queue = 4096 << r.thin.IntN(6)
	}
	r.lines = slices.Repeat([]Line{{wide + idleRate(n), wide + idleRate(n), queue}}, n)
	narrow := n - 1
	if !r.steady {
		narrow = r.thin.IntN(n)
		r.lines[r.thin.IntN(n)].Up = rate*max(1, n-1) + idleRate(n)
	}
	r.lines[narrow].Down = rate + idleRate(n)
}

// slowestRate is the least that a thin line carries of the messages, in bytes a second.
const slowestRate = 150_000

// widening is how many times as wide the lines must be for a large load. A process that has fallen behind
// must catch up within Config.Bound. The usual Bound allows for messages that take under 2 s on a line.
func (r *runner) widening() int {
	const size = 3100 // Of an average message: see padding.
	c := r.config
	messages := c.Broadcasts + c.Broadcasts*r.most/3 // Two calls in three have up to r.most more.
	allowed := 1750*time.Millisecond + c.Duration/4
	carried := slowestRate / 1000 * int(allowed/time.Millisecond)
	return 1 + messages*size/carried
}

// idleRate is the bytes a second that heartbeats may take of a line, among so many processes.
func idleRate(n int) int { return (n - 1) * (64 + 8*n) * int(time.Second/heartbeatInterval) }

// lengthen adapts the limits to long messages. Batch stays odd or even: see options.
func (r *runner) lengthen(l *tob.Limits) {
	if r.uneven != nil {
		r.uneven.widen(l)
	}
	if r.thin == nil || r.config.Broadcasts == 0 {
		return
	}
	l.Payload, l.PendingBytes, l.Batch = 4*longer*l.Payload, 2*longer*l.PendingBytes, longer*l.Batch+l.Batch%2
	l.Update, l.CheckpointBytes = longer*l.Update, longer*l.CheckpointBytes
	l.ClientIdle = max(l.ClientIdle, 2*l.Ahead+1) // As a node demands: a thin line keeps a process behind.
	if r.steady {                                 // The frames of a forgotten client travel again.
		l.ClientIdle, l.Clients = l.ClientIdle+1000, l.Clients+r.config.Processes
	}
}

// padding draws how many bytes a payload has beside its name. A long one outlasts a time-out on a thin line.
func padding(thin *rand.Rand) int {
	if thin.IntN(6) == 0 {
		return 8000 + thin.IntN(6000)
	}
	return thin.IntN(3000)
}

// scheduleSteady puts the load of a steady run on the calendar, once the processes have had time to elect.
// In most runs the last follower is away for a while, and must catch up under that load.
func (r *runner) scheduleSteady() {
	all, span, l := r.world.all, r.config.Duration, r.monitor.load
	for range r.config.Broadcasts {
		r.world.At(electsWithin+r.within(span-electsWithin), func() {
			others := allBut(all, l.last)
			p := others[r.thin.IntN(len(others))]
			i := Intervention{Act: ActBroadcast, Process: p, Payload: r.payload()}
			r.record.note(i)
			r.own(p, i.payloads())
		})
	}
	if !r.mayLeave || !r.plan.spares(all, l.last) || r.thin.IntN(4) == 0 {
		return
	}
	r.world.At(span/8+r.within(span/8), func() {
		last := l.last
		if !r.plan.spares(all, last) { // The election has made another process the last follower.
			return
		}
		i := Intervention{Act: ActCut, For: span/8 + r.within(span/4)}
		if r.plan.recovers && r.mayCrash(last) && r.thin.IntN(2) == 0 {
			r.record.note(Intervention{Act: ActCrash, Process: last, For: i.For})
			r.fell(last)
			r.recover(last, i.For)
			return
		}
		i.Links = linksOf(last, allBut(all, last))
		r.record.note(i)
		r.cut(i.Links, i.For)
	})
}

// spares reports whether the processes make progress without p.
func (t *tolerance) spares(all []process.ID, p process.ID) bool {
	return len(all) > 2 && t.progresses(all, allBut(all, p))
}

// allBut lists the processes other than p. A single process remains.
func allBut(all []process.ID, p process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(all), func(q process.ID) bool { return q == p && len(all) > 1 })
}

// linksOf lists both directions between a process and some others.
func linksOf(p process.ID, others []process.ID) (links []Link) {
	for _, q := range others {
		links = append(links, Link{p, q}, Link{q, p})
	}
	return links
}
