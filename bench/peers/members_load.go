package main

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"paxon/bench"
)

const (
	editInterval = time.Millisecond // Between two writes.
	editPayload  = 128
	// editLost is the time after which a write counts as lost. Raft drops proposals while the leader changes.
	editLost = 2 * time.Second
	// editAftermath is how long the load goes on after a change. It belongs to the change.
	editAftermath = 100 * time.Millisecond
)

// stall is the result of one step.
type stall struct {
	p99 time.Duration // Of the writes before the change.
	// gap is the longest time without an acknowledgement during the change. calmGap is that of an equally
	// long time just before it.
	gap, calmGap time.Duration
	takes        time.Duration
	lost         int
}

// acks records an open loop of writes.
type acks struct {
	mu        sync.Mutex
	at        []time.Time // Of each acknowledgement, in ascending order.
	latencies []time.Duration
	lost      int
}

// measureStall writes for a time, and on until the change of a step has ended.
func measureStall(ctx context.Context, c editable, step editStep, before time.Duration) (stall, error) {
	var (
		a     acks
		calls sync.WaitGroup
	)
	loading, stop := context.WithCancel(ctx)
	calls.Go(func() {
		ticker := time.NewTicker(editInterval)
		defer ticker.Stop()
		for ; loading.Err() == nil; <-ticker.C {
			calls.Go(func() { a.write(ctx, c) })
		}
	})
	first := time.Now()
	err := a.await(ctx, first.Add(before))
	begun := time.Now()
	if err == nil {
		err = c.change(ctx, step)
	}
	takes := time.Since(begun)
	err = errors.Join(err, a.await(ctx, time.Now().Add(editAftermath)))
	end := time.Now()
	stop()
	if calls.Wait(); err != nil {
		return stall{}, err
	}
	calm, _ := slices.BinarySearchFunc(a.at, begun, time.Time.Compare)
	latencies := slices.Sorted(slices.Values(a.latencies[:calm]))
	return stall{
		p99: latencies[len(latencies)*99/100], gap: longestGap(a.at, begun, end),
		calmGap: longestGap(a.at, begun.Add(-end.Sub(begun)), begun), takes: takes, lost: a.lost,
	}, nil
}

func (a *acks) write(ctx context.Context, c editable) {
	ctx, cancel := context.WithTimeout(ctx, editLost)
	defer cancel()
	called := time.Now()
	err := c.write(ctx, make([]byte, editPayload))
	a.mu.Lock()
	defer a.mu.Unlock()
	if err != nil {
		a.lost++
		return
	}
	now := time.Now()
	a.at, a.latencies = append(a.at, now), append(a.latencies, now.Sub(called))
}

// await waits for an acknowledgement after a time.
func (a *acks) await(ctx context.Context, after time.Time) error {
	return bench.Until(ctx, "an acknowledgement", func() (bool, error) {
		a.mu.Lock()
		defer a.mu.Unlock()
		return len(a.at) > 0 && a.at[len(a.at)-1].After(after), nil
	})
}

// longestGap is the longest time between two acknowledgements, of which the later one is in a period.
func longestGap(at []time.Time, from, to time.Time) (longest time.Duration) {
	for i := 1; i < len(at) && !at[i].After(to); i++ {
		if at[i].After(from) {
			longest = max(longest, at[i].Sub(at[i-1]))
		}
	}
	return longest
}
