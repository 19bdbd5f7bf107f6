package machine_test

import (
	"bytes"
	"context"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node/nodetest"
)

// writingBy gives each snapshot of a counter another way to write its bytes.
func writingBy(m *counter, write func(w io.Writer, usual machine.Image) error) {
	m.snapshot = func(usual machine.Image) (machine.Image, error) {
		return func(w io.Writer) error { return write(w, usual) }, nil
	}
}

func TestASilentSnapshotFiresTheAlertAndGoesOn(t *testing.T) {
	var release func()
	prepare := func(_ *machine.Config, m *counter) {
		var held context.Context
		held, release = context.WithCancel(context.Background())
		writingBy(m, func(w io.Writer, usual machine.Image) error {
			<-held.Done()
			return usual(w)
		})
	}
	run(t, nodetest.Config{Processes: 1}, prepare, func(c *cluster) {
		defer release()
		c.do(c.at[1], "a", 1)
		_, err := c.at[1].Truncate(c.within(20 * time.Second))
		require.ErrorIs(c.t, err, context.DeadlineExceeded)
		require.Empty(c.t, c.warnings(1))

		_, err = c.at[1].Truncate(c.within(20 * time.Second))
		require.ErrorContains(c.t, err, "it does not end")
		require.Contains(c.t, c.status(1).SnapshotFailure, "has written nothing")
		require.Regexp(c.t, "history grows.*does not end", c.warnings(1)["snapshot"])

		release()
		c.truncate(1)
		require.Empty(c.t, c.warnings(1))
		require.Zero(c.t, c.status(1).Failed)
	})
}

func TestASlowSnapshotIsNoFailure(t *testing.T) {
	for name, write := range map[string]func(w io.Writer, usual machine.Image) error{
		"pauses between its writes": func(w io.Writer, _ machine.Image) (err error) {
			for i := 0; i < 5 && err == nil; i++ {
				_ = wait.For(context.Background(), 20*time.Second)
				_, err = w.Write([]byte("x"))
			}
			return err
		},
		"one write that the rate slows down": func(w io.Writer, _ machine.Image) error {
			_, err := w.Write(bytes.Repeat([]byte("x"), 4<<20))
			return err
		},
	} {
		prepare := func(c *machine.Config, m *counter) {
			c.ImageRate = 48 << 10
			writingBy(m, write)
		}
		run(t, nodetest.Config{Processes: 1}, prepare, func(c *cluster) {
			c.do(c.at[1], "a", 1)
			rounds := 0
			for ; c.status(1).Written == 0; rounds++ {
				_, _ = c.at[1].Truncate(c.within(5 * time.Second))
				require.Empty(c.t, c.status(1).SnapshotFailure, name)
			}
			require.Greater(c.t, rounds, 10, "it has outlasted Config.Silence: %s", name)
		})
	}
}
