package main

import (
	"context"
	"encoding/json"
	"time"

	"paxon/machine"
)

const (
	// glance is the time between two looks at the schedule, while nothing is due.
	glance = 50 * time.Millisecond
	// patience is the longest time for a request, or for the run of a task.
	patience = 10 * time.Second
)

// job runs the tasks that are due. Every process has one, and that of the term's holder works.
type job struct {
	replica      *machine.Replica[scheduler]
	name, ledger string // The name of this process, and the address of the ledger.
}

// lead competes for terms, until ctx ends or the replica stops.
func (j job) lead(ctx context.Context) {
	for {
		err := j.replica.Lead(ctx, j.work)
		if ctx.Err() != nil || j.replica.Err() != nil {
			return
		}
		j.replica.Node().Log().WithError(err).Warn("the job has given up its term") // It never waits.
		select {
		case <-ctx.Done():
		case <-time.After(time.Second):
		}
	}
}

// work is one term. Any error ends it: a step that has timed out may still take effect, and only a new term
// fences it off.
func (j job) work(ctx context.Context, term *machine.Term) error {
	for ctx.Err() == nil {
		// The local clock only saves commands in an idle cluster. The agreed time decides what is due.
		var next task
		if _, err := j.replica.View(func(m scheduler) { next = m.tasks().next(time.Now()) }); err != nil {
			return err
		}
		if next.Name == "" {
			time.Sleep(glance)
		} else if err := j.runNext(ctx, term); err != nil {
			return err
		}
	}
	return nil
}

func (j job) runNext(ctx context.Context, term *machine.Term) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	started, err := resultOf(term.Do(ctx, encode(request{Verb: start})))
	if err != nil || !started.Task.Running {
		return err
	}
	run := started.Task.Name + " due " + started.Task.Due.Format(time.RFC3339Nano)
	if err := record(ctx, j.ledger, line{Fence: term.Number(), By: j.name, Run: run}); err != nil {
		return err
	}
	_, err = term.Do(ctx, encode(request{Verb: finish}))
	return err
}

// resultOf decodes what Do has returned.
func resultOf(done machine.Result, err error) (r result, _ error) {
	if err == nil {
		err = json.Unmarshal(done.Value, &r)
	}
	return r, err
}
