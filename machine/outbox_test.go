package machine_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/state"
	"paxon/node/nodetest"
	"paxon/tob"
)

// The outbox takes half of the broadcast's bytes, so that the broadcast never rejects a parcel.
func TestCommandsInFlightAreBoundedByTheirBytes(t *testing.T) {
	const each = 1000
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) {
		limits := &c.Node.Options.Limits
		limits.Payload, limits.PendingBytes = 5*each/2, 20*each
	}, func(c *cluster) {
		command := strings.Repeat("x", each-state.Overhead)
		for range 2 {
			c.Isolate(3)
			var ends []<-chan error
			for range 10 {
				ends = append(ends, c.submit(3, command))
			}
			c.effect(c.at[3].Submit(c.within(time.Second), nil, nil), machine.ErrNoEffect)
			c.Heal()
			for _, end := range ends {
				require.NoError(c.t, <-end)
			}
		}
		c.agree(map[string]int{command: 20})
	})
}

func TestTheLongestCommandFitsWithItsGrant(t *testing.T) {
	short := func(c *machine.Config, _ *counter) { c.Node.Options.Limits.Payload = 1000 }
	run(t, byzantine(), short, func(c *cluster) {
		longest := strings.Repeat("x", c.at[1].CommandLimit())
		require.Len(c.t, longest, 1000-state.Overhead-state.GrantBytes)
		c.do(c.session(1), longest, 1)
	})
}

func TestCommandsInFlightAreBoundedByTheirNumber(t *testing.T) {
	few := func(c *machine.Config, _ *counter) { c.Node.Options.Limits.Pending = 8 }
	run(t, nodetest.Config{}, few, func(c *cluster) {
		for range 2 {
			c.Isolate(3)
			ends := []<-chan error{c.submit(3, "a"), c.submit(3, "a"), c.submit(3, "a"), c.submit(3, "a")}
			c.effect(c.at[3].Submit(c.within(time.Second), nil, nil), machine.ErrNoEffect)
			c.Heal()
			for _, end := range ends {
				require.NoError(c.t, <-end)
			}
		}
	})
}

func TestCommandsThatArriveTogetherShareAMessageIfTheyFit(t *testing.T) {
	short := func(c *machine.Config, _ *counter) { c.Node.Options.Limits.Payload = 1000 }
	run(t, nodetest.Config{Processes: 1}, short, func(c *cluster) {
		release := make(chan struct{})
		c.Node(1).Post(func() { <-release })
		long := strings.Repeat("x", c.at[1].CommandLimit())
		ends := []<-chan error{c.submit(1, "a"), c.submit(1, "b"), c.submit(1, "c"), c.submit(1, long)}
		close(release)
		for _, end := range ends {
			require.NoError(c.t, <-end)
		}
		messages, err := c.Node(1).Cursor(tob.Position{}).Next()
		require.NoError(c.t, err)
		require.Len(c.t, messages, 1+2, "the first rise, and the commands")
	})
}

func TestCloseTakesNoMoreCommandsAndWaitsOnlyForThoseInFlight(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[3], "a", 1)
		begun, ended, closed := time.Now(), c.submit(3, "a"), make(chan error)
		go func() { closed <- c.at[3].Close() }()
		synctest.Wait()
		require.ErrorIs(c.t, c.at[3].Submit(c.ctx, nil, nil), machine.ErrClosed)
		require.NoError(c.t, <-ended)
		require.NoError(c.t, <-closed)
		require.Less(c.t, time.Since(begun), 5*time.Second, "the time is virtual")
	})
}
