package retransmittest

import (
	"fmt"
	"slices"

	"paxon/conformance"
	"paxon/explore"
	"paxon/internal/tooling/suite"
	"paxon/process"
	"paxon/retransmit"
	"paxon/sim"
)

// plan is one search of the layer exhaustive.
type plan struct {
	calls   func() [][]explore.Call // The calls of p1, and those of p2.
	fires   int                     // How often all timers fire together.
	crashes int                     // How often a process crashes and recovers.
	// demands are properties that fail unless something happens in some run.
	demands []string
}

// plans are the searches that the assumptions allow.
func plans(a conformance.Assumptions) []plan {
	all := []plan{
		{calls: waiting, fires: 5, demands: []string{Delivery, Bounded}},
		{calls: rejected, fires: 4, demands: []string{NonTriviality}},
	}
	if a.Crashes != 0 && a.Recovers {
		all = append(all, plan{calls: restarts, fires: 4, crashes: 1, demands: []string{Restarted}})
	}
	return all
}

// waiting makes p1 s-send two messages and cancel the first one.
func waiting() [][]explore.Call {
	return [][]explore.Call{{ssends("a"), ssends("b"), cancels("a")}, {}}
}

// rejected makes p2 reject a message. p1 s-sends one, and makes plain sends to p2 and to itself.
func rejected() [][]explore.Call {
	return [][]explore.Call{{ssends("a"), sends(2, "c"), sends(1, "d")}, {rejects()}}
}

// restarts makes p1 s-send two messages, perhaps in two incarnations.
func restarts() [][]explore.Call { return [][]explore.Call{{ssends("a"), ssends("b")}, {}} }

// states is after how many states a search ends.
const states = 40_000

// exhaustive does all searches. They have two processes, and links that lose, duplicate and reorder
// packets. If the assumptions do not allow such links, there is no search.
func exhaustive(f Factory, a conformance.Assumptions, report *conformance.Report) {
	if a.Processes < 2 || !a.Loss || !a.Duplicates || !a.Reordering {
		return
	}
	for i, of := range plans(a) {
		if !report.Over() {
			of.search(f, a, report, fmt.Sprintf("plan %d", i+1))
		}
	}
}

func (of plan) search(f Factory, a conformance.Assumptions, report *conformance.Report, name string) {
	seen := map[string]bool{}
	r, failure := suite.Search(report, name, explore.Config{
		Model: of.model(f, seen), Reductions: explore.AllReductions(), States: states,
	})
	if report.Add(failure); failure != nil || r.Cut != "" {
		return
	}
	for _, demanded := range of.demands {
		if seen[demanded] {
			continue
		}
		event := map[string]string{
			Delivery:      "a message is sent again",
			Bounded:       "a received message stops waiting",
			NonTriviality: "p2 receives a plain send",
			Restarted:     "restarted is called",
		}[demanded]
		detail := fmt.Sprintf("this never happens in %d states: %s", r.States, event)
		if worksInTime(f, a) {
			const note = "exhaustive, %s: the search is not complete: timers fire only %d times, and %s"
			report.Note(fmt.Sprintf(note, name, of.fires, detail))
		} else {
			report.Add(suite.Exhaustive(demanded, name, detail))
		}
	}
}

// worksInTime reports whether the links pass all scripts. Those make the same demands, and fire each timer.
func worksInTime(f Factory, a conformance.Assumptions) bool {
	a.Layers = []string{conformance.Script}
	a.Tried = nil
	return Check(f, a) == nil
}

// model is the model of a search. It notes in seen which of the demands some run has met.
func (of plan) model(f Factory, seen map[string]bool) explore.Model {
	return explore.Model{
		Processes: 2, Volatile: true, Crashing: -1, Timers: true, Fires: of.fires, Raw: true,
		Crashes: of.crashes, Recoveries: of.crashes, Calls: of.calls(),
		Build: func(h *explore.Host) explore.Part { return newProbe(f, h) },
		Inspect: func(p explore.Part) *sim.Violation {
			probed := p.(*probe) //nolint:forcetypeassert // Built so.
			for _, met := range probed.met {
				seen[met] = true
			}
			return probed.Fault
		},
	}
}

// frame is a packet with two things that the suite adds, because the links need not tell them.
type frame struct {
	retransmit.Packet
	incarnation process.Incarnation // The sender's incarnation.
	received    []string            // The messages that it has received.
}

func (f frame) String() string {
	return fmt.Sprintf("%v (number %d, ack %d)", f.Body, f.Seq, f.Ack)
}

// probe is the host of one incarnation's links in a search. It checks what they do.
type probe struct {
	self        process.ID
	incarnation process.Incarnation
	links       Links
	net         process.Net[frame]

	tickets   map[string]retransmit.Ticket // The tickets of the messages that were s-sent.
	cancelled map[string]bool
	sent      map[string]bool     // A packet has carried the message.
	accepted  []string            // The messages received here, in ascending order, once each.
	known     map[string]bool     // The messages that the other process has received, by its packets.
	restarted bool                // The links have called restarted.
	highest   process.Incarnation // The highest incarnation of the other process, by its packets.
	rejects   bool                // The next message is rejected.
	calling   bool                // A call of Send or SSend has not returned.
	met       []string            // The demands that this run has met.
	suite.First
}

func newProbe(f Factory, h *explore.Host) *probe {
	p := &probe{
		self: h.Self(), incarnation: h.Incarnation(), net: explore.Links[frame](h),
		tickets: map[string]retransmit.Ticket{}, cancelled: map[string]bool{},
		sent: map[string]bool{}, known: map[string]bool{},
	}
	links := f(p, h.Clock(), h.Incarnation())
	links.Deliver(p.receive, func(process.ID) { p.restarted = true })
	p.links = links
	return p
}

func (p *probe) meets(demand string) {
	if !slices.Contains(p.met, demand) {
		p.met = append(p.met, demand)
		slices.Sort(p.met)
	}
}

// Self and All are process.Net.
func (p *probe) Self() process.ID  { return p.self }
func (p *probe) All() []process.ID { return p.net.All() }

// Send is process.Net.
func (p *probe) Send(to process.ID, packet retransmit.Packet) {
	if p.links == nil {
		p.Fail(Silent, "the constructor of %v sends a packet to %v", p.self, to)
	}
	if name, ok := packet.Body.(string); ok {
		if p.cancelled[name] {
			p.Fail(Cancel, "%s is sent after Cancel", name)
		}
		if p.sent[name] {
			p.meets(Delivery)
		}
		p.sent[name] = true
	}
	p.net.Send(to, frame{packet, p.incarnation, slices.Clone(p.accepted)})
}

// Receive is explore.Part.
func (p *probe) Receive(from process.ID, m process.Message) bool {
	f, ok := m.(frame)
	if !ok {
		return true
	}
	if from != p.self {
		p.highest = max(p.highest, f.incarnation)
		for _, name := range f.received {
			p.known[name] = true
		}
	}
	p.links.Receive(from, f.Packet)
	return true
}

// receive takes a message from the links. p1 sends a, b and c to p2, and d to itself.
func (p *probe) receive(from process.ID, body process.Message) bool {
	name, _ := body.(string)
	to := process.ID(2)
	if name == "d" {
		to = 1
	}
	i, again := slices.BinarySearch(p.accepted, name)
	switch {
	case p.calling:
		p.Fail(Asynchronous, "%v receives %v before Send or SSend has returned", p.self, body)
	case !slices.Contains([]string{"a", "b", "c", "d"}, name):
		p.Fail(NoCreation, "%v receives %v from %v, but no process has sent it", p.self, body, from)
	case from != 1 || p.self != to:
		p.Fail(NoCreation, "%v receives %s from %v, but p1 has sent it to %v", p.self, name, from, to)
	case again && name < "c":
		p.Fail(Duplication, "%v receives %s twice", p.self, name)
	case p.rejects && from != p.self:
		p.rejects = false
		return false
	}
	if name == "c" {
		p.meets(NonTriviality)
	}
	if !again {
		p.accepted = slices.Insert(p.accepted, i, name)
	}
	return true
}

// Restarted is explore.Part.
func (*probe) Restarted(process.ID) {}

// Turn checks which messages wait, and whether restarted was called for a reason.
func (p *probe) Turn() {
	for _, name := range []string{"a", "b"} {
		ticket, sent := p.tickets[name]
		switch {
		case !sent:
		case p.cancelled[name] && p.links.Waits(ticket):
			p.Fail(Cancel, "%s still waits after Cancel", name)
		case p.cancelled[name] || p.links.Waits(ticket):
		case !p.known[name]:
			p.Fail(Delivery, "%s does not wait any more, although p2 has not received it", name)
		default:
			p.meets(Bounded)
		}
	}
	if !p.restarted {
		return
	}
	p.meets(Restarted)
	if p.highest < 2 {
		p.Fail(Restarted, "restarted is called at %v before a packet of the restarted process has arrived",
			p.self)
	}
}

// call is a call that a process may make in a search.
func call(name string, do func(p *probe)) explore.Call {
	return explore.Call{Name: name, Do: func(h *explore.Host) {
		p := h.Part().(*probe) //nolint:forcetypeassert // Built so.
		p.calling = true
		do(p)
		p.calling = false
	}}
}

func ssends(name string) explore.Call {
	return call("s-send "+name, func(p *probe) { p.tickets[name] = p.links.SSend(2, name) })
}

func sends(to process.ID, name string) explore.Call {
	return call("send "+name, func(p *probe) { p.links.Send(to, name) })
}

func cancels(name string) explore.Call {
	return call("cancel "+name, func(p *probe) {
		if ticket, sent := p.tickets[name]; sent && p.links.Waits(ticket) {
			p.cancelled[name] = true
			p.links.Cancel(ticket)
		}
	})
}

func rejects() explore.Call {
	return call("reject the next message", func(p *probe) { p.rejects = true })
}
