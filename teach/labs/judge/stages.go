package judge

import (
	"bytes"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/teach/labs/kit"
)

// The stages of lab 2. A copy that reaches neither of the first two fails the demand stores.
const (
	writesSurvive   = "Writes survive"
	promisesSurvive = "Promises survive"
	recovery        = "Recovery"
	answersWait     = "Answers wait"
	lateAnswers     = "Late answers"

	stores = "Stable storage"
)

func stageNames() []string {
	return []string{writesSurvive, promisesSurvive, recovery, answersWait, lateAnswers}
}

// missedStages tries each stage on a copy of its own. One mistake costs one stage: the later stages ask only
// for what the copy stores.
func missedStages(registers kit.Registers) (missed []string) {
	reaches := func(stage func(c *probe) bool) bool {
		defer func() { _ = recover() }() // A copy that panics has not reached the stage.
		c := &probe{registers: registers}
		c.restart()
		return stage(c)
	}
	writes, promises := reaches((*probe).keepsWrites), reaches((*probe).keepsPromises)
	if !writes && !promises {
		return []string{stores}
	}
	for n, reached := range []bool{
		writes, promises,
		(!writes || reaches((*probe).recoversWrites)) && (!promises || reaches((*probe).recoversPromises)),
		(!writes || reaches(waits(probeWrite(1, "X")))) && (!promises || reaches(waits(probeRead(1)))),
		reaches((*probe).answersLate),
	} {
		if !reached {
			missed = append(missed, stageNames()[n])
		}
	}
	return missed
}

// stagesReached is the paragraph of a verdict on the stages.
func stagesReached(missed []string) string {
	if slices.Contains(missed, stores) {
		return "Your copy stores neither values nor promises, so it has reached no stage."
	}
	var marked []string
	for _, name := range stageNames() {
		if slices.Contains(missed, name) {
			marked = append(marked, "✗\u00a0"+name)
		} else {
			marked = append(marked, "✓\u00a0"+name)
		}
	}
	return "The stages: " + listed(marked) + "."
}

// probe is the links and the disk of one copy. An fsync ends only when the probe says so.
type probe struct {
	retransmit.Net[register.Message] // A copy calls only SSend.

	registers kit.Registers
	array     register.Array
	durable   *register.Copy
	inFlight  []func()
	answers   []register.Message
}

const prober process.ID = 2

func probeRound(number uint64) register.Round {
	return register.Round{Number: number, Process: prober, Incarnation: 1}
}

func probeRead(round uint64) register.Message {
	return register.Read{Instance: 1, Round: probeRound(round)}
}

func probeWrite(round uint64, value string) register.Message {
	return register.Write{Instance: 1, Round: probeRound(round), Value: register.Value(value)}
}

func (c *probe) keepsWrites() bool {
	c.settle(probeWrite(1, "X"))
	if !c.covers(probeWrite(1, "X")) {
		return false
	}
	c.settle(probeRead(2), probeWrite(2, "Y"), probeRead(3))
	return c.covers(probeWrite(2, "Y"))
}

func (c *probe) keepsPromises() bool {
	c.settle(probeRead(1))
	if !c.covers(probeRead(1)) {
		return false
	}
	c.settle(probeWrite(1, "X"), probeRead(3))
	return c.covers(probeRead(3))
}

func (c *probe) recoversWrites() bool {
	c.settle(probeWrite(1, "X"))
	c.restart()
	c.settle(probeRead(2))
	return c.answered(register.AckRead{
		Instance: 1, Round: probeRound(2), Written: probeRound(1), Value: register.Value("X"),
	})
}

func (c *probe) recoversPromises() bool {
	c.settle(probeRead(2))
	c.restart()
	c.settle(probeWrite(1, "X"))
	return c.refusedFirstWrite()
}

// waits demands that a request is answered after the fsync, and not before.
func waits(request register.Message) func(c *probe) bool {
	return func(c *probe) bool {
		c.array.Receive(prober, request)
		early := len(c.answers)
		c.settle()
		return early == 0 && len(c.answers) > 0
	}
}

// answersLate gives the copy a lower and a higher WRITE during the fsync of a READ.
func (c *probe) answersLate() bool {
	for _, m := range []register.Message{probeRead(2), probeWrite(1, "X"), probeWrite(3, "Y")} {
		c.array.Receive(prober, m)
	}
	c.settle()
	return c.refusedFirstWrite() && c.answered(register.AckRead{Instance: 1, Round: probeRound(2)})
}

func (c *probe) refusedFirstWrite() bool {
	return slices.ContainsFunc(c.answers, func(m register.Message) bool {
		x := exchangeOf(m)
		return x.refusal && x.write && x.round == probeRound(1)
	})
}

func (c *probe) answered(want register.AckRead) bool {
	return slices.ContainsFunc(c.answers, func(m register.Message) bool {
		a, is := m.(register.AckRead)
		return is && a.Round == want.Round && a.Written == want.Written && bytes.Equal(a.Value, want.Value)
	})
}

// covers says whether the durable record has what the acknowledgement of a request tells.
func (c *probe) covers(request register.Message) bool {
	write, _ := request.(register.Write)
	k := ack{exchange: exchangeOf(request), value: write.Value}
	return c.durable != nil && k.coveredBy(sim.Entry{Record: *c.durable})
}

// settle gives the copy some requests, and ends all fsyncs before and after each.
func (c *probe) settle(requests ...register.Message) {
	const mostFsyncs = 100 // A copy may store for ever.
	for n := 0; n < mostFsyncs && len(c.inFlight) > 0; n++ {
		end := c.inFlight[0]
		c.inFlight = c.inFlight[1:]
		end()
	}
	if len(requests) > 0 {
		c.array.Receive(prober, requests[0])
		c.settle(requests[1:]...)
	}
}

func (c *probe) restart() {
	c.inFlight, c.answers = nil, nil
	c.array = c.registers(seasons.Host{Store: c}, c, register.Config{Ahead: 1})
}

func (c *probe) SSend(_ process.ID, m register.Message) retransmit.Ticket {
	c.answers = append(c.answers, m)
	return retransmit.Ticket{}
}

func (c *probe) Put(_ process.Space, _ uint64, record process.Record, done func()) {
	c.inFlight = append(c.inFlight, func() {
		if c.durable = new(record.(register.Copy)); done != nil {
			done()
		}
	})
}

func (*probe) Forget(process.Space, uint64) {}

func (c *probe) Stored(_ process.Space, yield func(uint64, process.Record) bool) {
	if c.durable != nil {
		yield(1, *c.durable)
	}
}
