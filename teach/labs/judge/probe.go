package judge

import (
	"bytes"
	"fmt"
	"slices"

	"paxon/conformance"
	"paxon/internal/logtail"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/teach/labs/kit"
)

// probe is the links and the disk of one copy. An fsync ends only when the probe says so.
type probe struct {
	retransmit.Net[register.Message] // A copy calls only SSend.

	registers kit.Registers
	array     register.Array
	durable   *register.Copy
	inFlight  []func()
	requests  []*request // In the order of their arrival.
	events    []any      // Messages, and texts for the rest.

	panicked  bool
	lostState bool // At a crash, the record lacked something that the copy had acknowledged.
	heir      bool // The probe only asks what a copy recovers from the record of another probe.
}

// request is a READ or a WRITE, and its fate.
type request struct {
	exchange
	value register.Value

	acks     []register.Message
	refused  bool
	baseless bool // It was refused before a higher round had arrived.
	outdated bool // It arrived after the acknowledgement of a higher round.

	covered   bool // A durable record has had what its acknowledgement tells.
	ownRecord bool // The first such record came after this request, and before the next one.
	early     bool // It was acknowledged before it was covered.
	erased    bool // It was acknowledged and covered, and a later record lacked it.
}

func (r *request) acked() bool { return len(r.acks) > 0 }

// A gap is what happens between two requests.
type gap func(c *probe)

// probed gives some requests to a new copy. All fsyncs end after a request that has no gap.
func probed(registers kit.Registers, requests []register.Message, gaps ...gap) *probe {
	c := &probe{registers: registers}
	c.play(requests, gaps)
	return c
}

func (c *probe) play(requests []register.Message, gaps []gap) {
	defer func() { c.panicked = recover() != nil }()
	c.start()
	for n, m := range requests {
		c.receive(m)
		if n < len(gaps) {
			gaps[n](c)
		} else {
			c.endFsyncs()
		}
	}
}

// log is seasons.Host.Log.
func (c *probe) log(format string, args ...any) {
	c.events = append(c.events, logtail.Prefix+logtail.Line(format, args...))
}

func (c *probe) start() {
	c.events = append(c.events, "New")
	c.inFlight = nil
	host := seasons.Host{Store: c, Log: c.log, Options: seasons.DefaultOptions()}
	c.array = c.registers(host, c, register.Config{Ahead: 1})
	c.endFsyncs()
}

func (c *probe) receive(m register.Message) {
	write, _ := m.(register.Write)
	r := &request{exchange: exchangeOf(m), value: write.Value}
	r.peer = r.round.Process
	r.outdated = c.has(func(o *request) bool { return o.acked() && r.round.Less(o.round) })
	r.covered = c.covers(r)
	c.requests = append(c.requests, r)
	c.events = append(c.events, m)
	c.array.Receive(r.peer, m)
}

func (*probe) endNoFsync() {}

func (c *probe) endOneFsync() {
	if len(c.inFlight) > 0 {
		end := c.inFlight[0]
		c.inFlight = c.inFlight[1:]
		end()
	}
}

func (c *probe) endFsyncs() {
	const mostFsyncs = 100 // A copy may store for ever.
	for range mostFsyncs {
		c.endOneFsync()
	}
}

func (c *probe) restart() {
	c.endFsyncs()
	c.lostState = c.lostState || c.has(c.isLost)
	c.start()
}

// restartTwice shows a constructor that spoils the record.
func (c *probe) restartTwice() {
	c.restart()
	c.start()
}

// failure reports that the run misses a stage.
func (c *probe) failure(stage string) *conformance.Failure {
	detail := []byte("the events:")
	for _, event := range c.events {
		detail = fmt.Appendf(detail, "\n\t%v", event)
	}
	return &conformance.Failure{
		Property: stage, Layer: "stages", Replay: "one process", Detail: string(detail),
	}
}

func (c *probe) has(fits func(r *request) bool) bool { return slices.ContainsFunc(c.requests, fits) }

// covers says whether the durable record has what the acknowledgement of a request tells. The form of the
// record is free, if the copy can recover from it.
func (c *probe) covers(r *request) bool {
	if c.durable == nil || c.heir {
		return false
	}
	k := ack{exchange: r.exchange, value: r.value}
	if k.coveredBy(sim.Entry{Record: *c.durable}) {
		return true
	}
	if r.write {
		acks := c.askHeir(register.Read{Instance: 1, Round: probeRound(probeRounds + 1)}).acks
		return slices.ContainsFunc(acks, func(m register.Message) bool { return c.reportsSince(m, r.round) })
	}
	justBelow := r.round
	justBelow.Incarnation--
	return c.askHeir(register.Read{Instance: 1, Round: justBelow}).refused
}

// askHeir gives a request to another copy, which has recovered from the durable record.
func (c *probe) askHeir(m register.Message) *request {
	heir := &probe{registers: c.registers, durable: c.durable, heir: true}
	heir.play([]register.Message{m}, nil)
	if heir.panicked {
		return &request{}
	}
	return heir.requests[0]
}

// reportsSince says whether an ackREAD has the round and the value of a WRITE of round k or above.
func (c *probe) reportsSince(answer register.Message, k register.Round) bool {
	a, _ := answer.(register.AckRead)
	return !a.Written.Less(k) && c.has(func(w *request) bool {
		return w.write && w.round == a.Written && bytes.Equal(w.value, a.Value)
	})
}

// isLost says whether a crash could take an acknowledged request, other than during its own fsync. An
// accepted WRITE replaces the requests up to its round.
func (c *probe) isLost(r *request) bool {
	replaces := func(w *request) bool { return w != r && w.write && w.acked() && !w.round.Less(r.round) }
	return r.acked() && !c.has(replaces) && (r.erased || !c.covers(r))
}

// answersRightly says whether each request has an answer that the properties of the register allow.
func (c *probe) answersRightly() bool {
	return !c.panicked && !c.has(func(r *request) bool {
		unanswered := !r.acked() && !r.refused && !c.isMoot(r)
		return unanswered || r.baseless || r.breaksPromise() || slices.ContainsFunc(r.acks, c.misreports)
	})
}

// isMoot says whether a request is a READ whose round has begun to write. Its sender ignores any answer then.
func (c *probe) isMoot(r *request) bool {
	return !r.write && c.has(func(w *request) bool { return w.write && w.round == r.round })
}

func (r *request) breaksPromise() bool { return r.outdated && r.acked() }

// misreports says whether an ackREAD hides an accepted WRITE of a lower round, or has a value that no WRITE
// up to its own round had.
func (c *probe) misreports(answer register.Message) bool {
	a, is := answer.(register.AckRead)
	if !is {
		return false
	}
	hides := c.has(func(w *request) bool {
		return w.write && w.acked() && a.Written.Less(w.round) && w.round.Less(a.Round)
	})
	empty := a.Written.IsZero() && len(a.Value) == 0
	invents := !empty && !c.reportsSince(a, a.Written)
	return hides || invents || a.Round.Less(a.Written)
}

func (c *probe) SSend(to process.ID, m register.Message) retransmit.Ticket {
	c.events = append(c.events, m)
	answer := exchangeOf(m)
	answer.peer = to
	for _, r := range c.requests {
		switch {
		case !r.sameAs(answer), c.isMoot(r):
		case answer.refusal:
			r.refused = true
			r.baseless = r.baseless || !c.has(func(o *request) bool { return r.round.Less(o.round) })
		default:
			r.acks = append(r.acks, m)
			r.early = r.early || !r.covered
		}
	}
	return retransmit.Ticket{}
}

func (c *probe) Put(_ process.Space, _ uint64, record process.Record, done func()) {
	c.inFlight = append(c.inFlight, func() {
		c.keep(record.(register.Copy))
		if done != nil {
			done()
		}
	})
}

// keep makes a record durable.
func (c *probe) keep(record register.Copy) {
	c.events = append(c.events, "an fsync ends")
	c.durable = &record
	for n, r := range c.requests {
		switch covers := c.covers(r); {
		case covers && !r.covered:
			r.covered = true
			r.ownRecord = n == len(c.requests)-1
		case !covers && r.covered && r.acked():
			r.erased = true
		}
	}
}

func (*probe) Forget(process.Space, uint64) {}

func (c *probe) Stored(_ process.Space, yield func(uint64, process.Record) bool) {
	if c.durable != nil {
		yield(1, *c.durable)
	}
}
