package machine_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/process"
)

// counter counts each command, and returns the count.
type counter struct {
	counts map[string]int
	before func(c machine.Command) // May be nil.
	// snapshot may replace the results of Snapshot, unless it is nil.
	snapshot  func(image machine.Image) (machine.Image, error)
	restoring time.Duration // So long a Restore takes.
}

func (m *counter) Apply(c machine.Command) []byte {
	if m.before != nil {
		m.before(c)
	}
	m.counts[string(c.Bytes)]++
	return fmt.Append(nil, m.counts[string(c.Bytes)])
}

func (m *counter) Snapshot() (machine.Image, error) {
	image := machine.MapImage(m.counts)
	if m.snapshot != nil {
		return m.snapshot(image)
	}
	return image, nil
}

func (m *counter) Restore(r io.Reader) error {
	_ = wait.For(context.Background(), m.restoring) // Virtual time.
	return machine.RestoreMap(m.counts, r)
}

func newCounter() *counter { return &counter{counts: map[string]int{}} }

// cluster is replicas of a counter, in virtual time.
type cluster struct {
	*nodetest.Cluster
	t        *testing.T
	ctx      context.Context
	at       map[process.ID]*machine.Replica[*counter]
	accepted sync.Map                            // Its keys are all connections.
	prepare  func(c *machine.Config, m *counter) // Runs before each start, unless it is nil.
}

func run(t *testing.T, config nodetest.Config, prepare func(*machine.Config, *counter), test func(*cluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{t: t, at: map[process.ID]*machine.Replica[*counter]{}, prepare: prepare}
		c.ctx, config.Open = c.within(5*time.Minute), c.open
		c.Cluster = nodetest.New(t, config)
		for _, from := range c.Processes() {
			for _, to := range c.Processes() {
				if from != to { // Without a delay, two leaders could abort each other while no time passes.
					c.Delay(from, to, time.Millisecond)
				}
			}
		}
		test(c)
	})
}

func (c *cluster) open(n node.Config) (*node.Node, error) {
	n.Network = network{n.Network, c}
	config, m := machine.Config{Node: n}, newCounter()
	if c.prepare != nil {
		c.prepare(&config, m)
	}
	r, err := machine.Open(config, m)
	if err != nil {
		return nil, err
	}
	c.at[r.Node().ID()] = r
	return r.Node(), nil
}

// network notes the connections of a cluster.
type network struct {
	link.Network
	cluster *cluster
}

func (n network) Listen(address string) (net.Listener, error) {
	l, err := n.Network.Listen(address)
	return listener{l, n.cluster}, err
}

type listener struct {
	net.Listener
	cluster *cluster
}

func (l listener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err == nil {
		l.cluster.accepted.Store(conn, nil)
	}
	return conn, err
}

// severThird isolates p3, and breaks the connections that would keep packets for it until Heal.
func (c *cluster) severThird() {
	c.Isolate(3)
	for key := range c.accepted.Range {
		if conn, ok := key.(net.Conn); ok {
			conn.Close()
		}
	}
}

// outrunThird truncates five commands that p3 has missed. Then p3 returns, and applies a command.
func (c *cluster) outrunThird() {
	c.do(c.at[3], "a", 1)
	c.severThird()
	for i := range 5 {
		c.do(c.at[1], "b", i+1)
	}
	c.truncate(1, 2)
	c.Heal()
	c.do(c.session(3), "a", 2)
}

func (c *cluster) within(d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(c.t.Context(), d)
	c.t.Cleanup(cancel)
	return ctx
}

// doer is a replica or a session.
type doer interface {
	Do(ctx context.Context, command []byte) (machine.Result, error)
}

// do expects a command to have a count as its result.
func (c *cluster) do(at doer, command string, count int) machine.Result {
	c.t.Helper()
	r, err := at.Do(c.ctx, []byte(command))
	require.NoError(c.t, err)
	require.Equal(c.t, fmt.Sprint(count), string(r.Value))
	return r
}

// fails expects a command to end with an effect and a cause.
func (c *cluster) fails(at doer, command string, effect, cause error) {
	c.t.Helper()
	_, err := at.Do(c.within(3*time.Second), []byte(command))
	c.effect(err, effect)
	require.ErrorIs(c.t, err, cause)
}

// effect expects an error to name one effect, and no other.
func (c *cluster) effect(err, effect error) {
	c.t.Helper()
	require.ErrorIs(c.t, err, effect)
	for _, other := range []error{machine.ErrNoEffect, machine.ErrUnknown, machine.ErrResultGone} {
		if !errors.Is(effect, other) {
			require.NotErrorIs(c.t, err, other)
		}
	}
}

// submit returns the channel that gets the error of a command.
func (c *cluster) submit(id process.ID, command string) <-chan error {
	c.t.Helper()
	ended := make(chan error, 1)
	done := func(_ machine.Result, err error) { ended <- err }
	require.NoError(c.t, c.at[id].Submit(c.ctx, []byte(command), done))
	return ended
}

// agree expects a Read at some processes, or at all that run, to see these counts and one sum.
func (c *cluster) agree(counts map[string]int, ids ...process.ID) {
	c.t.Helper()
	if len(ids) == 0 {
		ids = c.Running()
	}
	for _, id := range ids {
		var seen map[string]int
		require.NoError(c.t, c.at[id].Read(c.ctx, func(m *counter) { seen = maps.Clone(m.counts) }), id)
		require.Equal(c.t, counts, seen, id)
	}
	// The sum also covers the replicas' own entries, such as proposals for a floor. No Read waits for those.
	c.Eventually(func() error {
		first := c.status(ids[0])
		for _, id := range ids[1:] {
			s := c.status(id)
			if s.Applied != first.Applied {
				return fmt.Errorf("%v is at %v, and %v at %v", ids[0], first.Applied, id, s.Applied)
			}
			require.Equal(c.t, first.Sum, s.Sum, id)
		}
		return nil
	})
}

func (c *cluster) status(id process.ID) machine.Status {
	c.t.Helper()
	s, err := c.at[id].Status(c.ctx)
	require.NoError(c.t, err)
	return s
}

// truncate drops all history that was acknowledged.
func (c *cluster) truncate(ids ...process.ID) {
	c.t.Helper()
	for _, id := range ids {
		require.NoError(c.t, c.at[id].Read(c.ctx, func(*counter) {}))
	}
	for _, id := range ids {
		applied := c.status(id).Applied
		first, err := c.at[id].Truncate(c.ctx)
		require.NoError(c.t, err)
		require.GreaterOrEqual(c.t, first, applied)
	}
}

func (c *cluster) session(id process.ID) *machine.Session {
	c.t.Helper()
	s, err := c.at[id].Session(c.ctx)
	require.NoError(c.t, err)
	return s
}

func (c *cluster) resume(id process.ID, ticket []byte) *machine.Session {
	c.t.Helper()
	s, err := c.at[id].Resume(ticket)
	require.NoError(c.t, err)
	return s
}

// empty restarts a process without its images.
func (c *cluster) empty(id process.ID) {
	c.t.Helper()
	if c.Node(id).Err() == nil {
		c.Stop(id) // A crash might bring back history that was dropped.
	}
	usual := c.prepare
	c.prepare = func(config *machine.Config, m *counter) {
		require.NoError(c.t, config.Node.Storage.FS.RemoveAll(config.Node.Dir+"/machine"))
		if usual != nil {
			usual(config, m)
		}
	}
	c.Start(id)
	c.prepare = usual
}

// alone is the configuration of a cluster of one process, on a real disk.
func alone(t *testing.T) machine.Config {
	t.Helper()
	c := node.Config{
		Cluster: "alone", Process: 1, Dir: t.TempDir(),
		Peers: map[process.ID]string{1: "127.0.0.1:0"}, Log: "fatal", AutoInit: true,
	}
	c.Storage.SegmentBytes = 1 << 18
	return machine.Config{Node: c}
}

// pass lets virtual time pass. No real time does, because run has a bubble of synctest.
func (c *cluster) pass(d time.Duration) {
	c.t.Helper()
	require.NoError(c.t, wait.For(c.t.Context(), d))
}
