package machine_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/survey"
	"paxon/node/nodetest"
)

// awaitLease waits until p1 holds the lease.
func (c *cluster) awaitLease() {
	c.Eventually(func() error {
		if method := c.status(1).Reads; method != survey.ByLease {
			return fmt.Errorf("p1 reads by %s", method)
		}
		return nil
	})
}

// A holder that is cut off reads until its lease ends, and the others decide only after that.
func TestLeaseOnNodes(t *testing.T) {
	run(t, nodetest.Config{Variant: "fall+lease=2s+spring"}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.awaitLease()
		c.Isolate(1)
		c.agree(map[string]int{"a": 1}, 1)
		c.do(c.at[2], "a", 2)
		require.ErrorIs(c.t, c.at[1].Read(c.within(time.Second), func(*counter) {}), context.DeadlineExceeded)
		c.Heal()
		c.agree(map[string]int{"a": 2})
	})
}

// SM3: an idle holder reads on the caller's goroutine, but not past a write that a follower has delivered.
func TestHolderReadsWithoutTheEventLoop(t *testing.T) {
	run(t, nodetest.Config{Variant: "lease=2s+two-votes"}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.awaitLease()
		c.agree(map[string]int{"a": 1}, 1)
		synctest.Wait()
		var err error
		read := func() { err = errors.Join(err, c.at[1].Read(c.ctx, func(*counter) {})) }
		require.Zero(c.t, testing.AllocsPerRun(100, read), "a round would allocate")
		require.NoError(c.t, err)
		require.ErrorIs(c.t, c.at[1].Read(c.within(0), nil), context.DeadlineExceeded)

		c.Delay(2, 1, 5*time.Millisecond)
		c.Delay(3, 1, 5*time.Millisecond)
		c.do(c.at[2], "a", 2)
		synctest.Wait()
		view(c.t, c.at[1], func(m *counter) { require.Equal(c.t, 1, m.counts["a"], "p1 has it already") })
		c.agree(map[string]int{"a": 2}, 1)
	})
}

// SM3: no read waits for the undecided write, also when its pass is used up.
func TestReadsOfTheHolderPassAWriteInFlight(t *testing.T) {
	run(t, nodetest.Config{Variant: "fall+lease=2s+spring"}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.awaitLease()
		require.NoError(c.t, c.at[1].Submit(c.ctx, []byte("a"), nil))
		synctest.Wait()
		for range 10_000 {
			see := func(m *counter) { require.Equal(c.t, 1, m.counts["a"]) }
			require.NoError(c.t, c.at[1].Read(c.ctx, see))
		}
		c.do(c.at[2], "a", 3)
		c.agree(map[string]int{"a": 3}, 1)
	})
}
