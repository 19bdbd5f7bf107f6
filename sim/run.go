package sim

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim/liar"
	"paxon/tob"
)

// Config describes runs. Together with a seed it determines one.
type Config struct {
	Variant   seasons.Variant
	Processes int
	Faults    Faults
	// Disks is the number of shared disks, if the variant has any.
	Disks int
	// Broadcasts is how many calls there are to broadcast while there are faults: of one message, or of some
	// together.
	Broadcasts int
	// Together is how many messages a process broadcasts in one call, at most. In more than half of the
	// runs it is one. 0 means one always.
	Together int
	// Duration is the virtual time with faults. At its end they heal: all links work, disks are fast, and if
	// processes of the variant recover, all are up but a few that stay down for good.
	Duration time.Duration
	// Bound is the virtual time after that in which all pending messages must be delivered.
	Bound time.Duration
	// Steps is the highest number of events; a run that takes more violates TO1. 0 is for no limit.
	Steps uint64
	// Coverage says whether to count Marks.
	Coverage bool
	// Until says whether a violation ends the run; nil is for any. After another one the run goes on for a
	// while. A panic always ends it.
	Until func(v *Violation) bool
	// Edits is how many edits of the configuration a run has at most: see Edited. Such a run has Processes
	// founders, and spare processes that join.
	Edits int
	// Liars is how many processes lie: see CheckLiars. Each run draws which they are, and which have a twin.
	Liars int
	// Lies are the kinds of lie that the liars draw from. Nil is for all. If it is empty, all liars have
	// twins.
	Lies []liar.Lie
}

// DefaultConfig is a run with all kinds of fault.
func DefaultConfig(v seasons.Variant, processes int) Config {
	return Config{
		Variant: v, Processes: processes, Faults: AllFaults(), Disks: 3, Broadcasts: 24, Together: 8,
		Duration: 400 * time.Millisecond, Bound: 5 * time.Second,
	}
}

// Result is what a run showed.
type Result struct {
	Violation *Violation // The first one, nil if all properties held.
	Last      *Violation // The one that ended the run, nil if none did.
	Steps     uint64     // Events.
	Delivered int        // Messages delivered, each counted once.
	Batches   int        // Instances delivered, each counted once.
	Received  uint64     // Messages that processes received.
	Marks     Marks      // Zero without Config.Coverage.
	Time      time.Duration
	Machine   MachineMarks // As Marks.
	Edits     EditMarks    // Likewise.
	Lies      LieMarks     // Likewise.
	Memory    MemoryMarks  // Likewise.
}

// runner is one run: the driver, and what it does to the world.
type runner struct {
	config  Config
	seed    uint64
	world   *World
	monitor *Monitor
	random  *rand.Rand
	runs    *rand.Rand // Draws how many messages are broadcast together.
	most    int        // Beside the first one.
	faults  drawn
	healed  bool
	sent    int
	owned   uint64              // Messages that processes have broadcast with their own clients.
	crashed map[process.ID]bool // Processes that have crashed, ever.
	gone    map[process.ID]bool // Those that are down for good once the faults have healed.
	clients []*outsider
	begun   int // Outsiders, ever.

	operations int       // Of storage, by all processes, while there are faults.
	point      *point    // At which a process crashes right now.
	record     *recorder // Nil if the run is not recorded.

	edits  *editing // Nil in a run without edits.
	plot   *plot    // Nil in a run without liars, and if a schedule is played.
	doomed uint64   // A bit for each shared disk that is lost, or will be.

	arrivals []time.Duration // Of the last Message.
	memory   *Memory         // Nil if there is none of an earlier run.
}

// outsider is a client that is not a process. It hands each message to some process, and to another one if
// it gets no answer.
type outsider struct {
	number   int // From 1.
	client   tob.Client
	key      process.Signer // Nil unless processes may lie.
	sequence uint64
	payload  string
	answered bool
}

// Run does one run. The trace may be nil.
func Run(c Config, seed uint64, trace *Trace) Result {
	return new(Memory).Run(c, seed, trace)
}

// newRunner begins a run, and draws which faults it has.
func newRunner(c Config, seed uint64) *runner {
	r := &runner{
		config: c, seed: seed, random: rng(seed, 1), runs: rng(seed, 5),
		crashed: map[process.ID]bool{}, gone: map[process.ID]bool{},
	}
	r.faults = c.Faults.draw(r.random)
	r.drawPoints(seed)
	r.drawTogether()
	r.drawEdits(seed)
	r.drawLiars(seed)
	return r
}

// prepare makes the world of a run, without anything on its calendar.
func (r *runner) prepare(driver Driver, limits tob.Limits, trace *Trace) {
	r.world = NewWorld(r.config.Processes+r.edits.spareCount(), driver)
	if r.config.Variant.Liars != nil {
		r.world.driver = timed{driver, r.world}
	}
	r.world.Seed = r.seed
	r.memory.give(&r.world.events)
	r.world.Trace, r.world.roles = trace, r.config.Variant.Roles
	if trace != nil && r.config.Variant.Liars != nil {
		r.world.nameValues()
	}
	if r.config.Coverage {
		r.world.Marks = &Marks{}
	}
	r.world.Volatile = r.config.Variant.Storage == seasons.None
	r.world.ring = ringFor(limits)
	r.monitor = NewMonitor(r.world)
	r.monitor.config = &r.config
	if r.edits != nil {
		r.edits.attach(limits)
	}
	r.world.Build = r.monitor.Build(r.config.Variant, options(limits))
}

// run does a run whose faults are drawn.
func (r *runner) run(driver Driver, limits tob.Limits, trace *Trace) Result {
	r.prepare(driver, limits, trace)
	r.plan()
	return r.finish()
}

// startsWithin is the time within which the founders start.
const startsWithin = 10 * time.Millisecond

// plan puts the starts, the broadcasts and the faults on the calendar.
func (r *runner) plan() {
	r.planLies()
	for _, p := range r.founders() {
		at := r.within(min(startsWithin, r.config.Duration))
		r.record.note(Intervention{Act: ActStart, At: at, Process: p})
		r.world.At(at, func() {
			if r.mayStart(p) {
				r.world.Start(p)
			}
		})
	}
	r.schedule()
	if r.edits == nil {
		r.drawGone()
	} else {
		r.edits.plan()
	}
	if r.config.Variant.Disks {
		r.shareDisks()
	}
}

// finish runs all events until the faults have healed and all messages are delivered, or until a violation.
func (r *runner) finish() Result {
	r.monitor.guard(r.phases)
	return r.result()
}

// phases runs the phase with faults, and then the one without.
func (r *runner) phases() {
	c := r.config
	r.loop(func() bool { return r.world.now >= c.Duration })
	if r.monitor.last != nil {
		return
	}
	r.heal()
	if r.world.liars != 0 {
		r.loop(func() bool { return r.world.now >= c.Duration+encore })
	}
	r.loop(func() bool {
		return r.world.now >= c.Duration+c.Bound ||
			r.world.steps%8 == 0 && r.monitor.led() && r.monitor.Finished()
	})
	if reign := r.monitor.reign; reign != nil && reign.secure() {
		r.world.lies.make(LeaderSecure)
	}
	r.monitor.Demand()
	r.monitor.demandLeader(r.monitor.fail)
}

// loop runs events until done says so or a property is violated.
func (r *runner) loop(done func() bool) {
	m := r.monitor
	for m.last == nil && !done() && (m.most == 0 || r.world.steps < m.most) && r.world.Step() {
		if r.config.Steps > 0 && r.world.steps > r.config.Steps {
			m.fail(Termination, "not all messages are delivered after %d events%s", r.world.steps,
				m.doubtLimits())
			return
		}
	}
}

func (r *runner) result() Result {
	result := Result{
		Violation: r.monitor.violation, Last: r.monitor.last, Steps: r.world.steps,
		Batches: len(r.monitor.seen.broadcast.batches), Time: r.world.now,
		Received: r.world.received,
	}
	if r.world.Marks != nil {
		result.Marks, result.Machine, result.Edits = *r.world.Marks, r.world.machine, r.world.edits
		result.Lies, result.Memory = r.world.lies, r.world.memory
	}
	for _, batch := range r.monitor.seen.broadcast.batches {
		for range tob.Unpack(batch) {
			result.Delivered++
		}
	}
	return result
}

// ackDelay is how long links wait for a packet that can carry an acknowledgement.
const ackDelay = 3 * time.Millisecond

// options are short times. In half of the runs a process may lead however far it lags, as with detectors
// that do not compare: such leaders find more bugs. The limits decide which runs, because a replay has the
// same limits.
func options(limits tob.Limits) seasons.Options {
	lag := limits.Window
	if limits.Batch%2 == 1 {
		lag = math.MaxUint64
	}
	return seasons.Options{
		Retransmit: retransmit.Config{
			Interval: 10 * time.Millisecond, MaxInterval: 80 * time.Millisecond,
			AckDelay: ackDelay, Burst: 8, Window: seasons.RetransmitWindow(limits),
		},
		Omega: omega.Config{
			Interval: 8 * time.Millisecond, Timeout: 30 * time.Millisecond,
			Increase: 10 * time.Millisecond, MaxTimeout: 300 * time.Millisecond, Lag: lag,
		},
		Limits: limits,
	}
}

// within draws a time below most.
func (r *runner) within(most time.Duration) time.Duration {
	return time.Duration(r.random.Int64N(int64(most)))
}

// schedule puts the broadcasts and the faults of the first phase on the calendar.
func (r *runner) schedule() {
	for range r.config.Broadcasts {
		r.world.At(r.within(r.config.Duration), r.broadcast)
	}
	for range r.faults.crashes {
		r.world.At(r.within(r.config.Duration), r.crashOne)
	}
	for range r.faults.partitions {
		r.world.At(r.within(r.config.Duration), r.partition)
	}
	for range r.faults.stalls {
		r.world.At(r.within(r.config.Duration), r.stall)
	}
	for range r.faults.truncations {
		r.world.At(r.within(r.config.Duration), func() { r.truncate(r.anyone()) })
	}
}

// founders are the processes that the cluster begins with.
func (r *runner) founders() []process.ID { return r.world.all[:r.config.Processes:r.config.Processes] }

// present are the processes that run, or are to run.
func (r *runner) present() []process.ID {
	if r.edits != nil {
		if some := r.edits.those(r.edits.awaited); len(some) > 0 {
			return some
		}
	}
	return r.world.all
}

func (r *runner) anyone() process.ID {
	all := r.present()
	return all[r.random.IntN(len(all))]
}

// broadcast makes a process broadcast messages with its own client, or makes an outsider broadcast one.
func (r *runner) broadcast() {
	p := r.anyone()
	h := r.world.Host(p)
	if !h.up {
		return
	}
	payload := r.payload()
	if r.random.IntN(3) == 0 {
		r.outsider(p, payload)
		return
	}
	i := Intervention{Act: ActBroadcast, Process: p, Payload: payload}
	for range r.runs.IntN(1 + r.most) {
		i.More = append(i.More, r.payload())
	}
	r.record.note(i)
	r.own(p, i.payloads())
}

// drawTogether draws how many messages are broadcast together at most. In half of the runs it is one. In
// the others there may be more than fit into a batch, or into the pool.
func (r *runner) drawTogether() {
	if r.runs.IntN(2) == 0 {
		r.most = r.runs.IntN(max(1, r.config.Together))
	}
}

// payload makes the payload of a message.
func (r *runner) payload() string {
	r.sent++
	return fmt.Sprintf("m%d", r.sent) + strings.Repeat(".", r.faults.padding)
}

// own makes a process broadcast messages with its own client.
func (r *runner) own(p process.ID, payloads []string) {
	h := r.world.Host(p)
	r.world.Call(p, func() {
		if t, doubled := h.actor.(*twins); doubled {
			t.both[1].TOB().Broadcast([]byte(payloads[0]+"'"), func(tob.Outcome) {})
		}
		t := broadcastOf(h)
		all := func(payloads [][]byte, done tob.Done) (taken int, o tob.Outcome) {
			taken, o = t.BroadcastAll(payloads, r.world.Marks.run(&taken, done))
			return taken, o
		}
		BroadcastAll(all, payloads, func(payload string) func(tob.Outcome) {
			r.owned++
			return WatchBroadcast(Observation{
				Process: p, Payload: payload, Sequence: r.owned,
				Client: tob.Client{Process: p, Incarnation: h.incarnation},
			}, r.monitor.observe)
		})
	})
}

func broadcastOf(h *Host) *tob.TOB {
	if t, doubled := h.actor.(*twins); doubled {
		return t.both[0].TOB()
	}
	p, ok := h.actor.(*seasons.Process)
	if !ok {
		panic(fmt.Sprintf("sim: %v runs a %T, not a composition", h.id, h.actor))
	}
	return p.TOB()
}

// outsider makes one of a few clients broadcast its next message, or repeat the one that has no answer yet.
func (r *runner) outsider(p process.ID, payload string) {
	const most = 3
	if len(r.clients) < most {
		r.begin(p, r.begun+1)
	}
	c := r.clients[r.random.IntN(len(r.clients))]
	r.record.note(
		Intervention{Act: ActBroadcast, Process: p, Client: c.number, Payload: payload})
	r.ask(c, p, payload)
}

// outsiderKeys is how many keys the outsiders share, where processes may lie.
const outsiderKeys = 2

// begin starts an outsider with a client that a process gives out.
func (r *runner) begin(p process.ID, number int) *outsider {
	r.begun = number
	r.record.note(Intervention{Act: ActClient, Process: p, Client: number})
	c := &outsider{
		number: number, client: broadcastOf(r.world.Host(p)).Client(), answered: true,
	}
	if r.config.Variant.Liars != nil {
		c.client.Process = process.FirstClientKey + process.ID(number%outsiderKeys)
		c.client.Incarnation = process.Incarnation(number)
		c.key = Signer(c.client.Process, len(r.world.all))
	}
	r.clients = append(r.clients, c)
	return c
}

// ask hands a process the next message of an outsider, or the one that has no answer yet.
func (r *runner) ask(c *outsider, p process.ID, payload string) {
	if c.answered {
		c.sequence++
		c.payload, c.answered = payload, false
	}
	r.hand(c, p)
}

// hand gives an outsider's message to a process, and later perhaps to another as well.
func (r *runner) hand(c *outsider, p process.ID) {
	h := r.world.Host(p)
	message := tob.Broadcast{Client: c.client, Sequence: c.sequence, Payload: []byte(c.payload)}
	r.world.Call(p, func() {
		note := WatchBroadcast(Observation{
			Process: p, Payload: c.payload, Named: true, Client: c.client, Sequence: c.sequence,
		}, r.monitor.observe)
		done := func(o tob.Outcome) {
			note(o)
			if !r.world.Lies(p) {
				c.answer(r, message.Sequence, o)
			}
		}
		var signature process.Signature
		if c.key != nil {
			signature = c.key.Sign(tob.Statement(message))
		}
		if o := broadcastOf(h).BroadcastSigned(message, signature, done); o.Status != tob.Pending {
			done(o)
		}
	})
	if r.random != nil && !r.healed && r.random.IntN(2) == 0 {
		delay := r.within(60 * time.Millisecond)
		noted := r.record.note(Intervention{
			Act: ActHand, At: r.world.now + delay, Client: c.number, Sequence: message.Sequence,
		})
		r.world.At(delay, func() {
			q := r.anyone()
			r.record.handed(noted, q)
			if c.sequence == message.Sequence && r.world.Host(q).up {
				r.hand(c, q)
			}
		})
	}
}

// answer notes the answer to an outsider. One that has expired is replaced by a new client.
func (c *outsider) answer(r *runner, sequence uint64, o tob.Outcome) {
	switch {
	case sequence != c.sequence || c.answered || o.Status == tob.Full:
	case o.Status == tob.Expired:
		for i := range r.clients {
			if r.clients[i] == c {
				r.clients = append(r.clients[:i], r.clients[i+1:]...)
				break
			}
		}
	default:
		c.answered = true
	}
}
