package sim

import (
	"fmt"
	"time"

	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
	"paxon/seasons"
)

// The properties of package omega/failover, beside EventualLeadership.
const (
	// FewHeartbeats says that a process sends another one at most failover.MostEarly heartbeats between two
	// regular ones.
	FewHeartbeats = "FO1 Few heartbeats"
	// Quiet says that the early heartbeats end once all is delivered, although false hints go on.
	Quiet = "FO2 Quiet"
)

// stretch is the virtual time that stands for "for ever" in a run with failover. For so long, all processes
// must keep their leader and send no early heartbeat. The broadcasts of a run end, so the second half of OM1,
// that deliveries never end, excuses nothing.
const stretch = 100 * time.Millisecond

// calm is what the monitor knows of the last unrest.
type calm struct {
	leader  process.ID    // The common one, 0 if there is none.
	changed time.Duration // When that changed last.
	changes int           // Since the faults have healed.
	early   time.Duration // When the last early heartbeat was sent,
	sender  process.ID    // and by which process.
}

// settled reports whether a run may end. It is asked before each event once the faults have healed.
func (m *Monitor) settled() bool {
	if !m.world.failsOver {
		return m.world.steps%8 == 0 && m.led() && m.Finished()
	}
	m.watchLeader()
	return m.calmed() && m.led() && m.Finished()
}

// watchLeader notes a change of the common leader. It follows each event once the faults have healed.
func (m *Monitor) watchLeader() {
	if leader, c := m.leader(), &m.calm; leader != c.leader && !m.seen.relaxed.leader {
		c.leader, c.changed, c.changes = leader, m.world.now, c.changes+1
	}
}

// calmed reports whether a stretch has passed without faults, a change of leader or an early heartbeat.
func (m *Monitor) calmed() bool {
	m.seen.checks(Quiet)
	return m.world.now-max(m.calm.changed, m.calm.early, m.config.Duration) >= stretch
}

// demandCalm fails if the last stretch of a run with failover had unrest.
func (m *Monitor) demandCalm(fail failure) {
	w, c := m.world, &m.calm
	switch {
	case !w.failsOver:
	case w.now-c.changed < stretch && c.changes > 1:
		fail(EventualLeadership, "the common leader has changed %d times since the faults have healed, "+
			"and has not stayed for the last %v", c.changes, stretch)
	case w.now-c.early < stretch && c.sender != 0:
		fail(Quiet, "%v has sent an early heartbeat in the last %v%s", c.sender, stretch, m.undecided())
	}
}

// undecided names an instance for which a process waits in vain. It is empty if there is none.
func (m *Monitor) undecided() string {
	for _, h := range m.world.hosts {
		p, up := h.actor.(*seasons.Process)
		if !up || !m.counts(h.id) || !m.keeps(h.id) {
			continue
		}
		log := p.TOB().Log()
		if log.Highest() >= log.Next() && int(log.Next()) > len(m.seen.broadcast.batches) {
			return fmt.Sprintf("; %v waits for L%d, which has begun and is not decided", h.id, log.Next())
		}
	}
	return ""
}

// watchHeartbeats wraps a variant so that the monitor sees the heartbeats of processes with failover.
func (m *Monitor) watchHeartbeats(v seasons.Variant) seasons.Variant {
	regular := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		m.world.Host(net.Self()).output.suspects = h.Suspects
		if c.Failover != omega.ByTimeout {
			net = &heartbeats{Net: net, monitor: m, interval: c.Interval, to: make([]beats, len(m.world.all))}
		}
		return regular(h, net, c, hooks)
	}
	return v
}

// heartbeats are the links of one incarnation of Ω.
type heartbeats struct {
	process.Net[omega.Heartbeat]
	monitor  *Monitor
	interval time.Duration
	to       []beats // By ID − 1.

	left     failover.Departure // For marks: as of the last heartbeat.
	pardoned uint64             // Likewise: the last deposition of which it is pardoned.
}

// beats counts the heartbeats to one process.
type beats struct {
	due   time.Duration // The earliest time of the next regular one.
	early int           // Since the last regular one.
}

// Send takes a heartbeat for an early one if it says so, or if it comes too soon.
func (n *heartbeats) Send(to process.ID, h omega.Heartbeat) {
	n.Net.Send(to, h)
	s, speaks := failover.ParseStanding(h.Extra(failover.Extra))
	if !speaks {
		return
	}
	m, b := n.monitor, &n.to[to-1]
	if m.world.Marks != nil {
		n.mark(s)
	}
	m.seen.checks(FewHeartbeats)
	if !s.Early && m.world.now >= b.due {
		*b = beats{due: m.world.now + n.interval}
		return
	}
	m.calm.early, m.calm.sender = m.world.now, n.Self()
	if b.early++; b.early == failover.MostEarly+1 {
		m.fail(FewHeartbeats, "%v has sent %v more than %d heartbeats since its last regular one",
			n.Self(), to, failover.MostEarly)
	}
}
