package machine_test

import (
	"context"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// call is a blocking method. Package client has the same test for its own.
type call func(ctx context.Context, buffer []byte) error

func last[T any](_ T, err error) error { return err }

func plain[T any](method func(context.Context) (T, error)) call {
	return func(ctx context.Context, _ []byte) error { return last(method(ctx)) }
}

func with[A, T any](method func(context.Context, A) (T, error), argument A) call {
	return func(ctx context.Context, _ []byte) error { return last(method(ctx, argument)) }
}

func sending[T any](method func(context.Context, []byte) (T, error)) call {
	return func(ctx context.Context, b []byte) error { return last(method(ctx, b)) }
}

func callsOfNode(n *node.Node, client tob.Client) map[string]call {
	return map[string]call{
		"Broadcast": sending(n.Broadcast), "NewClient": plain(n.NewClient), "Status": plain(n.Status),
		"AwaitLatest":   func(ctx context.Context, _ []byte) error { return n.AwaitLatest(ctx) },
		"AwaitKey":      func(ctx context.Context, _ []byte) error { return n.AwaitKey(ctx, "a") },
		"Configuration": plain(n.Configuration), "Truncate": with(n.Truncate, 1),
		"Edit":    with(n.Edit, node.Edit{Leader: 1}),
		"Healthy": func(ctx context.Context, _ []byte) error { return n.Healthy(ctx) },
		"Ready":   func(ctx context.Context, _ []byte) error { return n.Ready(ctx) },
		"BroadcastAs": func(ctx context.Context, b []byte) error {
			return last(n.BroadcastAs(ctx, tob.Broadcast{Client: client, Sequence: 1, Payload: b}))
		},
		"Backup": func(ctx context.Context, _ []byte) error {
			return last(n.Backup(ctx, io.Discard, node.BackupOptions{}))
		},
		"AwaitMembers": func(ctx context.Context, _ []byte) error {
			return n.AwaitMembers(ctx, func([]node.Member) bool { return false })
		},
		"Cursor.Wait": func(ctx context.Context, _ []byte) error {
			return n.Cursor(tob.Position{Instance: 99}).Wait(ctx)
		},
	}
}

func callsOfReplica(r *machine.Replica[*counter], s *machine.Session) map[string]call {
	return map[string]call{
		"Do": sending(r.Do), "Session.Do": sending(s.Do), "Session": plain(r.Session),
		"Truncate": plain(r.Truncate), "Backup": with(r.Backup, io.Discard),
		"CatchUp": func(ctx context.Context, _ []byte) error { return r.CatchUp(ctx) },
		"Read":    func(ctx context.Context, _ []byte) error { return r.Read(ctx, func(*counter) {}) },
		"Wait": func(ctx context.Context, _ []byte) error {
			return r.Wait(ctx, tob.Position{Instance: 99})
		},
	}
}

// allFail makes each call with a deadline, and reuses its buffer. A call that outlasts its deadline leaves
// the bubble without a way on.
func allFail(t *testing.T, calls map[string]call, within time.Duration, text string) {
	t.Helper()
	for name, method := range calls {
		ctx, cancel := context.WithTimeout(t.Context(), within)
		buffer := []byte(text)
		assert.Error(t, method(ctx, buffer), "%s, %s", name, text)
		clear(buffer)
		cancel()
	}
}

func TestTheBlockingMethodsOfANode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		release, delivered := make(chan struct{}), map[string]int{}
		c := nodetest.New(t, nodetest.Config{Configure: func(id process.ID, c *node.Config) {
			if id == 3 {
				c.Deliver = func(d node.Delivery) {
					<-release
					delivered[string(d.Payload)]++
				}
			}
		}})
		client, err := c.Node(3).NewClient(t.Context())
		require.NoError(t, err)
		calls := callsOfNode(c.Node(3), client)
		c.Broadcast(1, []byte("blocks"))
		allFail(t, map[string]call{"a pause": calls["AwaitMembers"]}, time.Second, "")
		allFail(t, calls, 0, "ended")
		allFail(t, calls, 10*time.Millisecond, "blocked")
		close(release)
		c.AwaitDelivered(c.Broadcast(3, []byte("last")))
		c.Stop(3)
		allFail(t, calls, time.Hour, "closed")
		delete(delivered, "") // The barrier of Backup.
		assert.Equal(t, map[string]int{"blocks": 1, "blocked": 2, "last": 1}, delivered)
	})
}

func TestTheBlockingMethodsOfAReplica(t *testing.T) {
	var release chan struct{}
	var blocks atomic.Bool
	run(t, nodetest.Config{Processes: 1}, func(_ *machine.Config, m *counter) {
		release = make(chan struct{})
		m.snapshot = func(image machine.Image) (machine.Image, error) {
			if blocks.Load() {
				<-release
			}
			return image, nil
		}
	}, func(c *cluster) {
		r := c.at[1]
		s, err := r.Session(c.ctx)
		require.NoError(c.t, err)
		blocks.Store(true)
		calls := callsOfReplica(r, s)
		allFail(c.t, calls, 0, "ended")
		for _, first := range []string{"Backup", "Read"} { // The read needs no further command.
			allFail(c.t, map[string]call{first: calls[first]}, time.Second, "blocked")
		}
		allFail(c.t, calls, time.Second, "blocked")
		close(release)
		c.do(r, "last", 1)
		c.agree(map[string]int{"blocked": 2, "last": 1})
		c.Stop(1)
		require.NoError(c.t, r.Close())
		allFail(c.t, calls, time.Hour, "closed")
		_, unseen := r.View(func(*counter) { c.t.Error("View has reached a closed machine") })
		assert.ErrorIs(c.t, unseen, node.ErrClosed)
	})
}

// Deadlines end at the same virtual times as round trips. A caller that stayed counted would block all.
func TestCallersThatLeaveWithTheirAnswersHoldUpNobody(t *testing.T) {
	race := func(t *testing.T, method call) {
		t.Helper()
		var callers sync.WaitGroup
		for caller := range 64 {
			callers.Go(func() {
				for range 20 {
					ctx, cancel := context.WithTimeout(t.Context(), time.Duration(caller%6)*time.Millisecond)
					_ = method(ctx, nil) // Either outcome is right.
					cancel()
				}
			})
		}
		callers.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		require.NoError(t, method(ctx, nil))
	}
	run(t, nodetest.Config{}, nil, func(c *cluster) { race(c.t, sending(c.at[c.AwaitLeader()].Do)) })
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 2})
		c.Delay(1, 2, time.Millisecond)
		race(t, sending(c.Node(c.AwaitLeader()).Broadcast))
	})
}
