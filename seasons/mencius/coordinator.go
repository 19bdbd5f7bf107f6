package mencius

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// coordinator is the sequencer of one incarnation. It suggests in its own instances, skips them, and revokes.
type coordinator struct {
	tob.Leading // For Retry and Returned: only the leader tries again after an abort.

	net       retransmit.Net[Message]
	disk      process.Disk[Reserved]
	clock     process.Clock
	suspects  func(p process.ID) bool
	witness   process.Witness
	broadcast *tob.TOB
	round     register.Round // That of its suggestions.
	patience  time.Duration
	ordered   bool // The host has Host.Ordered.

	// Its own instances, in ascending order of these bounds.
	doubtful  register.Instance // Earlier incarnations may have used those from here to floor.
	floor     register.Instance // The reservation that it has retrieved.
	index     register.Instance // The first one that it may still use: the paper's I_p.
	reserved  register.Instance // It may use those below.
	reserving register.Instance // Reserved, once the last Put is durable.

	// The instances of all processes.
	suggested register.Instance // The highest one with a suggestion.
	claimed   register.Instance // Some process waits for all below.
	late      register.Instance // The leader revokes all below.
	watched   progress          // That at the start of the timer, zero if none runs.
	arriving  bool              // Since that start, a packet has been on its way over a full link.
}

// progress is how far a process has come.
type progress struct{ next, limit, highest register.Instance }

// retrieve begins an incarnation behind the reservation of the last one.
func (c *coordinator) retrieve(h seasons.Host, net retransmit.Net[Message]) {
	*c = coordinator{
		net: net, disk: process.DiskOf[Reserved](h.Store, 0), clock: h.Clock, suspects: h.Suspects,
		witness: h.Witness, round: register.Round{Process: net.Self(), Incarnation: h.Incarnation},
		patience: max(h.Options.Omega.Timeout, h.Options.Retransmit.Interval), floor: 1,
		ordered: h.Ordered != nil,
	}
	c.disk.Stored(func(_ uint64, r Reserved) bool {
		c.floor = r.Below
		return false
	})
	c.index, c.reserved, c.reserving = c.own(c.floor), c.floor, c.floor
}

// Turn suggests before it skips, so an owner with messages skips nothing within its window. Two such owners
// would otherwise outbid each other's claims for ever (trap M8).
func (c *coordinator) Turn(log tob.Log) {
	c.index = max(c.index, c.own(log.Next()))
	c.reserve(log)
	c.suggest(log)
	c.skip(log)
	c.claim(log)
	c.revoke(log)
	c.watch(log)
}

// reserve stays more than a window ahead of the instances in use.
func (c *coordinator) reserve(log tob.Log) {
	front, window := max(log.Next(), c.suggested), register.Instance(log.Limits().Window)
	if front+window < c.reserving {
		return
	}
	below := front + 2*window
	c.reserving = below
	c.disk.Put(0, Reserved{below}, func() { c.reserved = below })
}

// suggest proposes the messages of this process in its next instances (rule 1). Those of a revoked suggestion
// return to the pool, and are suggested again (rule 4).
func (c *coordinator) suggest(log tob.Log) {
	for limit := c.limit(log); log.Waits() && c.index < min(limit, c.reserved); {
		if l := c.index; log.State(l) == tob.Vacant { // Otherwise it is revoked.
			batch := log.Take(tob.Own, log.Limits().Batch)
			if len(batch) == 0 {
				return
			}
			c.witness.Note(uses{l, l + 1})
			log.Propose(l, c.round, batch)
		}
		c.index = c.own(c.index + 1)
	}
}

// limit is the end of the instances in which the owners suggest now. If links may be full, each owner gets
// equally many: the answers wait behind the suggestions, so all would wait for an owner with one more.
func (c *coordinator) limit(log tob.Log) register.Instance {
	next, limit := log.Window()
	if owners := register.Instance(len(c.net.All())); c.ordered && limit > next+owners {
		return limit - (limit-next)%owners
	}
	return limit
}

// skip gives up the instances that others wait for (rule 2). Revocations do not count, or those ahead would
// gain nothing (trap M7).
//
// A claim counts only within the window, so that all processes are near enough to keep the SKIP. An owner
// with messages keeps its next instance, unless it is too far behind to take part there.
func (c *coordinator) skip(log tob.Log) {
	next, limit := log.Window()
	below := min(c.claimed, limit)
	if !log.Waits() || c.suggested >= next+register.Instance(log.Limits().Ahead) {
		below = max(below, c.suggested)
	}
	if below = min(below, c.reserved); c.index >= below {
		return
	}
	c.witness.Note(uses{c.index, below})
	log.Begin(below - 1)
	c.tell(Skip{c.index, below})
	c.index = c.own(below)
}

// claim asks the other owners to move the window on, if messages wait for an instance beyond it.
func (c *coordinator) claim(log tob.Log) {
	if !log.Waits() || c.index < c.limit(log) {
		return
	}
	log.Begin(c.index - 1) // If a CLAIM is lost, heartbeats tell of these instances, and they become late.
	if c.claimed < c.index {
		c.claimed = c.index
		c.tell(Claim{c.index})
	}
}

// tell sends a message to all. A SKIP to the process itself begins the iteration that delivers it.
func (c *coordinator) tell(m Message) {
	_, isSkip := m.(Skip)
	for _, p := range c.net.All() {
		if isSkip || p != c.net.Self() {
			c.net.Send(p, m)
		}
	}
}

// revoke proposes no-ops (rule 3). Every process tries its doubtful instances once. The leader takes the late
// ones, and those of suspects. Instances are due a window ahead of the last suggestion, so that the next ones
// do not wait for a revocation. The next instance is always due: its owner may have skipped it, delivered
// it and crashed, which leaves no trace (trap M9).
func (c *coordinator) revoke(log tob.Log) {
	next, limit := log.Window()
	due := max(c.claimed, next+1)
	if c.suggested > 0 {
		due = max(due, c.suggested+register.Instance(log.Limits().Window))
	}
	for l := c.own(max(c.doubtful, next)); l < min(c.floor, due, limit); l = c.own(l + 1) {
		if c.doubtful = l + 1; log.State(l) == tob.Vacant {
			proposeNoop(log, l)
		}
	}
	for l := next; log.Leads() && l < min(due, limit); l++ {
		if log.State(l) == tob.Vacant && (l < c.late || c.suspects(Owner(l, c.net.All()))) {
			proposeNoop(log, l)
		}
	}
}

func proposeNoop(log tob.Log, l register.Instance) {
	log.Propose(l, log.Round(l, register.Round{}), tob.Noop())
}

// watch runs a timer while an instance has begun and is not delivered. Those that are not delivered in time
// count as claimed. If none is, those of the window become late: their owners have had time. That is not so
// while a link is full, because a suggestion, an answer or a decision may wait there.
func (c *coordinator) watch(log tob.Log) {
	next, limit := log.Window()
	if c.watched.next != 0 || log.Highest() < next {
		return
	}
	c.watched, c.arriving = progress{next, limit, log.Highest()}, false
	c.clock.After(c.patience, func() {
		if w, now := c.watched, c.broadcast.Next(); now <= w.highest && !c.arriving {
			c.claimed = max(c.claimed, w.highest+1)
			if now == w.next {
				c.late = min(w.highest+1, w.limit)
			}
		}
		c.watched = progress{}
	})
}

// Arriving is that of tob.TOB.
func (c *coordinator) Arriving(process.ID) { c.arriving = true }

// Receive is "on SKIP" and "on CLAIM".
func (c *coordinator) Receive(from process.ID, m Message) bool {
	switch m := m.(type) {
	case Claim:
		c.claimed = max(c.claimed, m.Instance)
	case Skip:
		log := c.broadcast.Log()
		below := min(m.Below, log.Next()+register.Instance(log.Limits().Ahead))
		for l := max(m.From, log.Next()); l < below; l++ {
			if Owner(l, c.net.All()) == from {
				log.Learn(l, tob.Noop())
			}
		}
	}
	return true
}

// Restarted does nothing: no message of the season waits for an answer.
func (*coordinator) Restarted(process.ID) {}

// own is the first instance of this process from l on.
func (c *coordinator) own(l register.Instance) register.Instance {
	for Owner(l, c.net.All()) != c.net.Self() {
		l++
	}
	return l
}
