package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/consensus"
	"paxon/internal/steward"
	"paxon/machine/survey/surveytest"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// BroadcastBounds are those of a search of total order broadcast.
type BroadcastBounds struct {
	Processes int
	// Broadcasts is how many messages each process, from p1 on, broadcasts.
	Broadcasts []int
	// Together is how many of them it broadcasts in one call, and so in one frame; 0 is for one.
	Together int
	// Handed is a process that also gets the messages of p1, one by one, from a client that names them; 0
	// is for none. The client must know the names that p1 gives. So no process may crash, and p1 must
	// broadcast all its messages in one call: a search may leave a call out, and the next one then takes its
	// names.
	Handed process.ID
	// Elections is how often each process, from p1 on, is told of another leader. All proposers in this
	// list may be elected.
	Elections []int
	// Suspicions is Model.Suspicions. A negative number is for none. 0 is for one, but for none with the
	// seasons fast and generalized.
	Suspicions int
	// Beats is how often each process, from p1 on, tells the others how much it has delivered.
	Beats []int
	// Rounds and Instances are the highest ones whose messages arrive. With the season generalized and
	// Rounds 0, messages only become stable (with_preorder.go).
	Rounds, Instances uint64
	// Crashes and Recoveries bound how often processes crash and start again.
	Crashes, Recoveries int
}

// active is the last process that has calls or elections.
func (b BroadcastBounds) active() int {
	return max(len(b.Broadcasts), len(b.Elections), len(b.Beats), int(b.Handed))
}

// beat is how far a process has come, as heartbeats tell it.
type beat struct{ omega.Progress }

func (b beat) String() string { return fmt.Sprintf("BEAT(%d,%d)", b.Next, b.Highest) }

// broadcaster is total order broadcast, with what it is made of, as a Part.
type broadcaster struct {
	consensus consensus.Array
	tob       *tob.TOB
	own       *seasons.Owned
	probe     *surveytest.Probe // Zero without reads.
	steward   *steward.Part     // Nil without joins.
}

func (b *broadcaster) Receive(from process.ID, m process.Message) bool {
	switch m := m.(type) {
	case register.Message:
		return b.consensus.Receive(from, m)
	case tob.Message:
		return b.tob.Receive(from, m)
	case beat:
		b.tob.Heard(from, m.Progress)
		return true
	default:
		return b.own.Receive(from, m)
	}
}

func (b *broadcaster) Restarted(p process.ID) {
	b.consensus.Restarted(p)
	b.tob.Restarted(p)
	b.own.Restarted(p)
}

func (b *broadcaster) Turn() {
	b.own.Turn()
	b.tob.Launch()
}

// Broadcast is the model of a variant's total order broadcast. Processes broadcast messages of their own,
// and elect the leader that they are told.
func Broadcast(v seasons.Variant, b BroadcastBounds) Model {
	of := planFor(v)
	m := of.model(Bounds{
		Processes: b.Processes, Crashes: b.Crashes, Recoveries: b.Recoveries,
		Rounds: make([]int, b.active()),
	})
	m.Build = func(h *Host) Part { return of.broadcaster(h, b) }
	m.Leaders, m.Suspicions = b.Elections, max(0, cmp.Or(b.Suspicions, m.Suspicions))
	for i := range b.Elections {
		if p := process.ID(i + 1); of.leads(p) {
			m.Candidates = append(m.Candidates, p)
		}
	}
	m.Lost = b.beyond
	for i, n := range b.Broadcasts {
		var payloads []string
		for j := range n {
			payloads = append(payloads, fmt.Sprintf("m%d.%d", i+1, j+1))
		}
		for together := range slices.Chunk(payloads, max(1, b.Together)) {
			m.Calls[i] = append(m.Calls[i], broadcastCall(together))
		}
	}
	if p := b.Handed; p != 0 {
		for j := range b.Broadcasts[0] {
			m.Calls[p-1] = append(m.Calls[p-1], handCall(uint64(j+1)))
		}
	}
	for i, n := range b.Beats {
		for j := range n {
			m.Calls[i] = append(m.Calls[i], beatCall(j+1))
		}
	}
	m.Sometimes = of.possible(b.marks(m.Candidates, m.Recoveries > 0))
	return of.narrow(m, v, b)
}

func (p *plan) broadcaster(h *Host, b BroadcastBounds) Part {
	v := p.variant
	limits := broadcastLimits(config(h, v), max(1, b.Together))
	if p.checkpoints && len(b.Beats) > 0 {
		limits.CheckpointBatches = 1
	}
	return broadcasterOn(h, hostOf(h, v), v, limits)
}

func broadcasterOn(h *Host, host seasons.Host, v seasons.Variant, limits tob.Limits) *broadcaster {
	own := v.BuildOwn(host, Links[process.Message](h))
	c := config(h, v)
	if of := host.Configurations; of != nil {
		c.Members, c.Window, c.WindowOf = of.Members, limits.Window, of.Window
	}
	copies := sim.WatchRegisters(v.Registers(host, Links[register.Message](h), c), h.Self(), h.Observe)
	array := sim.WatchConsensus(v.Consensus(host, copies, c), h.Self(), h.Observe)
	return &broadcaster{array, sim.WatchTOB(v, host, tob.Parts{
		Net: Links[tob.Message](h), Incarnation: h.Incarnation(), Consensus: array, Leader: h,
		History: h.History(), Limits: limits, Configurations: host.Configurations,
	}, h.Observe), own, seasons.Meet[surveytest.Probe](host), nil}
}

// broadcastLimits has a batch for each message, so that few messages make many instances, or room in
// it for those that are broadcast together.
func broadcastLimits(c register.Config, together int) tob.Limits {
	batch := 1
	if together > 1 {
		batch = 64 + 16*together
	}
	return tob.Limits{
		Payload: 64, Pending: 8, PendingBytes: 1 << 10, Batch: batch, Window: c.Window, Ahead: c.Ahead,
		Update: 1 << 10, CheckpointBytes: 1 << 20, CheckpointBatches: 1 << 20,
		ClientIdle: 4 * c.Ahead, Clients: 16,
	}
}

// beyond is Model.Lost for messages of a round or an instance beyond the bounds.
func (b BroadcastBounds) beyond(m process.Message) bool {
	switch m := m.(type) {
	case register.Read:
		return m.Round.Number > b.Rounds || uint64(m.Instance) > b.Instances
	case register.ReadAll:
		return m.Round.Number > b.Rounds || uint64(m.From) > b.Instances
	case register.Bounded:
		l, round := m.Bound()
		return round > b.Rounds || uint64(l) > b.Instances
	case register.Write:
		return m.Round.Number > b.Rounds || uint64(m.Instance) > b.Instances
	}
	return false
}

func broadcastCall(payloads []string) Call {
	return Call{"broadcast " + strings.Join(payloads, " "), func(h *Host) {
		t := h.part.(*broadcaster).tob //nolint:forcetypeassert // Built so.
		sim.BroadcastAll(t.BroadcastAll, payloads, func(payload string) func(tob.Outcome) {
			return sim.WatchBroadcast(sim.Observation{Process: h.Self(), Payload: payload}, h.Observe)
		})
	}}
}

// handCall hands over the message of p1 with a sequence.
func handCall(sequence uint64) Call {
	payload := fmt.Sprintf("m1.%d", sequence)
	client := tob.Client{Process: 1, Incarnation: 1, Born: 1}
	return Call{"be handed " + payload, func(h *Host) {
		t := h.part.(*broadcaster).tob //nolint:forcetypeassert // Built so.
		done := sim.WatchBroadcast(
			sim.Observation{Process: h.Self(), Payload: payload, Named: true}, h.Observe)
		m := tob.Broadcast{Client: client, Sequence: sequence, Payload: []byte(payload)}
		if o := t.BroadcastAs(m, done); o.Status != tob.Pending {
			done(o)
		}
	}}
}

func beatCall(i int) Call {
	return Call{fmt.Sprintf("send heartbeat %d", i), func(h *Host) {
		h.part.(*broadcaster).beat(h) //nolint:forcetypeassert // Built so.
	}}
}

// beat tells all others how far the process has come.
func (b *broadcaster) beat(h *Host) {
	progress := b.tob.Progress()
	for _, p := range h.All() {
		if p != h.Self() {
			Links[beat](h).Send(p, beat{progress})
		}
	}
}

// marks are what the bounds must bring about.
func (b BroadcastBounds) marks(candidates []process.ID, recovers bool) []Mark {
	marks := []Mark{{
		"a process is told that its message is delivered", func(o sim.Observation, _ bool) bool {
			return o.Kind == sim.BroadcastEnds && o.Outcome.Status == tob.Delivered
		},
	}}
	if len(b.Broadcasts) > 1 && b.Instances > 1 {
		marks = append(marks, Mark{
			"a second instance is delivered", func(o sim.Observation, _ bool) bool {
				return o.Kind == sim.Deliver && o.Instance > 1
			},
		})
	}
	if len(candidates) > 1 && b.Elections[candidates[0]-1] > 0 {
		marks = append(marks, returns("a propose aborts", sim.ReturnPropose, aborted))
	}
	if recovers {
		marks = append(marks, Mark{
			"delivers after a recovery", func(o sim.Observation, recovered bool) bool {
				return o.Kind == sim.Deliver && recovered
			},
		})
	}
	return marks
}
