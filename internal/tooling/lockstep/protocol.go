package lockstep

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// The kinds of Event.
const (
	Start   = "start"
	Message = "message"
	Timer   = "timer"
	Request = "request"
	Stored  = "stored"
)

// The limits of a program.
const (
	MostLine   = 1 << 20 // Bytes of an answer.
	MostBody   = 60_000  // Bytes of a message or record. A datagram has room for them.
	MostTimers = 500     // That one process has set.
	mostItems  = 1000    // In each list of an answer.
	mostAfter  = 60_000  // Milliseconds.
)

// Event is a line of a program's standard input.
type Event struct {
	Step    int               `json:"step"` // From 1 at each start.
	Now     int64             `json:"now"`  // In milliseconds.
	Kind    string            `json:"event"`
	ID      process.ID        `json:"id,omitempty"`
	Nodes   []process.ID      `json:"nodes,omitempty"`
	Seed    uint32            `json:"seed,omitempty"`
	Records []json.RawMessage `json:"records,omitzero"`
	From    process.ID        `json:"from,omitempty"`
	Body    json.RawMessage   `json:"body,omitempty"`
	Name    string            `json:"name,omitempty"`
	Value   string            `json:"value,omitempty"`
	Count   int               `json:"count,omitempty"` // The records since the start that are durable.
}

// Answer is a line of a program's standard output.
type Answer struct {
	Step    int               `json:"step"`
	Send    []Letter          `json:"send,omitempty"`
	Store   []json.RawMessage `json:"store,omitempty"`
	Timers  []Alarm           `json:"timers,omitempty"`
	Deliver []string          `json:"deliver,omitempty"`
	Log     []string          `json:"log,omitempty"`
}

// Letter is a message with its receiver.
type Letter struct {
	To   process.ID      `json:"to"`
	Body json.RawMessage `json:"body"`
}

// Alarm sets the timer of a name anew. Without After, it cancels the timer.
type Alarm struct {
	Name  string   `json:"name"`
	After *float64 `json:"after"` // In milliseconds.
}

// Delay is After, which must not be nil, in whole microseconds.
func (a Alarm) Delay() time.Duration { return time.Duration(*a.After*1000) * time.Microsecond }

// ParseAnswer reads the answer to a step of one of so many processes. An error is a predicate of the program.
func ParseAnswer(line []byte, step, processes int) (Answer, error) {
	var a Answer
	line = bytes.TrimSpace(bytes.TrimPrefix(line, []byte("\ufeff")))
	decoder := json.NewDecoder(bytes.NewReader(line))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(&a)
	wrong, mistyped := errors.AsType[*json.UnmarshalTypeError](err)
	syntax, malformed := errors.AsType[*json.SyntaxError](err)
	switch {
	case malformed && bytes.HasPrefix(line, []byte("{")) && bytes.Contains(line, []byte(`"step"`)):
		return Answer{}, fmt.Errorf("answers with invalid JSON near %q (%w): expected one line of JSON, "+
			"which has no Infinity or NaN", around(line, int(syntax.Offset)), syntax)
	case a.Step != step || decoder.InputOffset() < int64(len(line)):
		return Answer{}, fmt.Errorf("prints %.80q to its standard output: expected only the answer to "+
			"step %d, as one line of JSON. Write other text with `log`", line, step)
	case mistyped:
		return Answer{}, fmt.Errorf("answers with a wrong type (%s) in %q: expected a number for a "+
			"process or a time, a string for a name or a delivery, and lists around them", wrong.Value,
			wrong.Field)
	case err != nil:
		return Answer{}, fmt.Errorf("answers with %.80s: expected step, send, store, timers, deliver and log",
			err.Error())
	}
	if err := a.check(processes); err != nil {
		return Answer{}, err
	}
	return a, nil
}

// around is the part of a line on both sides of an offset.
func around(line []byte, offset int) []byte {
	const reach = 30
	end := min(offset+reach, len(line))
	return line[max(0, end-2*reach):end]
}

func (a Answer) check(processes int) error {
	for n, count := range []int{len(a.Send), len(a.Store), len(a.Timers)} {
		if count > mostItems {
			return fmt.Errorf("floods: one answer has %d %s: expected at most %d", count,
				[]string{"messages", "records", "timers"}[n], mostItems)
		}
	}
	bodies := slices.Clone(a.Store)
	for _, l := range a.Send {
		if bodies = append(bodies, l.Body); l.To < 1 || int(l.To) > processes {
			return fmt.Errorf("sends to process %d: expected 1 to %d", l.To, processes)
		}
	}
	for _, body := range bodies {
		if len(body) > MostBody {
			return fmt.Errorf("floods: a message or record has %d bytes: expected at most %d", len(body),
				MostBody)
		} else if !bytes.HasPrefix(body, []byte("{")) {
			return fmt.Errorf("sends or stores %.40q: expected a JSON object", []byte(body))
		}
	}
	for _, t := range a.Timers {
		if t.Name == "" {
			return errors.New("sets a timer without a name: expected one such as \"tick\"")
		} else if t.After != nil && (*t.After < 1 || *t.After > mostAfter) {
			return fmt.Errorf("sets the timer %.40q to %v ms: expected 1 to %d", t.Name, *t.After, mostAfter)
		}
	}
	return nil
}
