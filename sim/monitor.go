package sim

import (
	"fmt"
	"strings"
	"time"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// EventualLeadership is the property of Ω (package omega), and through it of leader election.
const EventualLeadership = "OM1 Eventual leadership"

// Violation is a property that does not hold in a run.
type Violation struct {
	Property string // Its name, such as "TO4 Total order".
	Detail   string // What was seen.
	At       time.Duration
	// Values are the two that were decided, or delivered, for one instance, as Detail shows them. Other
	// violations have none.
	Values [2]string
	// Stack has the calls that led to a panic, the last one first, on two lines each. It is empty unless a
	// part has panicked. Traces, schedules and Error leave it out, because it depends on the build.
	Stack string
}

// Plain says whether both Values hold messages: no-ops hold none. Such a violation shows its harm by itself.
func (v *Violation) Plain() bool {
	const begin = `["` // As in ["m1" "m2"].
	return strings.HasPrefix(v.Values[0], begin) && strings.HasPrefix(v.Values[1], begin)
}

func (v *Violation) Error() string {
	return fmt.Sprintf("%s is violated after %v: %s", v.Property, v.At, v.Detail)
}

// Monitor checks the properties of all parts while a World runs. It keeps the first violation.
type Monitor struct {
	world     *World
	seen      *Properties
	violation *Violation
	plan      *plan              // Of the variant that Build was given, nil before.
	options   seasons.Options    // Likewise.
	config    *Config            // Of the run, nil outside of Run.
	last      *Violation         // The one that has ended the run.
	most      uint64             // Events of the run, once there is a violation that does not end it.
	verdict   *verdict           // Of a Session: it hears of each observation before that is checked.
	edits     *editing           // Nil in a run without edits.
	views     *viewMonitor       // Nil in a variant without Liars.
	calm      calm               // Of a run with failover.
	load      *load              // Nil unless the run is steady.
	health    *health            // Nil unless it has UnevenLinks.
	built     []*seasons.Process // The incarnations, but none after one that lacks nothing.
	lacks     string             // Of seasons.Process.Lacks. Each may be the cause of a violation.
}

// NewMonitor makes a monitor of a world.
func NewMonitor(w *World) *Monitor {
	return &Monitor{world: w, seen: NewProperties(len(w.all))}
}

// Violation is the first violation seen, nil if none was.
func (m *Monitor) Violation() *Violation { return m.violation }

func (m *Monitor) fail(property, format string, args ...any) {
	switch v := (Violation{Property: property, Detail: fmt.Sprintf(format, args...)}); {
	case m.verdict != nil:
		m.verdict.fall(v, nil)
	case m.last == nil:
		m.violate(v)
	}
}

// mostAfter is how many events a run may take after a violation that does not end it. Broken parts may
// never finish.
const mostAfter = 20_000

// violate notes a violation, unless it is neither the first nor ends the run.
func (m *Monitor) violate(v Violation) {
	v.At = m.world.now
	ends := m.config == nil || m.config.Until == nil || v.Property == NoPanic || m.config.Until(&v)
	if m.violation != nil && !ends {
		return
	}
	if m.lacks != "" {
		v.Detail += "; " + m.lacks
	}
	if m.violation == nil {
		m.violation, m.most = &v, m.world.steps+mostAfter
	}
	if ends {
		m.last = &v
	}
	m.world.Trace.Event(v.At, TraceEvent{Event: "violation", Text: v.Property + ": " + v.Detail})
}

// observe is an Observer.
func (m *Monitor) observe(o Observation) {
	if o.Kind == Other && m.seen.repeats(o) {
		return
	}
	o.Incarnation = m.world.Host(o.Process).incarnation
	m.world.Trace.Observed(m.world.now, o)
	if claims := m.world.Host(o.Process).claims; claims != nil && o.Kind == Deliver {
		claims.Deliver(o.Instance, o.Value)
	}
	correct := !m.world.Lies(o.Process)
	if m.world.Marks != nil && correct {
		m.world.Marks.observe(o, m.seen)
		m.world.machine.observe(o)
	}
	if m.verdict != nil {
		m.verdict.see(o)
	}
	if m.world.aim != nil {
		m.world.aim.observe(o)
	}
	m.edits.see(o)
	if m.views != nil && correct {
		m.views.see(o)
	}
	m.seen.See(o)
	m.load.see(o)
	m.health.see(o)
	if v := m.seen.violation; v != nil && m.last == nil {
		m.seen.violation = nil // It keeps one only.
		m.violate(*v)
	}
}

// counts reports whether the properties owe a process anything: it is up, correct, and takes part.
func (m *Monitor) counts(p process.ID) bool {
	return m.world.Host(p).up && !m.world.Lies(p) && m.edits.takesPart(p)
}

// led says whether all processes that are up have one leader, which is up, or need none.
func (m *Monitor) led() bool { return m.seen.relaxed.leader || m.leader() != 0 }

// leader is the leader of all processes that are up. It is 0 if they have none in common, or if that is down.
func (m *Monitor) leader() (leader process.ID) {
	for _, h := range m.world.hosts {
		p, up := h.actor.(*seasons.Process)
		if !up || !m.counts(h.id) {
			continue
		}
		now, elected := p.Leader()
		if !elected || leader != 0 && now != leader || !m.world.Host(now).up {
			return 0
		}
		leader = now
	}
	return leader
}

// demandLeader fails if the processes that are up do not have one leader.
func (m *Monitor) demandLeader(fail failure) {
	if !m.seen.relaxed.leader {
		m.seen.checks(EventualLeadership)
	}
	if m.led() {
		return
	}
	var elected []string
	for _, h := range m.world.hosts {
		if _, up := h.actor.(*seasons.Process); up && m.counts(h.id) {
			elected = append(elected, fmt.Sprintf("%v elects %s", h.id, orNone(h.elects())))
		}
	}
	fail(EventualLeadership, "the processes that are up have no common leader that is up: %s",
		strings.Join(elected, ", "))
}

// Build is for World.Build: each process runs the variant, and the monitor observes it. A test may put a
// listener of its own in the place of tob.Parts.Stable.
func (m *Monitor) Build(v seasons.Variant, o seasons.Options) func(h *Host) Actor {
	of := *planFor(v)
	if of.preordered {
		of.parts = new(overheard(*of.parts))
	}
	return m.build(&of, o)
}

func (m *Monitor) build(of *plan, o seasons.Options) func(h *Host) Actor {
	v := *of.parts
	m.plan, m.options = of, o
	m.assume(of)
	watched := m.watchHeartbeats(watchVariant(m.world.traceCounts(v), m.observe))
	if m.edits != nil {
		watched = WatchMembers(watched, m.observe)
	}
	watched = of.trust.watch(m, watched)
	listed := listingOf(v)
	m.world.ownMessages = listed.ownMessages
	return func(h *Host) Actor {
		if err := v.Dropped(); err != nil {
			panic(err) // The run reports it as a violation.
		}
		offer, o := listed.enforce(h.Offer()), h.Options(o)
		offer.Witness = m.WatchFacts(h.id)
		if m.edits != nil {
			m.edits.offer(h, &offer, o.Limits)
		}
		offer.LeaderChanged = func() {} // An Ω of one's own may call its hook unchecked.
		if h.lying == nil {
			p := watched.Build(offer, o)
			h.output.of = p
			if m.built == nil || m.lacks != "" {
				m.built = append(m.built, p)
			}
			m.lacks = strings.Join(p.Lacks(), "; ")
			return p
		}
		actor := h.lying.build(h, watched, v, offer, o)
		h.output.of, _ = actor.(*seasons.Process)
		return actor
	}
}

// WatchRegisters wraps the registers of a process so that the monitor sees what they do.
func (m *Monitor) WatchRegisters(registers register.Array, self process.ID) register.Array {
	return WatchRegisters(registers, self, m.observe)
}

// WatchConsensus wraps the consensus of a process so that the monitor sees what it does.
func (m *Monitor) WatchConsensus(array consensus.Array, self process.ID) consensus.Array {
	return WatchConsensus(array, self, m.observe)
}

// Broadcast notes that p broadcasts a payload, with a client that the caller named or with the process's
// own. Its return value is for tob's done. The caller must also pass it the outcome of the call, unless
// that is Pending.
func (m *Monitor) Broadcast(p process.ID, payload string, named bool) func(tob.Outcome) {
	return WatchBroadcast(Observation{Process: p, Payload: payload, Named: named}, m.observe)
}

// Finished says whether all is delivered that must be in the end. At all processes that are up, this is
// what any process has delivered. At an incarnation that is up, it is also what it has broadcast.
func (m *Monitor) Finished() bool {
	if _, behind := m.behind(); behind || m.edits != nil && !m.edits.paid() {
		return false
	}
	if _, lacks := m.undelivered(); lacks {
		return false
	}
	if _, owed := m.seen.owedStable(); owed {
		return false
	}
	log := m.seen.broadcast
	for len(log.waited) > 0 {
		if _, waits := m.waits(log.waited[0]); waits {
			return false
		}
		log.waited = log.waited[1:]
	}
	return true
}

// Demand fails if anything that must happen eventually has not. It is called when there was time enough.
func (m *Monitor) Demand() { m.demand(m.stalled) }

// failure hears of a property that does not hold.
type failure func(property, format string, args ...any)

func (m *Monitor) demand(fail failure) {
	if log := m.seen.broadcast; len(log.sent) > 0 || len(log.batches) > 0 {
		m.seen.checks(Termination, Agreement)
	}
	if m.seen.byzantine.decided > 0 {
		m.seen.checks(ByzantineTermination)
	}
	if p, lacks := m.undelivered(); lacks {
		fail(ByzantineTermination, "L%d was decided, but %v has delivered only the instances below L%d",
			m.seen.byzantine.decided, p, m.seen.broadcast.next[p])
	}
	for _, b := range m.seen.broadcast.waited {
		if p, waits := m.waits(b); waits {
			fail(Termination, "%v broadcast %.64q, but has not delivered it%s", p, b.payload, m.doubtLimits())
		}
	}
	if p, behind := m.behind(); behind {
		fail(Agreement, "%v has delivered all below L%d, but another process all below L%d",
			p, m.seen.broadcast.next[p], len(m.seen.broadcast.batches)+1)
	}
	if payload, owed := m.seen.owedStable(); owed {
		fail(StableOrder, "%.64q was stable, but no process has delivered it", payload)
	}
	if m.edits != nil {
		m.edits.owed(fail)
	}
}

// keeps reports whether a process has a history.
func (m *Monitor) keeps(p process.ID) bool { return m.plan == nil || m.plan.roles.Keeps(p) }

// behind finds a process that is up, keeps the history, and has not delivered what another has.
func (m *Monitor) behind() (process.ID, bool) {
	for _, p := range m.world.all {
		next := m.seen.broadcast.next[p]
		if int(next) <= len(m.seen.broadcast.batches) && m.keeps(p) && m.counts(p) {
			return p, true
		}
	}
	return 0, false
}

// waits finds an incarnation that is up and has not delivered a message that it broadcast.
func (m *Monitor) waits(b *broadcast) (process.ID, bool) {
	for _, w := range b.waiting {
		if m.world.Host(w.process).incarnation == w.incarnation && m.counts(w.process) {
			return w.process, true
		}
	}
	return 0, false
}
