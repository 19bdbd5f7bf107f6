package sim

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim/liar"
	"paxon/tob"
)

// CheckLiars returns an error if a variant does not tolerate so many liars among so many processes.
func CheckLiars(v seasons.Variant, processes, liars int) error {
	return planFor(v).trust.admits(v.Name, processes, liars)
}

// lyingAllowed is the trust of a Byzantine variant.
type lyingAllowed struct{ variant *seasons.Variant }

func (t lyingAllowed) admits(variant string, processes, liars int) error {
	if most := t.variant.Liars(processes); liars != 0 && (liars < 0 || liars > most) {
		return fmt.Errorf("%d of %d processes lie: expected 0 to %d for %s, or more processes",
			liars, processes, most, variant)
	}
	return nil
}

func (lyingAllowed) check(variant string, s Schedule) error {
	if s.Level == LevelRegister || s.Level == LevelConsensus {
		return fmt.Errorf("level %s of %s, whose rounds are views: expected the level leader or all",
			s.Level, variant)
	}
	return nil
}

func (lyingAllowed) equip(w *World) {
	if w.driver = (timed{w.driver, w}); w.Trace != nil {
		w.nameValues()
	}
}

// open lets any process be made to lie by hand.
func (lyingAllowed) open(w *World) {
	for _, h := range w.hosts {
		h.lying = &lying{}
	}
}

// outsiderKeys is how many keys the outsiders share.
const outsiderKeys = 2

func (lyingAllowed) enrol(c *outsider, processes int) {
	c.client.Process = process.FirstClientKey + process.ID(c.number%outsiderKeys)
	c.client.Incarnation = process.Incarnation(c.number)
	c.key = Signer(c.client.Process, processes)
}

// layered makes room for payloads that hold signatures. Such frames fill more batches, so the queue that
// leastIdle allows for is longer.
func (lyingAllowed) layered(l *tob.Limits) {
	l.Payload, l.PendingBytes, l.ClientIdle = 1024, 2048, max(l.ClientIdle, 6)
}

func (t lyingAllowed) assume(p *Properties, processes int) {
	p.byzantine.tolerated = t.variant.Liars(processes)
}

func (lyingAllowed) watch(m *Monitor, v seasons.Variant) seasons.Variant {
	return m.watchViews(v, m.options)
}

// properties leaves out BA, which is among those of the variant.
func (lyingAllowed) properties(_, eventually []string) (_, _ []string) {
	always := []string{TotalOrder, Validity, ClientOrder, ByzantineValidity, Certificate, Innocence, Tenure}
	return always, append(eventually, ByzantineTermination)
}

// lying is the equipment of a process that lies, or that may begin to in a Session.
type lying struct {
	forgers []*liar.Forger // Of the present incarnation: one, or one for each twin.
	twin    *twin          // Nil if the process has none.
}

// twin is the storage of a second process with the same key and ID. Both crash and restart together.
type twin struct {
	store   *Store
	history *History
	sees    [2][]process.ID // The peers of each of the two. At first the twin has none, and the other all.
}

// Lies reports whether a process is a liar. No property speaks of such a process.
func (w *World) Lies(p process.ID) bool { return w.liars>>p&1 == 1 }

// corrupt makes a process a liar for the rest of the run.
func (r *runner) corrupt(p process.ID) {
	w := r.world
	if h := w.Host(p); h.lying == nil {
		h.lying = &lying{}
	}
	if !w.Lies(p) {
		w.liars |= 1 << p
		r.monitor.seen.Distrust(p)
		w.Trace.Event(w.now, TraceEvent{Event: "liar", Process: p})
	}
}

// double gives a liar a twin. It must come before the liar starts.
func (h *Host) double() {
	if h.lying.twin == nil {
		h.lying.twin = &twin{&Store{host: h}, &History{host: h, first: 1}, [2][]process.ID{h.world.all}}
	}
}

// divide tells each twin of a liar which processes it exchanges messages with from now on.
func (w *World) divide(i Intervention) {
	w.Host(i.Process).lying.twin.sees = i.Sees
	w.tellLie(i.Process, i.predicate())
}

// lie makes a liar begin a lie, and reports whether it is up. The seed picks one of two twins.
func (w *World) lie(i Intervention) bool {
	h := w.Host(i.Process)
	if !h.up || !w.Lies(h.id) {
		return false
	}
	w.flooded = w.flooded || i.Lie == liar.Flood
	w.Call(h.id, func() {
		forgers := h.lying.forgers
		forgers[i.Seed%uint64(len(forgers))].Tell(i.lie())
	})
	return true
}

func (i Intervention) lie() liar.Plan { return liar.Plan{Lie: i.Lie, Seed: i.Seed, For: i.For} }

func (w *World) tellLie(p process.ID, text string) {
	w.Trace.Event(w.now, TraceEvent{Event: "liar", Process: p, Text: text})
}

// forging reports whether the packet that a process is sending was made by its forger.
func (h *Host) forging() bool {
	return h.lying != nil && slices.ContainsFunc(h.lying.forgers, (*liar.Forger).Forging)
}

// build makes the actor of a liar. The monitor watches only the first twin, and only for the trace.
func (l *lying) build(h *Host, watched, plain seasons.Variant, offer seasons.Host, o seasons.Options) Actor {
	l.forgers = nil
	watched.Tap = func(offer seasons.Host) seasons.Tap {
		var told func(string)
		if h.world.Trace != nil || h.world.skipping {
			told = func(text string) { h.world.tellLie(h.id, text) }
		}
		l.forgers = append(l.forgers, liar.New(plain, offer, told))
		return l.forgers[len(l.forgers)-1]
	}
	if l.twin == nil {
		return watched.Build(offer, o)
	}
	t, second := &twins{host: h}, h.Offer()
	offer.Net, second.Net = twinNet{offer.Net, t, 0}, twinNet{second.Net, t, 1}
	second.Store, second.History, second.Healthy = l.twin.store, l.twin.history, nil
	second.Deliver = func(register.Instance, register.Value) {}
	plain.Tap = watched.Tap
	t.both = [2]*seasons.Process{watched.Build(offer, o), plain.Build(second, o)}
	return t
}

// twins is the actor of a liar with a twin. Each of the two follows the protocol on what it sees, so together
// they equivocate (Bano et al., "Twins: BFT Systems Made Robust").
type twins struct {
	host *Host
	both [2]*seasons.Process
}

func (t *twins) sees(number int, q process.ID) bool {
	return slices.Contains(t.host.lying.twin.sees[number], q)
}

func (t *twins) Start() {
	t.both[0].Start()
	t.both[1].Start()
}

func (t *twins) Turn() {
	t.both[0].Turn()
	t.both[1].Turn()
}

func (t *twins) Receive(from process.ID, packet retransmit.Packet) {
	for number, p := range t.both {
		if from == t.host.id && number == 0 || from != t.host.id && t.sees(number, from) {
			p.Receive(from, packet)
		}
	}
}

func (t *twins) Arriving(from process.ID) {
	for number, p := range t.both {
		if t.sees(number, from) {
			p.Arriving(from)
		}
	}
}

// twinNet is the links of one twin.
type twinNet struct {
	process.Net[retransmit.Packet]
	twins  *twins
	number int
}

func (n twinNet) Send(to process.ID, packet retransmit.Packet) {
	switch self := n.Self(); {
	case to == self && n.number == 1:
		n.twins.host.Clock().After(0, func() { n.twins.both[1].Receive(self, packet) })
	case to == self || n.twins.sees(n.number, to):
		n.Net.Send(to, packet)
	}
}
