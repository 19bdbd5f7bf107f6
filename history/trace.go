package history

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/tob"
)

// FromTrace makes a history from the trace of a simulated run (sim.Trace). A broadcast with its outcome
// becomes a broadcast, and a delivery in an instance becomes a read of that instance. The clock counts the
// lines of the trace, which keeps the order of events with the same virtual time. Long values stay cut as the
// trace cuts them, and must differ in what is left.
//
// The error is an *OperationError, or the reader's. FromTrace refuses a run with liars or with a replicated
// machine, because its trace lacks the broadcasts of some delivered messages.
func FromTrace(r io.Reader) ([]Operation, error) {
	t := &tracer{
		starts: map[process.ID]int{}, next: map[process.ID]register.Instance{},
		waiting: map[call][]int{}, busy: map[int]bool{},
		delivered: map[Entry]bool{}, skipped: map[process.ID]bool{},
	}
	err := eachLine(r, func(text []byte) error {
		var e sim.TraceEvent
		if err := json.Unmarshal(text, &e); err != nil {
			return &OperationError{Came: err.Error(), Expected: "an event of a trace as JSON"}
		}
		t.now++
		return t.event(e)
	})
	if err != nil {
		return nil, err
	}
	return t.history, nil
}

// tracer turns events into operations.
type tracer struct {
	history []Operation
	now     int64
	starts  map[process.ID]int
	next    map[process.ID]register.Instance // That a start of a process reads next, 0 before its first read.
	waiting map[call][]int                   // Indices of broadcasts without an outcome, oldest first.
	busy    map[int]bool                     // Clients with a broadcast without an outcome.

	delivered map[Entry]bool      // By any process.
	skipped   map[process.ID]bool // Processes that have begun at a later instance, as newcomers do.
}

// call is how an outcome names its broadcast.
type call struct {
	process process.ID
	start   int
	value   string
}

// reader is the client that reads at a process; those that broadcast come after all readers.
func reader(p process.ID) int { return int(p) - 1 }

// maxProcesses bounds the processes of a trace: sim has fewer.
const maxProcesses = 1 << 10

func (t *tracer) event(e sim.TraceEvent) error {
	switch e.Event {
	case "start", "broadcast", "outcome", "deliver":
	case "fact":
		return t.fact(e)
	case "liar":
		return &OperationError{
			Came:     fmt.Sprintf("%v is a liar, and no trace has the messages that it makes up", e.Process),
			Expected: "a run without liars",
		}
	default:
		return nil
	}
	if e.Process < 1 || e.Process > maxProcesses {
		return &OperationError{
			Came: fmt.Sprintf("process %d", e.Process), Expected: fmt.Sprintf("1 to %d", maxProcesses),
		}
	}
	if e.Event == "start" {
		t.starts[e.Process]++
		t.next[e.Process] = 0
		return nil
	}
	if t.starts[e.Process] == 0 {
		return &OperationError{
			Came:     fmt.Sprintf("%s at %v, which has not started", e.Event, e.Process),
			Expected: "a trace from its beginning",
		}
	}
	switch e.Event {
	case "broadcast":
		return t.broadcast(e)
	case "outcome":
		return t.outcome(e)
	}
	return t.deliver(e)
}

// fact takes the facts that change the meaning of later deliveries.
func (t *tracer) fact(e sim.TraceEvent) error {
	if e.Text == (sim.Carries{}).String() {
		return &OperationError{
			Came:     "the run has a replicated machine, and no trace has the broadcasts of its commands",
			Expected: "a run of the broadcast alone, as with --part tob",
		}
	}
	var to register.Instance
	if found, _ := fmt.Sscanf(e.Text, "skips to L%d", &to); found == 1 { // See sim.Skips.
		t.skipped[e.Process] = true
		t.next[e.Process] = to
	}
	return nil
}

func (t *tracer) broadcast(e sim.TraceEvent) error {
	value, rest, err := cutValue(e.Text)
	if err != nil || rest != "" {
		return &OperationError{Came: fmt.Sprintf("broadcast of %.40s", e.Text), Expected: "a quoted value"}
	}
	c := call{e.Process, t.starts[e.Process], value}
	client := maxProcesses
	for t.busy[client] {
		client++
	}
	t.busy[client] = true
	t.waiting[c] = append(t.waiting[c], len(t.history))
	t.history = append(t.history, Operation{
		Kind: Broadcast, Client: client, Process: c.process, Start: c.start, Call: t.now,
		Unknown: true, Value: value,
	})
	return nil
}

func (t *tracer) outcome(e sim.TraceEvent) error {
	value, rest, err := cutValue(e.Text)
	status, place, found := strings.Cut(strings.TrimSpace(rest), " at ")
	if err != nil || !found {
		return &OperationError{
			Came: fmt.Sprintf("outcome %.80s", e.Text), Expected: `one such as "m1" delivered at 1/0`,
		}
	}
	c := call{e.Process, t.starts[e.Process], value}
	if len(t.waiting[c]) == 0 {
		return &OperationError{
			Came:     fmt.Sprintf("the outcome of %.40q at %v", value, e.Process),
			Expected: "its broadcast before",
		}
	}
	o := &t.history[t.waiting[c][0]]
	t.waiting[c] = t.waiting[c][1:]
	switch status {
	case tob.Delivered.String():
		if o.At, err = tob.ParsePosition(place); err != nil {
			return &OperationError{Came: "an outcome", Expected: err.Error()}
		}
		if t.answersAhead(o) {
			o.At = tob.Position{}
		}
	case tob.Forgotten.String():
	default:
		return nil // The broadcast stays unknown, and its client calls nothing more.
	}
	o.Unknown, o.Return = false, t.now
	delete(t.busy, o.Client)
	return nil
}

// answersAhead reports whether a newcomer has rightly answered a retry from the table of clients that it was
// given, before it has delivered the message itself. With its place, the answer would say that the process
// has come so far. A wrong place stays in the history, where the check finds it.
func (t *tracer) answersAhead(o *Operation) bool {
	ahead := t.skipped[o.Process] && o.At.Instance >= t.next[o.Process]
	return ahead && t.delivered[Entry{o.At, o.Value}]
}

func (t *tracer) deliver(e sim.TraceEvent) error {
	if e.Instance == 0 {
		return &OperationError{Came: "a delivery in instance 0", Expected: "at least 1"}
	}
	values, err := batchValues(e.Text)
	if err != nil {
		return err
	}
	// A start reads on from where it was, which shows an instance that was left out. If an instance comes
	// again, its read ends before the previous one did.
	from := min(cmp.Or(t.next[e.Process], e.Instance), e.Instance)
	t.next[e.Process] = e.Instance + 1
	o := Operation{
		Kind: Read, Client: reader(e.Process), Process: e.Process, Start: t.starts[e.Process],
		Call: t.now, Return: t.now,
		From: tob.Position{Instance: from}, To: tob.Position{Instance: e.Instance + 1},
	}
	for i, value := range values {
		entry := Entry{tob.Position{Instance: e.Instance, Offset: uint32(i)}, value}
		o.Entries = append(o.Entries, entry)
		t.delivered[entry] = true
	}
	t.history = append(t.history, o)
	return nil
}

// batchValues reads what tob.Describe writes.
func batchValues(text string) ([]string, error) {
	if text == "no-op" || strings.HasPrefix(text, "epoch ") { // A configuration has no messages.
		return nil, nil
	}
	inner, opened := strings.CutPrefix(text, "[")
	inner, closed := strings.CutSuffix(inner, "]")
	if !opened || !closed {
		return nil, &OperationError{
			Came: fmt.Sprintf("delivery of %.80s", text), Expected: `a batch such as ["m1" "m2"]`,
		}
	}
	var values []string
	for inner != "" {
		value, rest, err := cutValue(inner)
		if err != nil {
			return nil, &OperationError{
				Came: fmt.Sprintf("delivery of %.80s", text), Expected: `a batch such as ["m1" "m2"]`,
			}
		}
		values, inner = append(values, value), strings.TrimPrefix(rest, " ")
	}
	return values, nil
}

// cutValue reads one value from the beginning of a text, whole or as register.Value.String writes it. It
// returns the value as String shows it.
func cutValue(text string) (value, rest string, err error) {
	empty := register.Value(nil).String()
	if rest, found := strings.CutPrefix(text, empty); found {
		return "", rest, nil
	}
	quoted, err := strconv.QuotedPrefix(text)
	if err != nil {
		return "", "", err
	}
	value, err = strconv.Unquote(quoted)
	if err != nil {
		return "", "", err
	}
	rest = text[len(quoted):]
	const cut, end = "…(", " bytes)"
	switch shown := register.Value(value).String(); {
	case strings.HasPrefix(rest, cut):
		size, after, found := strings.Cut(rest, end)
		if !found {
			return "", "", fmt.Errorf("%.40s: expected how long the value is", rest)
		}
		return quoted + size + end, after, nil
	case strings.HasSuffix(shown, end):
		return shown, rest, nil
	}
	return value, rest, nil
}
