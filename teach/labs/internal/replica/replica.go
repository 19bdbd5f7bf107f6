package replica

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"paxon/consensus"
	"paxon/leader"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/teach/labs/kit"
)

// Parts are a learner's parts.
type Parts struct {
	Registers kit.Registers
	Propose   kit.Propose
	Omega     omegatest.Factory
	Elect     kit.Elect
}

// Event is the end of a propose, or a new entry of the log.
type Event struct {
	Kind  Kind
	Entry int    // From 1.
	Value string // A line, after the name that tells it from equal ones.
}

// Line is the line of the event's value.
func (e Event) Line() string {
	_, line, _ := strings.Cut(e.Value, " ")
	return line
}

// Kind is the kind of an Event.
type Kind int

// The kinds.
const (
	Decided Kind = iota
	Aborted
	Entered
)

// forward takes a value to the leader.
type forward struct{ Value string }

// entries are values of the sender's log, after a number of earlier ones.
type entries struct {
	After  int
	Values []string
}

// Bounds that keep a packet within one datagram.
const (
	// MostLineBytes is the length of the longest line.
	MostLineBytes = 200
	mostEntries   = 16
)

// Replica is one incarnation of a process.
type Replica struct {
	host      *host
	store     *store
	links     *retransmit.Links
	consensus consensus.Array
	omega     omega.Part
	leader    leader.Leader

	log       []string
	waiting   []string // The values of this process's lines that the log lacks.
	lines     int      // How many this incarnation was given.
	round     uint64   // The highest number that was used, or that an abort has named.
	proposing bool
}

// Open starts a process on its file, at a time.
func Open(p Parts, self process.ID, file string, now time.Duration) (*Replica, error) {
	net := &host{self: self, now: now}
	disk, err := openStore(file, net)
	if err != nil {
		return nil, err
	}
	r := &Replica{host: net, store: disk}
	h := seasons.Host{Net: net, Incarnation: disk.incarnation, Clock: net, Store: disk}
	h = seasons.Variant{Storage: seasons.Stable}.Needs(h)
	r.links = retransmit.New(net, net, h.Incarnation, retransmit.Config{
		Interval: 20 * time.Millisecond, MaxInterval: 20 * time.Millisecond, AckDelay: 5 * time.Millisecond,
		Burst: 16, Window: math.MaxInt32,
	})
	config := register.Config{
		Members: func(register.Instance) []process.ID { return net.All() }, Ahead: math.MaxInt32,
	}
	registers := p.Registers(h, retransmit.For[register.Message](r.links), config)
	r.consensus = kit.Consensus(p.Propose)(h, registers, config)
	r.omega = p.Omega(h, retransmit.For[omega.Heartbeat](r.links), omega.Hooks{
		Healthy:  func() bool { return true },
		Progress: func() omega.Progress { return omega.Progress{Next: uint64(len(r.log)) + 1} },
		Heard:    r.update,
	})
	r.leader = kit.Leader(p.Elect)(h, r.omega)
	r.links.Deliver(r.receive, r.consensus.Restarted)
	r.omega.Start()
	r.remind()
	return r, nil
}

// Incarnation counts the starts of the process.
func (r *Replica) Incarnation() process.Incarnation { return r.store.incarnation }

// Close closes the file. Records that are not durable are lost, as in a crash.
func (r *Replica) Close() error { return r.store.file.Close() }

// Step handles an input, and all timers that are due. After an error, the process must end.
func (r *Replica) Step(in Input) (Output, error) {
	h := r.host
	h.now, h.inbox = in.Now, append(h.inbox, in.Packets...)
	for _, line := range in.Lines {
		r.lines++
		r.waiting = append(r.waiting, fmt.Sprintf("%v.%d.%d %s", h.self, r.Incarnation(), r.lines, line))
	}
	h.drain(r.links.Receive)
	out := h.out
	h.out = Output{}
	out.Leader, out.Due = r.elected(), h.timers[0].at // The heartbeats always have a timer.
	return out, r.store.err
}

// elected is the leader, or zero.
func (r *Replica) elected() process.ID {
	if p, ok := r.leader.Leader(); ok && slices.Contains(r.host.All(), p) {
		return p
	}
	return 0
}

// remind sends the oldest waiting value to the leader, as often as a heartbeat leaves.
func (r *Replica) remind() {
	r.host.After(kit.BeatInterval, r.remind)
	if p := r.elected(); p != 0 && len(r.waiting) > 0 {
		r.links.Send(p, forward{r.waiting[0]})
	}
}

// update sends a process the next entries that it lacks.
func (r *Replica) update(p process.ID, told omega.Progress) {
	if has := int(told.Next) - 1; 0 <= has && has < len(r.log) {
		r.links.Send(p, entries{has, slices.Clone(r.log[has:min(has+mostEntries, len(r.log))])})
	}
}

func (r *Replica) receive(from process.ID, m process.Message) (accepted bool) {
	switch m := m.(type) {
	case register.Message:
		return r.consensus.Receive(from, m)
	case omega.Heartbeat:
		r.omega.Receive(from, m)
	case forward:
		r.propose(m.Value)
	case entries:
		for n, value := range m.Values {
			r.enter(m.After+n+1, value)
		}
	}
	return true
}

// propose proposes a value for the next entry. If another value is decided there, the next reminder brings
// this one again.
func (r *Replica) propose(value string) {
	if r.proposing || r.elected() != r.host.self || slices.Contains(r.log, value) {
		return
	}
	r.proposing, r.round = true, r.round+1
	entry := len(r.log) + 1
	k := register.Round{Number: r.round, Process: r.host.self, Incarnation: r.Incarnation()}
	r.consensus.At(register.Instance(entry)).Propose(k, register.Value(value),
		func(decision register.Value, ok bool, higher register.Round) {
			r.proposing, r.round = false, max(r.round, higher.Number)
			if !ok {
				r.report(Event{Kind: Aborted, Entry: entry})
				return
			}
			r.report(Event{Decided, entry, string(decision)})
			r.enter(entry, string(decision))
		})
}

// enter appends a value to the log, if its entry is the next.
func (r *Replica) enter(entry int, value string) {
	if entry == len(r.log)+1 {
		r.log = append(r.log, value)
		r.waiting = slices.DeleteFunc(r.waiting, func(v string) bool { return v == value })
		r.report(Event{Entered, entry, value})
	}
}

func (r *Replica) report(e Event) { r.host.out.Events = append(r.host.out.Events, e) }
