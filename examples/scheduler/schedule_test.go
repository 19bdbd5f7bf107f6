package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// someRequest is that of a client. Few names and durations make tasks meet.
func someRequest(r *rand.Rand, _ recurring) []byte {
	return encode(request{
		Verb: []string{add, add, repeat, remove}[r.IntN(4)], Name: fmt.Sprint("task", r.IntN(4)),
		After: []time.Duration{time.Millisecond, 20 * time.Millisecond, time.Minute}[r.IntN(3)],
	})
}

// nextStep is the command that the job sends in a state.
func nextStep(_ *rand.Rand, m recurring) []byte {
	if m.next(time.Time{}).Running {
		return encode(request{Verb: finish})
	}
	return encode(request{Verb: start})
}

// sound says that one task runs at a time, and that a task without Every is due until it has run once.
func sound(m recurring) error {
	running, wrong := 0, 0
	for _, t := range m.schedule {
		if t.Running {
			running++
		}
		if over := t.Every == 0 && t.Runs > 0; over != t.Due.IsZero() || over && t.Runs > 1 {
			wrong++
		}
	}
	if running > 1 || wrong > 0 {
		return fmt.Errorf("%d tasks run, and %d are lost or repeated: %v", running, wrong, m.schedule)
	}
	return nil
}

func TestInTheSimulator(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[recurring]{
		Old:     func() machine.Machine { return schedule{} },
		New:     func() recurring { return recurring{schedule{}} },
		Command: someRequest, Job: nextStep, Invariant: sound,
		Show:  func(m recurring) string { return fmt.Sprint(m) },
		Seeds: 50,
	})
}

func TestTasksRunInTheOrderOfTheAgreedTime(t *testing.T) {
	const s = time.Second
	at := func(second int64) time.Time { return time.Unix(second, 0).UTC() }
	m := recurring{schedule{}}
	for i, step := range []struct {
		second  int64
		version uint32
		request
		refused string
		task
	}{
		{0, 1, request{add, "tea", 0}, "at least 1ms", task{}},
		{0, 1, request{repeat, "pulse", 2 * s}, "version 1 has no verb", task{}},
		{0, 1, request{add, "tea", 3 * s}, "^$", task{Name: "tea", Due: at(3)}},
		{1, 1, request{add, "tea", 3 * s}, "^$", task{Name: "tea", Due: at(3)}},
		{2, 2, request{repeat, "pulse", 2 * s}, "^$", task{"pulse", at(4), false, 0, 2 * s}},
		{2, 2, request{Verb: start}, "^$", task{}},
		{7, 2, request{Verb: finish}, "^$", task{}},
		{7, 2, request{Verb: start}, "^$", task{Name: "tea", Due: at(3), Running: true}},
		{7, 2, request{Verb: start}, "^$", task{Name: "tea", Due: at(3), Running: true}},
		{7, 2, request{Verb: finish}, "^$", task{Name: "tea", Runs: 1}},
		{7, 2, request{Verb: start}, "^$", task{"pulse", at(4), true, 0, 2 * s}},
		{7, 2, request{Verb: finish}, "^$", task{"pulse", at(6), false, 1, 2 * s}},
		{7, 2, request{Verb: start}, "^$", task{"pulse", at(6), true, 1, 2 * s}},
		{7, 2, request{Verb: remove, Name: "pulse"}, "^$", task{}},
		{7, 2, request{Verb: finish}, "^$", task{}},
		{9, 2, request{Verb: start}, "^$", task{}},
	} {
		var r result
		c := machine.Command{Bytes: encode(step.request), Time: at(step.second), Version: step.version}
		require.NoError(t, json.Unmarshal(m.Apply(c), &r))
		require.Regexp(t, step.refused, r.Refused, i)
		require.Equal(t, step.task, r.Task, i)
	}
}

func TestAFullScheduleTakesNoTask(t *testing.T) {
	m := schedule{}
	for i := range mostTasks {
		require.Empty(t, m.add(task{Name: strconv.Itoa(i)}, time.Now(), time.Second).Refused)
	}
	require.Contains(t, m.add(task{Name: "more"}, time.Now(), time.Second).Refused, "delete one")
}
