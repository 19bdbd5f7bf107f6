package service

import (
	"fmt"
	"math/rand/v2"
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/sim"
	"paxon/teach/labs/internal/logbook"
	"paxon/teach/labs/kit"
)

// The times of a run.
const (
	opens    = 100 * time.Millisecond // The log has a leader by then. A verdict counts its times from here.
	timeout  = 100 * time.Millisecond // Between two calls of OnTimeout.
	settles  = 5 * timeout            // A fault that ends does so within this time.
	patience = 3 * time.Second        // For one call, once the faults have ended.
)

// A run may have mostAtOnce messages and proposals, and mostPerCall more for each call.
const (
	mostAtOnce  = 5000
	mostPerCall = 500
)

// run is one run of a stage.
type run struct {
	plan
	parts   *Parts
	world   *sim.World
	dice    *rand.Rand
	mixture uint64     // Has a bit for each stage whose faults occur.
	doomed  process.ID // The server whose first fault never ends, or 0.

	servers   []*server
	clients   []*client
	proposals []parcel // The log's payloads are indices into this.
	log       []parcel // The entries that some server has applied.
	sent      uint64   // Counts messages and proposals.
	busy      int      // Counts the clients that have calls left.
	cause     *call    // The call that has led to the running handler, or nil.
	echo      func()   // Delivers the duplicate of plan.echoes.

	history  history
	peaks    map[string]int // Of the memory of each holder, in the first half of a measured run.
	sampled  int            // The number of calls at the last sample of the memory.
	events   []event        // Only in a recorded run.
	restores []restore
	flaw     *flaw
}

// parcel is a copy of a learner's message or entry, with the call that has led to it.
type parcel struct {
	value any
	cause *call
}

// play does a run up to its end, or to its first flaw.
func (parts *Parts) play(p plan) *run {
	r := &run{plan: p, parts: parts, busy: len(p.calls), peaks: map[string]int{}}
	r.dice = rand.New(rand.NewPCG(p.seed, uint64(p.stage)))
	r.doomed = process.ID(r.dice.IntN(kit.Servers + 1))
	r.mixture = r.drawMixture()
	r.world = sim.NewWorld(kit.Servers, r)
	r.world.Build = func(h *sim.Host) sim.Actor { return r.servers[h.Net().Self()-1].build(h) }
	panicked, _ := sim.Guard(func() {
		r.start()
		for more := true; more && r.flaw == nil && r.busy > 0; {
			more = r.world.Step()
		}
		if r.measured && r.flaw == nil {
			r.fail(r.growthFlaw())
		}
	})
	if panicked != nil {
		r.fail(panicFlaw(panicked.Detail, r.cause))
		if r.flaw.refused || r.flaw.question == panicQuestion {
			r.flaw.stack = panicked.Stack
		}
	}
	return r
}

// drawMixture chooses the faults of the run's own stage, and those of some earlier ones. With all faults in
// each run, some would hide the effects of others.
func (r *run) drawMixture() uint64 {
	mixture := r.dice.Uint64() | 1<<r.stage
	if r.stage == boundedMemory {
		mixture |= 1<<lostReplies | 1<<lateDuplicates
	}
	return mixture & (2<<r.stage - 1)
}

func (r *run) start() {
	for _, id := range r.world.All() {
		r.servers = append(r.servers, &server{run: r, id: id})
		r.world.Start(id)
	}
	for n, calls := range r.calls {
		c := &client{run: r, id: process.ID(kit.Servers + 1 + n), left: calls}
		r.clients = append(r.clients, c)
		r.handle(c.id, nil, func() { c.part = r.parts.NewClient(c) })
		if n == 0 || r.stage >= clientsAtOnce {
			r.world.At(opens+r.upTo(5*time.Millisecond), c.call)
		}
	}
}

// Message is of sim.Driver. The log's own links keep their order, and lose nothing unless they are cut. So
// no call of an early stage times out because of the log.
func (*run) Message(_, _ process.ID, _ retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond / 2}
}

// Disk is of sim.Driver.
func (r *run) Disk(process.ID) time.Duration { return r.upTo(time.Millisecond) }

// Survives is of sim.Driver.
func (r *run) Survives(_ process.ID, underWay int) int { return r.dice.IntN(underWay + 1) }

// now is the time since the clients have begun.
func (r *run) now() time.Duration { return max(0, r.world.Now()-opens) }

// upTo draws a time between a tenth of the longest, and the longest.
func (r *run) upTo(longest time.Duration) time.Duration {
	shortest := longest / 10
	return shortest + time.Duration(r.dice.Int64N(int64(longest-shortest)))
}

// anyScale is upTo of the longest time, of its half, or of a further half, up to a number of scales.
func (r *run) anyScale(longest time.Duration, scales int) time.Duration {
	return r.upTo(longest >> r.dice.IntN(scales))
}

// strikes draws whether a fault happens now. The fault is one that the given stage introduces.
func (r *run) strikes(stage, percent int) bool {
	return r.mixture&(1<<stage) != 0 && r.now() < r.heals && r.dice.IntN(100) < percent
}

// fail ends the run with a flaw, unless that is nil. Only the first one counts.
func (r *run) fail(f *flaw) {
	if r.flaw == nil {
		r.flaw = f
	}
}

// refuse ends the run because a part has asked for something that no host does. It does not return, so that
// a loop of the part ends too, and the stack shows the line.
func (r *run) refuse(hint, format string, args ...any) {
	r.fail(&flaw{
		calls: []*call{r.cause}, refused: true, text: "The host refuses " + fmt.Sprintf(format, args...),
		question: "Which of your lines asks for that?", hints: []string{hint},
	})
	panic(r.flaw.text)
}

// handle runs a learner's code at a process.
func (r *run) handle(p process.ID, cause *call, handler func()) {
	r.cause = cause
	if r.recorded {
		defer func() { // The lines before a panic count, too.
			for _, line := range logbook.Take() {
				r.note(event{kind: logs, at: p, cause: cause, text: "logs: " + line})
			}
		}()
	}
	handler()
}

// cloned copies a learner's value, as a network or a disk would. What says which kind of value it is.
func (r *run) cloned(what string, value any) any {
	value, err := clone(value)
	if err != nil {
		r.refuse("Put the data into a struct of its own, without the host. A pointer to that struct is fine.",
			"%s that contains %v. It takes only plain data, which a network or a disk could hold.", what, err)
	}
	return value
}

// pack takes a message or an entry from the running handler.
func (r *run) pack(what string, value any) parcel {
	r.sent++
	if most := uint64(mostAtOnce + mostPerCall*len(r.history.calls)); r.sent > most {
		r.refuse("Look for a loop, or for a handler that answers each message or entry with a new one.",
			"a flood of more than %d messages and proposals. It takes %d, and %d more for each call.",
			most, mostAtOnce, mostPerCall)
	}
	return parcel{r.cloned(what, value), r.cause}
}

// carry takes a message between a client and a server. Lossy is the stage that introduces its loss.
func (r *run) carry(from, to process.ID, m any, lossy int, receive func(m any)) {
	p := r.pack("a message", m)
	e := event{at: to, from: from, message: r.sent, cause: p.cause, value: p.value}
	arrive := func(delay time.Duration, remark string) {
		r.world.At(delay, func() {
			if to <= kit.Servers && !r.world.Host(to).Up() {
				r.note(e.as(misses, "is down, and NEVER gets from"))
				return
			}
			r.note(e.as(receives, "gets "+remark+"from"))
			r.handle(to, p.cause, func() { receive(r.cloned("a message", p.value)) })
		})
	}
	if r.echoes && r.echo == nil && from == process.ID(kit.Servers+len(r.calls)) {
		r.echo = func() { arrive(0, "a DUPLICATE ") }
	}
	r.note(e.as(sends, "still WAITS for a message from"))
	switch {
	case r.strikes(lossy, 25):
		r.note(e.as(loses, "NEVER gets from"))
		return
	case r.strikes(lateDuplicates, 10):
		arrive(r.upTo(3*timeout), "a LATE message ")
	default:
		arrive(r.upTo(2*time.Millisecond), "")
	}
	if r.strikes(lateDuplicates, 25) {
		arrive(r.anyScale(r.latest, 6), "a DUPLICATE ")
	}
}
