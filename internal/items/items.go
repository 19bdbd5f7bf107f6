package items

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/internal/flight"
	"paxon/kv"
	"paxon/node"
)

const (
	keysAtOnce = 512              // How many registers are read together at most.
	silence    = 10 * time.Second // How long each step waits for a quorum,
	slowest    = 64 << 10         // and for how many bytes it waits one second more.
)

// Each calls see with each item that exists in the registers.
func Each(ctx context.Context, r *node.Registers, see func(key string, item kv.Item) error) (err error) {
	var window flight.Window
	for at := (caspaxos.Place{Whole: true}); err == nil && !at.End(); {
		var keys []caspaxos.Listed
		err = Patiently(ctx, 0, func(ctx context.Context) (err error) {
			keys, at, err = r.List(ctx, at, flight.Least)
			return err
		})
		keys = slices.DeleteFunc(keys, func(k caspaxos.Listed) bool { return !k.Exists && !k.Unsure })
		for err == nil && len(keys) > 0 {
			var states []caspaxos.State
			states, err = readSome(ctx, r, keys, &window)
			for i, s := range states {
				if err == nil && s.Exists {
					err = see(keys[i].Key, kv.Item{Exists: true, Version: s.Version, Value: s.Value})
				}
			}
			keys = keys[len(states):]
		}
	}
	return err
}

// readSome concurrently reads as many of the first keys as the window admits.
func readSome(
	ctx context.Context, r *node.Registers, keys []caspaxos.Listed, window *flight.Window,
) (states []caspaxos.State, err error) {
	n, bytes, longest, begun := 0, 0, 0, time.Now()
	for ; n < min(len(keys), keysAtOnce) && window.Admits(bytes, keys[n].Bytes); n++ {
		bytes, longest = bytes+keys[n].Bytes, max(longest, keys[n].Bytes)
	}
	err = Patiently(ctx, longest, func(ctx context.Context) (err error) {
		ends := make([]func() (caspaxos.Outcome, error), n)
		for i := range ends {
			ends[i] = r.Begin(ctx, keys[i].Key, nil)
		}
		for _, end := range ends {
			o, failed := end()
			states, err = append(states, o.State), cmp.Or(err, failed)
		}
		return err
	})
	window.Landed(bytes, time.Since(begun))
	return states, err
}

// Patiently runs a step that needs a quorum, with a time-out that allows for a value of so many bytes.
func Patiently(ctx context.Context, bytes int, step func(context.Context) error) error {
	most := silence + time.Duration(bytes/slowest)*time.Second
	timed, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	err := step(timed)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return fmt.Errorf("no answer from a quorum within %v: "+
			"check whether enough processes run, and whether this one reaches them; "+
			"if so, disks or links may be slow, or this one lags: try again, or ask another process; "+
			"if they are lost, stop this one and take the backup from its directory, "+
			"which may lack acknowledged writes", most)
	}
	return err
}
