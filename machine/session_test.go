package machine_test

import (
	"bytes"
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/nodetest"
)

// TestSessionOutlivesCrashes retries one command at each process: SM2.
func TestSessionOutlivesCrashes(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		s := c.session(3)
		ticket := s.Ticket()
		c.severThird()
		c.fails(s, "a", machine.ErrUnknown, context.DeadlineExceeded)
		require.Equal(c.t, ticket, s.Ticket())
		first := c.do(c.resume(1, ticket), "a", 1)
		c.do(c.at[2], "a", 2)
		c.truncate(1, 2)
		c.PowerFailure(1, 2)
		c.Start(1, 2)
		c.Heal()
		require.Equal(c.t, first, c.do(s, "a", 1))
		require.Equal(c.t, first, c.do(c.resume(2, append(bytes.ToUpper(ticket), "\r\n"...)), "a", 1))

		other := c.resume(2, ticket)
		c.fails(other, "b", machine.ErrNoEffect, machine.ErrTicketUsed)
		c.do(other, "b", 1)
		c.fails(c.resume(1, ticket), "a", machine.ErrResultGone, machine.ErrResultGone)
		c.agree(map[string]int{"a": 2, "b": 1})

		require.NoError(c.t, c.at[2].Close())
		c.fails(other, "c", machine.ErrUnknown, machine.ErrClosed)
	})
}

func TestSessionExpires(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) { c.Sessions = 2 }, func(c *cluster) {
		used, idle := c.session(1), c.session(2)
		c.do(used, "a", 1)
		c.session(3)
		c.do(used, "a", 2)
		c.fails(idle, "a", machine.ErrUnknown, machine.ErrSessionExpired)
		foreign := c.resume(1, []byte("1-0000000000000002-3"))
		c.fails(foreign, "a", machine.ErrUnknown, machine.ErrSessionExpired)
		c.agree(map[string]int{"a": 2})
	})
}

func FuzzResume(f *testing.F) {
	for _, ticket := range []string{"12-00c0ffee00c0ffee-3", "12-00c0ffee00c0ffee-0", "1-2-3x", ""} {
		f.Add([]byte(ticket))
	}
	f.Fuzz(func(t *testing.T, ticket []byte) {
		s, err := new(machine.Replica[*counter]).Resume(ticket)
		if err != nil {
			require.ErrorContains(t, err, "expected the text of Session.Ticket")
			return
		}
		require.Equal(t, bytes.ToLower(bytes.TrimSpace(ticket)), s.Ticket())
		require.NotRegexp(t, "-0$", string(s.Ticket()), "that would open a session")
	})
}

// The change reaches neither a replica that catches up, nor the digest by which a session knows a retry.
func TestAMachineOwnsItsCommand(t *testing.T) {
	decrypt := func(_ *machine.Config, m *counter) {
		m.before = func(c machine.Command) {
			assert.Len(t, c.Bytes, cap(c.Bytes), "an append must not reach the next command")
			c.Bytes[0]++
		}
	}
	run(t, nodetest.Config{}, decrypt, func(c *cluster) {
		s := c.session(1)
		ticket := s.Ticket()
		c.severThird()
		c.do(s, "a", 1)
		c.do(c.resume(2, ticket), "a", 1)
		c.Heal()
		c.do(c.at[3], "a", 2)
		c.agree(map[string]int{"b": 2})
	})
}
