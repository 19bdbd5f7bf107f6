package machine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/state"
	"paxon/node/nodetest"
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
