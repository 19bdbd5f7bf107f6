package tables

import (
	"context"
	"fmt"
	"sync"
	"time"

	"paxon/bench"
	"paxon/node"
)

// openBroadcast opens a real process of a composition. It is ready once it follows the first process.
func openBroadcast(config node.Config) (member, error) {
	c, key := &counters{}, uint64(config.Process)
	config.Deliver = func(d node.Delivery) { c.Apply(d.Payload) }
	n, err := node.Open(config)
	return member{
		Closer: n,
		round:  func(ctx context.Context) error { return roundOf(ctx, n, c, key) },
		ready: func(ctx context.Context) error {
			return await(ctx, "the lead of process 1", func(ctx context.Context) (bool, error) {
				s, err := n.Status(ctx)
				return err == nil && s.Leader == 1, err
			})
		},
	}, err
}

// startTime bounds how long a cluster or a store takes until it serves.
const startTime = 30 * time.Second

// await is bench.Until, for startTime at most.
func await(ctx context.Context, what string, ask func(context.Context) (bool, error)) error {
	ctx, stop := context.WithTimeoutCause(ctx, startTime, fmt.Errorf("expected it within %v", startTime))
	defer stop()
	return bench.Until(ctx, what, func() (bool, error) { return ask(ctx) })
}

// roundOf reads through the log, and writes one more if nobody else has written.
func roundOf(ctx context.Context, n *node.Node, c *counters, key uint64) error {
	if _, err := n.Broadcast(ctx, readCommand(key)); err != nil {
		return err
	}
	was := c.Value(key)
	if _, err := n.Broadcast(ctx, setCommand(key, was, was+1)); err != nil {
		return err
	}
	if is := c.Value(key); is != was+1 {
		return fmt.Errorf("tables: the counter is %d: expected %d, because nobody else writes it", is, was+1)
	}
	return nil
}

// counters are the state that commands in total order change: the same at all processes. It is safe for
// concurrent use.
type counters struct{ values sync.Map }

// readCommand returns a command that changes nothing, and only has its place in the order. Once it is
// applied, the counters have the value that was read. Commands name their keys as generalized.Keys expects,
// so that those of different clients do not conflict.
func readCommand(key uint64) []byte { return fmt.Appendf(nil, "read %d", key) }

// setCommand returns a command that sets a counter if it still has an expected value.
func setCommand(key, was, is uint64) []byte { return fmt.Appendf(nil, "write %d %d %d", key, was, is) }

// Apply applies a command. One goroutine calls it.
func (c *counters) Apply(command []byte) {
	var key, was, is uint64
	_, err := fmt.Sscanf(string(command), "write %d %d %d", &key, &was, &is)
	if err == nil && c.Value(key) == was {
		c.values.Store(key, is)
	}
}

// Value returns the value of a counter, which begins at 0.
func (c *counters) Value(key uint64) uint64 {
	stored, _ := c.values.Load(key)
	value, _ := stored.(uint64)
	return value
}
