//go:build upgrade

package released_test

import (
	"errors"
	"fmt"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/tob"
)

// shortLived is a broadcast whose table of clients is soon full, because each token has a new client.
func shortLived() service {
	s := broadcasts().with("limits: {clients: 300}")
	s.caller = func(t *testing.T, address string) func(string) (string, bool, error) {
		t.Helper()
		c, err := client.New("http://" + address)
		require.NoError(t, err)
		t.Cleanup(c.Close)
		var m tob.Broadcast
		return func(token string) (place string, again bool, err error) {
			if string(m.Payload) != token {
				name, err := c.NewClient(t.Context())
				if err != nil {
					return "", true, err
				}
				m = tob.Broadcast{Client: name, Sequence: 1, Payload: []byte(token)}
			}
			position, err := c.BroadcastAs(t.Context(), m)
			refusal, refused := errors.AsType[*client.RefusedError](err)
			expired := refused && refusal.Status == "expired" // Its process was down for long.
			return fmt.Sprint(position), !expired, err
		}
	}
	return s
}

// upgradeFullTable lets the table of clients first fill while the cluster has both builds. This build begins
// the second rule for a full table, and the last release must follow it.
func upgradeFullTable(t *testing.T, earlier, today string) {
	t.Helper()
	c, l := newSite(t, shortLived()), newLoad(t)
	for i := range processes {
		c.configure(i, "")
		c.start(i, earlier)
	}
	c.awaitReady(1)
	c.stop(1, syscall.SIGTERM)
	c.start(1, today)
	for i := range processes {
		l.add(c, i, callers)
	}
	l.progress(c, "p2 runs this build")
	l.progress(c, "the table is full")
	l.replace(c, 0, syscall.SIGKILL, today)
	l.replace(c, 1, syscall.SIGKILL, earlier) // It replays the history.
	l.end(c)
	for i := range processes {
		c.beginTogether(i)
	}
}

// beginTogether names several clients at a process before any of them sends. None may expire.
func (c *site) beginTogether(i int) {
	sender, err := client.New("http://" + c.clients[i])
	require.NoError(c.t, err)
	defer sender.Close()
	names := make([]tob.Client, 16)
	for k := range names {
		names[k], err = sender.NewClient(c.t.Context())
		require.NoError(c.t, err)
	}
	for _, name := range names {
		m := tob.Broadcast{Client: name, Sequence: 1, Payload: fmt.Append(nil, name)}
		_, err := sender.BroadcastAs(c.t.Context(), m)
		require.NoError(c.t, err, "senders that begin together at p%d", i+1)
	}
}
