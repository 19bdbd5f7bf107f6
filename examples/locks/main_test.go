package main

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/trio"
)

func TestMain(m *testing.M) { trio.Main(m, main) }

// change is a request that was granted.
type change struct {
	request
	lock           lock
	sent, answered time.Time
}

// contender is a client that competes for one lock.
type contender struct {
	all          [3]*trio.Process
	random       *rand.Rand
	name, ticket string
	changes      []change
}

// send sends a request to any process, until one answers.
func (c *contender) send(ctx context.Context, q request) (a answer, err error) {
	line := fmt.Sprintf("POST /locks/door/%s?ticket=%s&owner=%s&version=%d&fence=%d",
		q.Verb, c.ticket, q.Owner, q.Version, q.Fence)
	for {
		status, err := c.all[c.random.IntN(len(c.all))].Call(line, "", &a)
		if ctx.Err() != nil || (status != 0 && status < http.StatusServiceUnavailable) {
			return a, err
		}
	}
}

// next chooses a request by the last sight of the lock. Some takeovers hit a holder that is alive.
func (c *contender) next(l lock) request {
	switch {
	case l.Owner == c.name:
		return request{Verb: []string{renew, release}[c.random.IntN(2)], Fence: l.Fence}
	case c.random.IntN(3) == 0:
		return request{Verb: acquire, Owner: c.name, Version: l.Version}
	}
	return request{Verb: acquire, Owner: c.name}
}

// run makes requests until stop is closed. It repeats each one, as if the answer had been lost.
func (c *contender) run(ctx context.Context, granted chan<- struct{}, stop <-chan struct{}) error {
	for last := (lock{}); ; {
		q, sent := c.next(last), time.Now()
		a, err := c.send(ctx, q)
		if err != nil {
			return err
		}
		var tell chan<- struct{}
		if a.Refused == "" {
			c.changes, tell = append(c.changes, change{q, a.Lock, sent, time.Now()}), granted
		}
		if again, err := c.send(ctx, q); err != nil || again != a {
			return fmt.Errorf("LK1: %+v was answered %+v, then %+v: %w", q, a, again, err)
		}
		last, c.ticket = a.Lock, a.Ticket
		select {
		case <-stop:
			return nil
		case tell <- struct{}{}:
		default:
		}
	}
}

// replay checks the changes in the order of their versions, and returns the lock that they leave.
func replay(t *testing.T, changes []change) (held lock) {
	t.Helper()
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.lock.Version, b.lock.Version) })
	var fence uint64
	var latest time.Time
	for i, c := range changes {
		require.EqualValues(t, i+1, c.lock.Version, "LK1: each change belongs to one request")
		require.False(t, c.answered.Before(latest), "LK2: versions keep the order of the calls")
		if c.sent.After(latest) {
			latest = c.sent
		}
		if c.Verb == acquire {
			require.Greater(t, c.lock.Fence, fence, "LK2")
			require.True(t, held == lock{} || c.Version == held.Version, "LK3: %+v over %+v", c, held)
			fence = c.lock.Fence
		} else {
			require.Equal(t, held.Fence, c.Fence, "LK3")
		}
		if held = c.lock; c.Verb == release {
			held = lock{}
		}
	}
	return held
}
