package service

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"paxon/process"
)

// kind is a kind of event.
type kind int

const (
	gap  kind = iota // Stands for events that a verdict leaves out.
	acts             // A call begins or ends.
	timesOut
	logs
	sends
	receives
	loses  // The network loses a message.
	misses // A message comes to a server that is down.
	proposes
	wastes    // A proposal is lost.
	applies   // For the first time at any server.
	reapplies // Some server has applied the entry before.
	restores
	crashes
	restarts
	suffers // Any other fault of a server, or its end.
)

// event is a line of a verdict.
type event struct {
	kind     kind
	serial   int // Its place in the run, from 1.
	time     time.Duration
	at, from process.ID // A message goes to at.
	cause    *call
	text     string
	value    any    // A learner's message, entry or snapshot, or an operation or its result.
	message  uint64 // Pairs the sending of a message with its ends.
	entry    int    // From 1.
}

func (e event) as(k kind, text string) event {
	e.kind, e.text = k, text
	return e
}

// note records an event, up to the flaw.
func (r *run) note(e event) {
	if r.recorded && r.flaw == nil {
		e.serial, e.time = len(r.events)+1, r.now()
		r.events = append(r.events, e)
	}
}

// data writes the value of the event.
func (e event) data() string { return field{value: reflect.ValueOf(e.value)}.brief() }

// label says what the event's process does, without a message, an entry or a snapshot.
func (e event) label() string {
	switch e.kind {
	case acts:
		return e.text + " " + e.data()
	case sends, receives, loses, misses:
		return fmt.Sprint(e.text, " ", e.from)
	case applies, reapplies:
		return fmt.Sprint("applies entry ", e.entry)
	case restores:
		return fmt.Sprintf("RESTORES %v's snapshot of entry %d", e.from, e.entry)
	default:
		return e.text
	}
}

// String is the event's line in a verdict.
func (e event) String() string {
	line := fmt.Sprintf("%10s  %v %s", millis(e.time), e.at, e.label())
	switch e.kind {
	case gap:
		return fmt.Sprintf("%10s", "...")
	case sends, receives, loses, misses, applies, restores:
		return line + ": " + e.data()
	default:
		return line
	}
}

// withGap ends a list of events with one gap.
func withGap(events []event) []event {
	if len(events) > 0 && events[len(events)-1].kind == gap {
		return events
	}
	return append(events, event{kind: gap})
}

// blames says whether a call of the flaw has led to an event.
func (f *flaw) blames(e event) bool { return e.cause != nil && slices.Contains(f.calls, e.cause) }

// relevant lists the events that the calls of the flaw have led to, and the faults of the servers. It also
// has each entry of the log, because that of another call may be the cause.
func (r *run) relevant() (events []event) {
	if r.measured && r.flaw.calls == nil {
		return nil // No call is to blame for the memory.
	}
	ended := map[uint64]bool{}
	for _, e := range r.events {
		ended[e.message] = e.kind != sends
	}
	for _, e := range r.events {
		switch {
		case e.kind == sends && ended[e.message]: // The line of its arrival or loss tells it.
		case e.cause == nil || e.kind == applies || r.flaw.blames(e):
			events = append(events, e)
		}
	}
	if r.flaw.stuck {
		return withoutRepeats(events, r.flaw.calls[0])
	}
	return events
}

// shown lists the events of the verdict. Of too many, it first leaves out those that are only background,
// and then those in the middle.
func (r *run) shown() []event {
	const most, first = 40, 15
	events := r.relevant()
	if len(events) <= most {
		return events
	}
	var own []event
	for n, e := range events {
		if r.flaw.blames(e) || n == len(events)-1 {
			own = append(own, e)
		} else {
			own = withGap(own)
		}
	}
	if len(own) <= most {
		return own
	}
	last := slices.Clone(own[len(own)-(most-first):])
	return append(withGap(own[:first]), last...)
}
