package sim

import (
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"time"

	"paxon/internal/traced"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// Trace writes the events of a run as NDJSON, one event a line. A nil *Trace writes nothing.
type Trace struct {
	out  func(e TraceEvent)
	err  error
	held *[]TraceEvent // Those that wait for an earlier one; nil if none do.

	values *valueNames // Of its world.
	commit commit      // The last one that Counted was told, until its return is written.
}

// NewTrace makes a trace that writes to out.
func NewTrace(out io.Writer) *Trace {
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	t := &Trace{}
	t.out = func(e TraceEvent) {
		if err := encoder.Encode(e); err != nil && t.err == nil {
			t.err = fmt.Errorf("write the trace: %w", err)
		}
	}
	return t
}

// TraceTo makes a trace that hands its events to a function.
func TraceTo(take func(e TraceEvent)) *Trace { return &Trace{out: take} }

// Err is the first error of writing, nil if all is well.
func (t *Trace) Err() error { return t.err }

// TraceEvent is one line of a trace. Which fields it has depends on Event:
//
//	start, crash             Process, Incarnation; start has the roles as Text, if they are separate
//	send, receive, lost      From, To, Message, Text; lost has Reason (link, cut, down), and so has
//	                         a receive without effect (stale, duplicate, cancelled, rejected);
//	                         a forged send has the Reason lie
//	put, durable             Process, Key, Text
//	write, written           Process, Message, Disk, Key; write has Text
//	link                     From, To, Reason (broken, mended)
//	broadcast, outcome       Process, Text
//	fact                     Process, Text: see process.Fact; a line of seasons.Host.Log follows "logs "
//	deliver                  Process, Instance, Text
//	invoke, return           Process, Instance, Text; a read or a write that commits may have Counted
//	leader                   Process, To (0 for none): the output of its leader election has changed
//	failover                 Process, Text: its setting, after a start (timeout, hints, doubt)
//	hint                     Process, To: the process that may have crashed
//	resign, pause, resume    Process
//	liar                     Process, Text: a lie that begins; without Text, the process becomes a liar
//	heal, violation          Text
//	hand                     Text: an intervention in a Session that no other event shows
//
// A put without a durable before a crash may be lost, or survive. No event says which.
//
// If a message or record has a process.Look, its Text goes on with a tab, the word look, and the three fields
// of the look, each after a tab. Package sim/tell reads that.
type TraceEvent struct {
	Nanoseconds int64               `json:"t"` // Virtual time since the start of the run.
	Event       string              `json:"event"`
	Process     process.ID          `json:"process,omitempty"`
	Incarnation process.Incarnation `json:"incarnation,omitempty"`
	From        process.ID          `json:"from,omitempty"`
	To          process.ID          `json:"to,omitempty"`
	Message     uint64              `json:"message,omitempty"` // Pairs what is sent or written with its end.
	Sequence    uint64              `json:"seq,omitempty"`     // The packet's number, if s-sent.
	Instance    register.Instance   `json:"instance,omitempty"`
	Disk        int                 `json:"disk,omitempty"` // Of those that are shared, from 1.
	Key         uint64              `json:"key,omitempty"`
	Text        string              `json:"text,omitempty"`
	Reason      string              `json:"reason,omitempty"`
	// Counted is the quorum that the registers have reported to register.Config.Counted, such as "p1, p3".
	Counted string `json:"counted,omitempty"`
}

func (t *Trace) write(at time.Duration, e TraceEvent) {
	e.Nanoseconds, e.Text = int64(at), t.values.name(e.Text)
	if t.held != nil {
		*t.held = append(*t.held, e)
		return
	}
	t.out(e)
}

func (t *Trace) start(at time.Duration, p process.ID, i process.Incarnation, roles *seasons.Roles) {
	if t != nil {
		t.write(at, TraceEvent{Event: "start", Process: p, Incarnation: i, Text: roles.Name(p)})
	}
}

func (t *Trace) message(at time.Duration, name string, e event, reason string) {
	t.write(at, TraceEvent{
		Event: name, From: e.from, To: e.to, Message: e.id, Sequence: number(e.packet),
		Text: text(e.packet.Body), Reason: reason,
	})
}

// send writes that a message is sent. The trace must not be nil.
func (t *Trace) send(at time.Duration, e event, forged bool) {
	reason := ""
	if forged {
		reason = "lie"
	}
	t.message(at, "send", e, reason)
}

// receive writes that a message is received, and then what take does with it. Only take knows whether the
// message has an effect. The trace must not be nil.
func (t *Trace) receive(at time.Duration, e event, take func() (ignored string)) {
	var ignored string
	var later []TraceEvent
	t.held = &later
	defer func() { // Also if a part panics.
		t.held = nil
		t.message(at, "receive", e, ignored)
		for _, e := range later {
			t.out(e)
		}
	}()
	ignored = take()
}

func (t *Trace) lost(at time.Duration, e event, reason string) {
	if t != nil {
		t.message(at, "lost", e, reason)
	}
}

func (t *Trace) link(at time.Duration, from, to process.ID, broken bool) {
	if t != nil {
		reason := "mended"
		if broken {
			reason = "broken"
		}
		t.write(at, TraceEvent{Event: "link", From: from, To: to, Reason: reason})
	}
}

// record writes an event "put" or "durable".
func (t *Trace) record(at time.Duration, name string, p process.ID, key uint64, r process.Record) {
	if t != nil {
		t.write(at, TraceEvent{Event: name, Process: p, Key: key, Text: text(r)})
	}
}

// Event writes one event, of which a checker or a driver knows, with its time since the beginning.
func (t *Trace) Event(at time.Duration, e TraceEvent) {
	if t != nil {
		t.write(at, e)
	}
}

// text is what a trace shows of a message or record. Its process.Look follows as a note, if it has one.
func text(m any) string {
	drawn, has := m.(interface{ Look() process.Look })
	if !has {
		return printed(m)
	}
	look, value := drawn.Look(), ""
	if len(look.Value) > 0 {
		value = tob.Describe(look.Value)
	}
	return traced.Note(printed(m), look.Like, look.Label, value)
}

// printed is the text of a message or record. A packet without a message only acknowledges.
func printed(m any) string {
	if m == nil {
		return "ACK"
	}
	if proposal, is := proposalText(m); is {
		return proposal
	}
	return Print(m)
}

// Print is what the String method of a message or record says. A struct without one is shown as the name of
// its type with its fields. Traces and the steps of a search show messages in this way.
func Print(m any) string {
	_, says := m.(fmt.Stringer)
	if v := reflect.ValueOf(m); !says && v.Kind() == reflect.Struct {
		fields := fmt.Sprintf("%+v", m)
		return v.Type().Name() + "(" + fields[1:len(fields)-1] + ")"
	}
	return fmt.Sprint(m)
}
