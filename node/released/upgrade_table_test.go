//go:build upgrade

package released_test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/tooling/child"
	"paxon/tob"
)

// shortLived is a broadcast whose table of clients is always full, because each token has a new client. It
// counts the tokens that have expired. A caller sends alone after that, or the earlier rule could starve it.
func shortLived(expired *atomic.Int64) service {
	s := broadcasts().with("limits: {clients: 300}")
	var turn sync.RWMutex
	s.caller = func(t *testing.T, address string) func(string) (string, bool, error) {
		t.Helper()
		c, err := client.New("http://" + address)
		require.NoError(t, err)
		t.Cleanup(c.Close)
		var m tob.Broadcast
		lock := turn.RLocker()
		return func(token string) (place string, again bool, err error) {
			lock.Lock()
			defer lock.Unlock()
			lock = turn.RLocker()
			if string(m.Payload) != token {
				name, err := c.NewClient(t.Context())
				if err != nil {
					return "", true, err
				}
				m = tob.Broadcast{Client: name, Sequence: 1, Payload: []byte(token)}
			}
			position, err := c.BroadcastAs(t.Context(), m)
			refusal, refused := errors.AsType[*client.RefusedError](err)
			if refused && refusal.Status == "expired" {
				expired.Add(1)
				lock = &turn
				return "", false, err
			}
			return fmt.Sprint(position), true, err
		}
	}
	return s
}

// upgradeFullTable changes the rule for a full table of clients, which only the last upgrade may do.
func upgradeFullTable(t *testing.T, earlier, today string) {
	t.Helper()
	var expired atomic.Int64
	c, l := newSite(t, shortLived(&expired)), newLoad(t)
	pledged := func(i int) bool { return strings.Contains(c.log(i), "the table of clients is nearly full") }
	for i := range processes {
		c.configure(i, "")
		c.start(i, earlier)
		l.add(c, i, callers)
	}
	l.progress(c, "all run the earlier build")
	l.perStep = 20 // The earlier rule lets few clients in.
	require.Eventually(t, func() bool { return expired.Load() > 0 }, guard, time.Millisecond)
	l.replace(c, 1, syscall.SIGTERM, today)
	l.replace(c, 0, syscall.SIGKILL, today)
	l.replace(c, 1, syscall.SIGTERM, earlier)
	l.replace(c, 2, syscall.SIGTERM, today)
	for i := range processes {
		require.False(t, pledged(i), "p%d has pledged beside an earlier build", i+1)
	}

	l.replace(c, 1, syscall.SIGTERM, today)
	for i := range processes {
		require.Eventually(t, func() bool { return pledged(i) }, guard, time.Millisecond)
	}
	l.progress(c, "all have pledged")
	c.stop(2, syscall.SIGKILL)
	back := child.Command(t.Context(), c.dir, earlier, "node", "--config", c.file(2, ".yaml"))
	out, err := back.CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), "format 4")
	c.start(2, today)
	l.progress(c, "p3 runs this build again")
	l.end(c)

	c.configure(3, fmt.Sprintf("joinAs: %q\njoining: {via: ['http://%s']}\n", c.links[3], c.clients[0]))
	c.start(3, earlier)
	refused := func() bool { return strings.Contains(c.log(3), `lacks the feature \"full-table\"`) }
	require.Eventually(t, refused, guard, time.Millisecond, "a newcomer of the earlier build must stay out")

	sender, err := client.New("http://" + c.clients[0])
	require.NoError(t, err)
	defer sender.Close()
	names := make([]tob.Client, 16)
	for i := range names {
		names[i], err = sender.NewClient(t.Context())
		require.NoError(t, err)
	}
	for _, name := range names {
		_, err := sender.BroadcastAs(t.Context(), tob.Broadcast{Client: name, Sequence: 1})
		require.NoError(t, err, "senders that begin together")
	}
}
