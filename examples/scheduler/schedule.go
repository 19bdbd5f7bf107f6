package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"time"

	"paxon/machine"
)

// mostTasks bounds the state, and the time of a command: some commands look at each task.
const mostTasks = 10_000

// The verbs of version 1. Clients send the first two, and the job the others.
const (
	add    = "add"
	remove = "remove"
	start  = "start"
	finish = "finish"
)

// request is a command of the machine, as JSON.
type request struct {
	Verb  string
	Name  string        `json:",omitempty"`
	After time.Duration `json:",omitempty"` // The time until a new task is due.
}

// result is the result of a request, as JSON.
type result struct {
	Refused string `json:"refused,omitempty"` // The reason.
	Task    task   `json:"task,omitzero"`
}

// task is something to run. Its name and Due identify its next run.
type task struct {
	Name    string    `json:"name"`
	Due     time.Time `json:"due,omitzero"`      // By the agreed time. It is zero after the last run.
	Running bool      `json:"running,omitempty"` // True for at most one task.
	Runs    int       `json:"runs"`
	// Every is zero until version 2 is in force. A build without the field skips it in a snapshot.
	Every time.Duration `json:"every,omitempty"`
}

// schedule is version 1 of the machine: the tasks by their names.
type schedule map[string]task

// scheduler is any version of the machine.
type scheduler interface {
	machine.Machine
	tasks() schedule
}

func (m schedule) tasks() schedule { return m }

// Apply carries out a request.
func (m schedule) Apply(c machine.Command) []byte {
	switch q := decode(c.Bytes); q.Verb {
	case add:
		return encode(m.add(task{Name: q.Name}, c.Time, q.After))
	case remove:
		delete(m, q.Name)
		return encode(result{})
	case start:
		return encode(result{Task: m.start(c.Time)})
	case finish:
		return encode(result{Task: m.finish(c.Time)})
	default:
		return encode(result{Refused: fmt.Sprintf(
			"version %d has no verb %q: upgrade all processes first", c.Version, q.Verb)})
	}
}

// add adds a task, unless its name is taken. So a client may repeat the request.
func (m schedule) add(t task, now time.Time, after time.Duration) result {
	switch known, taken := m[t.Name]; {
	case taken:
		return result{Task: known}
	case t.Name == "" || after < time.Millisecond:
		return result{Refused: fmt.Sprintf("task %q in %v: expected a name, and at least 1ms", t.Name, after)}
	case len(m) >= mostTasks:
		return result{Refused: fmt.Sprintf("there are %d tasks: delete one first", mostTasks)}
	}
	t.Due = now.Add(after)
	m[t.Name] = t
	return result{Task: t}
}

// next is the task that is running, or else the one that has been due for longest. It is zero if none is due.
func (m schedule) next(now time.Time) (first task) {
	for _, t := range m {
		switch {
		case t.Running:
			return t
		case t.Due.IsZero() || t.Due.After(now):
		case first.Name == "" || cmp.Or(t.Due.Compare(first.Due), cmp.Compare(t.Name, first.Name)) < 0:
			first = t
		}
	}
	return first
}

// start marks the next task as running, and returns it.
func (m schedule) start(now time.Time) task {
	t := m.next(now)
	if t.Name != "" {
		t.Running = true
		m[t.Name] = t
	}
	return t
}

// finish ends the run of the running task. There is none if a client has deleted it meanwhile.
func (m schedule) finish(now time.Time) task {
	t := m.next(now)
	if !t.Running {
		return task{}
	}
	t.Running, t.Due, t.Runs = false, time.Time{}, t.Runs+1
	m[t.Name] = t
	return t
}

// Snapshot copies the tasks, because Apply goes on while the image is written.
func (m schedule) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }

// Restore replaces the tasks by those of an image.
func (m schedule) Restore(r io.Reader) error { return machine.RestoreMap(m, r) }

// decode returns a request without a verb if the command is malformed.
func decode(command []byte) (q request) {
	if json.Unmarshal(command, &q) != nil {
		return request{}
	}
	return q
}

func encode[T request | result](value T) []byte {
	text, _ := json.Marshal(value) // Only a time after the year 9999 fails, and no duration is that long.
	return text
}
