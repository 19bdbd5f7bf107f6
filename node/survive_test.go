package node_test

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/tob"
)

// acknowledgements are the messages whose broadcast has returned, with their positions.
type acknowledgements struct {
	mu sync.Mutex
	at map[string]tob.Position
}

func (a *acknowledgements) add(payload string, at tob.Position) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.at[payload] = at
}

func (a *acknowledgements) count() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.at)
}

// send broadcasts one message after the other until the process ends.
func (a *acknowledgements) send(t *testing.T, n *node.Node, name string) {
	t.Helper()
	for i := 0; ; i++ {
		payload := fmt.Sprint(name, "-", i)
		at, err := n.Broadcast(t.Context(), []byte(payload))
		if err != nil {
			return
		}
		a.add(payload, at)
	}
}

// All machines lose their power in the middle of broadcasts, several times.
func TestWhatWasBroadcastSurvivesPowerFailuresOfAll(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Variant: "paxos"})
	acknowledged := acknowledgements{at: map[string]tob.Position{}}
	for round := range 3 {
		enough := acknowledged.count() + 200
		var all sync.WaitGroup
		for _, id := range c.Processes() {
			for g := range 4 {
				all.Go(func() { acknowledged.send(t, c.Node(id), fmt.Sprint(round, "-", id, "-", g)) })
			}
		}
		c.Eventually(func() error {
			if count := acknowledged.count(); count < enough {
				return fmt.Errorf("%d broadcasts after %d", enough, count)
			}
			return nil
		})
		c.PowerFailure()
		all.Wait()
		c.Start()
	}
	last := c.Broadcast(2, []byte("last"))
	var first []node.Delivery
	for _, id := range c.Processes() {
		var all []node.Delivery
		for d, err := range c.Node(id).Deliveries(t.Context(), tob.Position{}) {
			require.NoError(t, err)
			if all = append(all, d); d.Position == last {
				break
			}
		}
		if first == nil {
			first = all
		}
		require.Equal(t, first, all)
	}
	found := map[string]tob.Position{}
	for _, d := range first {
		require.NotContains(t, found, string(d.Payload), "it is delivered twice")
		found[string(d.Payload)] = d.Position
	}
	for payload, at := range acknowledged.at {
		require.Equal(t, at, found[payload], payload)
	}
}

// A process notes each start of the others on its disk. If it cannot, it stops, as after any failed fsync. It
// does not go on without peers.
func TestAProcessEndsThatCannotNoteAStart(t *testing.T) {
	failed := errors.New("read-only file system")
	c := nodetest.New(t, nodetest.Config{Patience: 10 * time.Second})
	c.AwaitDelivered(c.Broadcast(1, []byte("a")))
	c.FailDisk(3, failed)
	c.Kill(1)
	c.Start(1)
	var end *storage.FailedError
	require.ErrorAs(t, c.AwaitEnd(3), &end)
	require.ErrorIs(t, end, failed)
}
