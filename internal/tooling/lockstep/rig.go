package lockstep

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/sim"
)

// The limits of one run.
const (
	mostSteps = 40_000
	mostBytes = 32 << 20 // Of all messages, records and lines of the log.
)

// Ask gives an event to the program of a process. A Start must go to a new instance of the program.
// An error is a predicate of the program, such as "crashes".
type Ask func(p process.ID, e Event) (Answer, error)

// Step is an event at a process, with the answer or the failure of its program.
type Step struct {
	Process process.ID
	Event   Event `json:"-"` // A repetition of the run gives it again.
	Answer  Answer
	Failure string `json:",omitempty"`
	Known   bool   `json:",omitempty"` // The process has got the same message before.
	Message int    `json:",omitempty"` // The number of that message.
	First   bool   `json:"-"`          // The answer has the first delivery in some position.
}

// Rig is the programs of one run. After the first violation, it asks none of them again.
type Rig struct {
	Ledger *Ledger
	Steps  []Step

	world  *sim.World
	ask    Ask
	seed   uint64
	bytes  int
	fallen []sim.Violation

	sent    int          // Messages.
	matters map[int]bool // See mattering. Only the repetition of a Tape knows it.
}

// Calls is sim.Rig. A broadcast is a request.
func (*Rig) Calls() []sim.Call { return []sim.Call{{Name: string(sim.ActBroadcast), Payload: true}} }

// Prepare is sim.Rig.
func (r *Rig) Prepare(i sim.Intervention) (func(), error) {
	a, up := r.world.Host(i.Process).Actor().(*actor)
	if !up || i.Act != sim.ActBroadcast {
		return nil, errors.New("a program takes no such call: expected a broadcast")
	}
	return func() {
		r.Ledger.Request(i.Process, i.Payload)
		a.trace("broadcast", i.Payload, 0)
		a.handle(Step{Event: Event{Kind: Request, Value: i.Payload}})
	}, nil
}

// Properties is sim.Rig.
func (*Rig) Properties() (always, eventually []string) {
	return []string{Agreement, NoDuplicates, NoInvention, Durability, Conduct}, []string{Delivery}
}

// Violations is sim.Rig.
func (r *Rig) Violations() []sim.Violation { return r.fallen }

// Owed is sim.Rig.
func (r *Rig) Owed() []sim.Violation {
	if v := r.Ledger.Owed(); v != nil {
		return []sim.Violation{*v}
	}
	return nil
}

// actor is one incarnation of a process.
type actor struct {
	*Rig
	host                      *sim.Host
	id                        process.ID
	steps, written, delivered int
	stored                    int // The records of earlier incarnations.
	timers                    map[string]*timer
	got                       map[string]bool // The messages so far, with their senders.
}

// timer is due at a time. The simulator's timer may ring earlier, and is then set again. So a time-out that
// each heartbeat postpones leaves no cancelled events behind.
type timer struct {
	due, rings time.Duration
	cancel     func()
}

func (r *Rig) build(h *sim.Host) sim.Actor {
	return &actor{Rig: r, host: h, id: h.Net().Self(), timers: map[string]*timer{}, got: map[string]bool{}}
}

func (a *actor) Start() {
	e := Event{Kind: Start, ID: a.id, Nodes: a.world.All(), Records: []json.RawMessage{}}
	e.Seed = 1 + uint32((a.seed<<20+uint64(a.host.Incarnation())<<4+uint64(a.id))*0x9e3779b97f4a7c15>>34)
	process.DiskOf[body](a.host.Store, 0).Stored(func(_ uint64, record body) bool {
		e.Records = append(e.Records, record.raw)
		return true
	})
	a.stored = len(e.Records)
	a.Ledger.Start(a.id)
	a.handle(Step{Event: e})
}

func (a *actor) Receive(from process.ID, packet retransmit.Packet) {
	m, _ := packet.Body.(body) // No actor sends another type.
	key := from.String() + string(m.raw)
	known := a.got[key]
	a.got[key] = true
	a.handle(Step{Event: Event{Kind: Message, From: from, Body: m.raw}, Known: known, Message: m.number})
}

func (*actor) Turn() {}

func (a *actor) handle(s Step) {
	if len(a.fallen) > 0 {
		return
	}
	a.steps++
	s.Process, s.Event.Step, s.Event.Now = a.id, a.steps, a.world.Now().Milliseconds()
	var err error
	if s.Answer, err = a.ask(a.id, s.Event); err != nil {
		s.Failure = err.Error()
	} else {
		entries := a.Ledger.Len()
		err = a.carryOut(s.Answer)
		s.First = a.Ledger.Len() > entries
	}
	if a.Steps = append(a.Steps, s); err != nil {
		a.fallen = append(a.fallen, *violation(Conduct, "%v %v", a.id, err))
	}
}

func (a *actor) carryOut(answer Answer) error {
	for _, value := range answer.Deliver {
		a.delivered++
		a.trace("deliver", value, a.delivered)
		if v := a.Ledger.Deliver(a.id, value, a.world.Now()); v != nil {
			a.fallen = append(a.fallen, *v)
			return nil //nolint:nilerr // A property has fallen, and the program has kept its limits.
		}
	}
	for _, l := range answer.Send {
		to, up := a.world.Host(l.To).Actor().(*actor)
		a.sent++
		m := body{l.Body, up && to.got[a.id.String()+string(l.Body)], a.sent, a.Rig}
		a.host.Net().Send(l.To, retransmit.Packet{Body: m})
		a.bytes += len(l.Body)
	}
	for _, record := range answer.Store {
		a.written, a.bytes = a.written+1, a.bytes+len(record)
		done := Step{Event: Event{Kind: Stored, Count: a.written}}
		a.host.Store.Put(0, uint64(a.stored+a.written), body{raw: record, rig: a.Rig},
			func() { a.handle(done) })
	}
	for _, t := range answer.Timers {
		a.bytes += 16 + len(t.Name)
		a.set(t)
	}
	for _, line := range answer.Log {
		a.bytes += 16 + len(line)
	}
	switch {
	case len(a.timers) > MostTimers:
		return fmt.Errorf("floods: it has %d timers: expected at most %d", len(a.timers), MostTimers)
	case len(a.Steps) >= mostSteps:
		return fmt.Errorf("floods: the run has more than %d messages, timers and writes", mostSteps)
	case a.bytes > mostBytes:
		return fmt.Errorf("floods: the run has more than %d MiB of messages, records and logs", mostBytes>>20)
	}
	return nil
}

func (a *actor) set(alarm Alarm) {
	t, now := a.timers[alarm.Name], a.world.Now()
	if t != nil && alarm.After != nil && t.rings <= now+alarm.Delay() {
		t.due = now + alarm.Delay()
		return
	}
	if t != nil {
		t.cancel()
	}
	if delete(a.timers, alarm.Name); alarm.After != nil {
		a.arm(alarm.Name, now+alarm.Delay())
	}
}

func (a *actor) arm(name string, due time.Duration) {
	t := &timer{due: due, rings: due}
	a.timers[name], t.cancel = t, a.host.Clock().After(due-a.world.Now(), func() {
		if delete(a.timers, name); t.due > a.world.Now() {
			a.arm(name, t.due)
		} else {
			a.handle(Step{Event: Event{Kind: Timer, Name: name}})
		}
	})
}

func (a *actor) trace(event, value string, position int) {
	a.world.Trace.Event(a.world.Now(), sim.TraceEvent{
		Event: event, Process: a.id, Instance: register.Instance(position), Text: strconv.Quote(value),
	})
}
