package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/proxy"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// guard bounds the waits of tests. It is reached only if something is broken.
const guard = 2 * time.Minute

// cluster is processes that reach each other through relays. The relays keep their addresses while processes
// restart.
type cluster struct {
	t       testing.TB
	ctx     context.Context
	relays  map[process.ID]*proxy.Relay
	configs map[process.ID]Config
	nodes   map[process.ID]*Node
}

// newCluster prepares n processes; change may alter their configurations.
func newCluster(t testing.TB, n int, variant string, change func(c *Config)) *cluster {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), guard)
	t.Cleanup(cancel)
	c := &cluster{
		t: t, ctx: ctx, relays: map[process.ID]*proxy.Relay{}, configs: map[process.ID]Config{},
		nodes: map[process.ID]*Node{},
	}
	peers := map[process.ID]string{}
	for id := process.ID(1); int(id) <= n; id++ {
		c.relays[id] = newRelay(t)
		peers[id] = c.relays[id].Address()
	}
	dir := t.TempDir()
	for id := range peers {
		options := seasons.DefaultOptions()
		config := Config{
			Cluster: "test", Process: id, Variant: variant, Peers: peers,
			Dir: filepath.Join(dir, id.String()), Listen: "127.0.0.1:0",
			Options: &options, Logger: testLogger(), AutoInit: true,
		}
		config.Storage.SegmentBytes = 4 << 20
		if change != nil {
			change(&config)
		}
		c.configs[id] = config
	}
	t.Cleanup(func() {
		for _, n := range c.nodes {
			n.drain = 0
			_ = n.Close() // A test that needs the error has closed it itself.
		}
	})
	return c
}

// testLogger discards the log.
func testLogger() logrus.FieldLogger {
	l := logrus.New()
	l.SetOutput(io.Discard)
	return l
}

func (c *cluster) ids() []process.ID { return c.configs[1].ids() }

// open starts the given processes, or all.
func (c *cluster) open(ids ...process.ID) {
	c.t.Helper()
	if len(ids) == 0 {
		ids = c.ids()
	}
	for _, id := range ids {
		n, err := Open(c.configs[id])
		require.NoError(c.t, err)
		c.nodes[id] = n
		c.relays[id].Point(n.Addr().String(), n.host.Ended)
	}
	if len(c.nodes) == len(c.configs) {
		c.awaitFounding()
	}
}

// awaitFounding lets the founders agree, unless one refuses another. A test may then close one at once.
func (c *cluster) awaitFounding() {
	refuses := func(n *Node) bool { return n.Err() != nil || n.host.Links.Stats().Refused > 0 }
	for _, n := range c.nodes {
		for n.Founding() != nil && !slices.ContainsFunc(slices.Collect(maps.Values(c.nodes)), refuses) {
			require.NoError(c.t, c.ctx.Err(), n.Founding())
			ctx, cancel := context.WithTimeout(c.ctx, 10*time.Millisecond)
			_ = n.AwaitFounding(ctx)
			cancel()
		}
	}
}

// foundAndOpen founds the cluster, and leaves only the given processes running, each in its second start.
func (c *cluster) foundAndOpen(ids ...process.ID) {
	c.t.Helper()
	c.open()
	c.close()
	c.open(ids...)
}

// close closes the given processes, or all.
func (c *cluster) close(ids ...process.ID) {
	c.t.Helper()
	if len(ids) == 0 {
		ids = c.ids()
	}
	for _, id := range ids {
		require.NoError(c.t, c.nodes[id].Close())
		delete(c.nodes, id)
	}
}

// broadcast broadcasts payloads at a process and returns their positions.
func (c *cluster) broadcast(id process.ID, payloads ...string) []tob.Position {
	c.t.Helper()
	var positions []tob.Position
	for _, p := range payloads {
		at, err := c.nodes[id].Broadcast(c.ctx, []byte(p))
		require.NoError(c.t, err)
		positions = append(positions, at)
	}
	return positions
}

// load broadcasts messages from several goroutines at every open process, and waits for all.
func (c *cluster) load(prefix string, goroutines, each int) (sent int) {
	c.t.Helper()
	var all sync.WaitGroup
	failed := make(chan error, goroutines*len(c.nodes))
	for id, n := range c.nodes {
		for g := range goroutines {
			sent += each
			all.Go(func() {
				for i := range each {
					payload := fmt.Sprintf("%s-%v-%d-%d", prefix, id, g, i)
					if _, err := n.Broadcast(c.ctx, []byte(payload)); err != nil {
						failed <- err
						return
					}
				}
			})
		}
	}
	all.Wait()
	close(failed)
	require.NoError(c.t, <-failed)
	return sent
}

// delivered reads the first deliveries of a process, waiting until there are that many.
func (c *cluster) delivered(id process.ID, count int) []Delivery {
	c.t.Helper()
	var all []Delivery
	for d, err := range c.nodes[id].Deliveries(c.ctx, tob.Position{}) {
		require.NoError(c.t, err, "process %v after %d of %d deliveries", id, len(all), count)
		all = append(all, d)
		if len(all) == count {
			break
		}
	}
	return all
}

// requireSame requires that all open processes have delivered the same n messages, each once, and returns
// them.
func (c *cluster) requireSame(count int) []Delivery {
	c.t.Helper()
	var first []Delivery
	for id := range c.nodes {
		all := c.delivered(id, count)
		if first == nil {
			first = all
		}
		require.Equal(c.t, first, all, "at process %v", id)
	}
	seen := map[string]bool{}
	for _, d := range first {
		require.False(c.t, seen[string(d.Payload)], "%s was delivered twice", d.Payload)
		seen[string(d.Payload)] = true
	}
	return first
}

// status returns the status of a process.
func (c *cluster) status(id process.ID) Status {
	c.t.Helper()
	s, err := c.nodes[id].Status(c.ctx)
	require.NoError(c.t, err)
	return s
}

// kill stops a process at once. Its storage is not closed.
func (c *cluster) kill(id process.ID) {
	c.t.Helper()
	n := c.nodes[id]
	n.host.Halt(errors.New("killed"))
	<-n.host.Ended
	n.host.Links.Close()
	delete(c.nodes, id)
}

// newRelay returns the fixed address of a process.
func newRelay(t testing.TB) *proxy.Relay {
	t.Helper()
	r, err := proxy.NewRelay()
	require.NoError(t, err)
	t.Cleanup(r.Close)
	return r
}

func payloads(deliveries []Delivery) []string {
	var all []string
	for _, d := range deliveries {
		all = append(all, string(d.Payload))
	}
	return all
}

// large makes a payload of a given size that begins with a name.
func large(name string, size int) string {
	return name + string(bytes.Repeat([]byte{'.'}, size-len(name)))
}
