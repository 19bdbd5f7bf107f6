package node_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// soon is the virtual time that the tests wait for a difference to show.
const soon = 5 * time.Second

// falsifying is a history that stores "wrong" in place of "right".
type falsifying struct {
	tob.History
	tob.Beginner
}

func (f falsifying) Append(batch register.Value) {
	f.History.Append(bytes.ReplaceAll(batch, []byte("right"), []byte("wrong")))
}

// concealing is a falsifying history that gives "right" to a peer that catches up from it. Any peer may do
// that after a delay, and a copy of "wrong" would change which order has the majority.
type concealing struct{ falsifying }

func (c concealing) Read(from register.Instance, maxBytes int, done func([]register.Value)) {
	c.History.Read(from, maxBytes, func(stored []register.Value) {
		var decided []register.Value
		for _, batch := range stored {
			decided = append(decided, bytes.ReplaceAll(batch, []byte("wrong"), []byte("right")))
		}
		done(decided)
	})
}

// spread falsifies a history, also for the peers that catch up from it.
func spread(h tob.History) tob.History { return falsifying{h, h.(tob.Beginner)} }

// conceal falsifies a history for its own process alone.
func conceal(h tob.History) tob.History { return concealing{falsifying{h, h.(tob.Beginner)}} }

// withOdd describes a cluster in which one process, and no other, stores "wrong" in place of "right".
func withOdd(t *testing.T, variant string, processes int, odd process.ID) nodetest.Config {
	t.Helper()
	return withHistory(t, variant, processes, odd, conceal)
}

// withHistory describes a cluster in which one process has its history wrapped.
func withHistory(
	t *testing.T, variant string, processes int, odd process.ID, wrap func(tob.History) tob.History,
) nodetest.Config {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if h.Net.Self() == odd {
			parts.History = wrap(parts.History)
		}
		return broadcast(h, parts)
	}
	return nodetest.Config{Composition: &v, Processes: processes, Patience: soon}
}

func peerOf(t *testing.T, n *node.Node, id process.ID) node.Peer {
	t.Helper()
	s, err := n.Status(t.Context())
	require.NoError(t, err)
	return s.Peers[slices.IndexFunc(s.Peers, func(p node.Peer) bool { return p.ID == id })]
}

func only(at tob.Position) node.Interval { return node.Interval{First: at.Instance, Last: at.Instance} }

// requireDiverged requires that a process stops, and that the majority still reports it.
func requireDiverged(t *testing.T, c *nodetest.Cluster, want node.DivergedError) {
	t.Helper()
	var got *node.DivergedError
	require.ErrorAs(t, c.AwaitEnd(want.Process), &got)
	require.Equal(t, want, *got)
	for _, id := range want.Majority {
		require.Equal(t, want.In, peerOf(t, c.Node(id), want.Process).Differs)
	}
	c.PowerFailure(want.Majority...)
	require.ErrorAs(t, c.TryStart(want.Process), &got, "no peer is up that could tell it")
	require.Equal(t, want, *got)
}

// requireOneOrder waits until some processes have compared a position. They must find no difference.
func requireOneOrder(t *testing.T, c *nodetest.Cluster, at tob.Position, ids ...process.ID) {
	t.Helper()
	c.Eventually(func() error {
		for _, id := range ids {
			s, err := c.Node(id).Status(t.Context())
			require.NoError(t, err)
			compared := 0
			for _, p := range s.Peers {
				if slices.Contains(ids, p.ID) {
					require.Zero(t, p.Differs, "%v about %v", id, p.ID)
				}
				if slices.Contains(ids, p.ID) && p.Same.First <= at.Instance && at.Instance <= p.Same.Last {
					compared++
				}
			}
			if compared < len(ids)-1 {
				return fmt.Errorf("%v has compared %v with %d of %v", id, at, compared, ids)
			}
		}
		return nil
	})
}

// A table waits in a system call, so this test has no virtual time.
func TestN7AProcessOfATableStops(t *testing.T) {
	t.Parallel()
	config := withOdd(t, "table", 3, 3)
	config.Patience = 0
	c := nodetest.New(t, config)
	c.AwaitDelivered(c.Broadcast(1, []byte("first")))
	at := c.Broadcast(1, []byte("right"))
	requireDiverged(t, c, node.DivergedError{Process: 3, Majority: []process.ID{1, 2}, In: only(at)})
}

// The history of p2 is falsified, and p3 can catch up only from it. The comparison counts members, and cannot
// tell which order was decided. So the correct p1 stops if p3 copies the wrong message.
func TestN7AProcessThatCatchesUpCountsForTheOrderThatItCopies(t *testing.T) {
	t.Parallel()
	for name, x := range map[string]struct {
		wrap     func(tob.History) tob.History
		stops    process.ID
		majority []process.ID
	}{
		"p3 copies the decided message": {conceal, 2, []process.ID{1, 3}},
		"p3 copies the wrong message":   {spread, 1, []process.ID{2, 3}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.New(t, withHistory(t, catalog.Default, 3, 2, x.wrap))
				c.AwaitDelivered(c.Broadcast(1, []byte("first")))
				c.Stop(3)
				at := c.Broadcast(1, []byte("right"))
				c.AwaitDelivered(at)
				c.Stop(1) // So p2 is the only source.
				c.Start(3)
				c.AwaitDelivered(at)
				c.Start(1)
				want := node.DivergedError{Process: x.stops, Majority: x.majority, In: only(at)}
				requireDiverged(t, c, want)
			})
		})
	}
}

func TestN7ADifferenceShowsUnderLoad(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := withOdd(t, catalog.Default, 3, 2)
		config.Configure = func(_ process.ID, c *node.Config) {
			c.RetainBytes, c.Options.Limits.CheckpointBatches = 256, 8
		}
		c := nodetest.New(t, config)
		c.Delay(1, 2, 13*time.Millisecond)
		c.Delay(1, 3, 31*time.Millisecond)
		c.AwaitDelivered(c.Broadcast(1, []byte("first")))
		at := c.Broadcast(1, []byte("right"))
		for i := 0; c.Node(2).Err() == nil; i++ {
			require.Less(t, i, 200, "p2 still runs")
			c.Broadcast(1, []byte("load"))
		}
		requireDiverged(t, c, node.DivergedError{Process: 2, Majority: []process.ID{1, 3}, In: only(at)})
	})
}

func TestN7WithoutAMajorityAllReportAndNoneStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logger, log := test.NewNullLogger()
		config := withOdd(t, catalog.Default, 2, 2)
		config.Spares = 1
		config.Configure = func(_ process.ID, c *node.Config) { c.Logger = logger }
		c := nodetest.New(t, config)
		c.AwaitLeader()
		c.Start(3)
		mustEdit(t, c.Node(1), node.Edit{
			Learn: []process.ID{3}, Addresses: map[process.ID]string{3: nodetest.Address(3)},
		})
		c.AwaitDelivered(c.Broadcast(1, []byte("first")))
		at := c.Broadcast(1, []byte("right"))
		c.AwaitDelivered(at)
		for range 10 { // Each takes a round of reports.
			requireOneOrder(t, c, c.Broadcast(1, []byte("later")), 1, 3)
		}
		require.Equal(t, []process.ID{1, 2, 3}, c.Running(), "the learner p3 makes no majority")
		last := map[string]string{}
		for _, e := range log.AllEntries() {
			if e.Level == logrus.ErrorLevel && strings.HasPrefix(e.Message, "the orders differ") {
				d := e.Data
				last[fmt.Sprint(d["process"], d["peer"])] = fmt.Sprint(d["first"], d["last"])
			}
		}
		in := fmt.Sprintf("%d %d", at.Instance, at.Instance)
		require.Equal(t, map[string]string{"p1p2": in, "p2p1": in, "p2p3": in, "p3p2": in}, last)

		mustEdit(t, c.Node(1), adding([]process.ID{3}))
		requireDiverged(t, c, node.DivergedError{Process: 2, Majority: []process.ID{1, 3}, In: only(at)})
	})
}

// The histories are on the disks before the first start. They take several reads, and nothing is broadcast.
func TestN7TheHistoryFromBeforeTheStartIsCompared(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const first, odd, next = 11, 300, 600
		restored := func(c node.Config) (*node.Node, error) {
			require.NoError(t, node.RestoreHistory(c, first, func(yield func(register.Value, error) bool) {
				for l := uint64(first); l < next; l++ {
					batch := tob.AppendRun(nil, tob.Client{Process: 1}, l, [][]byte{make([]byte, 4096)})
					if c.Process == 1 && l >= odd && l%100 == 0 {
						batch = nil
					}
					if !yield(batch, nil) {
						return
					}
				}
			}))
			return node.Open(c)
		}
		starts := 0
		c := nodetest.New(t, nodetest.Config{Patience: soon, Open: func(c node.Config) (*node.Node, error) {
			if starts++; starts > 3 {
				return node.Open(c)
			}
			return restored(c)
		}})
		requireDiverged(t, c, node.DivergedError{
			Process: 1, Majority: []process.ID{2, 3}, In: node.Interval{First: odd, Last: odd},
		})
		c.Start(2, 3)
		requireOneOrder(t, c, tob.Position{Instance: first}, 2, 3)
		require.Equal(t, node.Interval{First: first, Last: next - 1}, peerOf(t, c.Node(2), 3).Same)
	})
}

// forgetful is a disk that returns its checkpoint without the configurations. So did the images of a machine
// whose first configuration was decided below its backup.
type forgetful struct{ process.Store }

func (f forgetful) Stored(space process.Space, yield func(uint64, process.Record) bool) {
	f.Store.Stored(space, func(key uint64, r process.Record) bool {
		if c, is := r.(tob.Checkpoint); is {
			r = tob.Checkpoint{Next: c.Next}
		}
		return yield(key, r)
	})
}

func TestN7AProcessWithAnotherConfigurationStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v, err := catalog.ByName(catalog.Default)
		require.NoError(t, err)
		broadcast := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			if h.Net.Self() == 3 {
				h.Store = forgetful{h.Store}
			}
			return broadcast(h, parts)
		}
		c := nodetest.New(t, nodetest.Config{Composition: &v, Patience: soon})
		c.AwaitLeader()
		mustEdit(t, c.Node(1), node.Edit{Limits: tob.Agreed{Clients: 99}})
		requireOneOrder(t, c, c.Broadcast(1, []byte("first")), 1, 2, 3)
		c.Stop(3)
		c.Start(3)
		var got *node.DivergedError
		require.ErrorAs(t, c.AwaitEnd(3), &got)
		require.True(t, got.Configuration)
		require.Equal(t, []process.ID{1, 2}, got.Majority)
		for _, id := range got.Majority {
			p := peerOf(t, c.Node(id), 3)
			require.True(t, p.OtherConfiguration)
			require.Equal(t, got.In, p.Differs)
		}
		require.ErrorContains(t, c.TryStart(3), "another configuration")
		files := c.Files(3)
		require.NoError(t, durable.Replace(files, "p3/barred.json", []byte("{")))
		require.ErrorContains(t, c.TryStart(3), "barred.json bars every start")
	})
}

func TestN7NoFalseAlarmAfterTruncationsNewcomersAndCrashes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 2, Configure: func(_ process.ID, c *node.Config) {
			c.Options.Limits.CheckpointBatches = 8
		}})
		send := func(at process.ID) (last tob.Position) {
			for range 21 {
				last = c.Broadcast(at, []byte("message"))
			}
			return last
		}
		c.AwaitLeader()
		at := send(2)
		c.Start(4)
		mustEdit(t, c.Node(1), adding([]process.ID{4})) // It replays the whole history.
		requireOneOrder(t, c, at, 1, 2, 3, 4)
		at = send(4)
		for _, id := range c.Running() {
			c.Eventually(func() error { // Heartbeats must tell what is durable.
				below := at.Instance - 10 - register.Instance(id)
				if first, err := c.Node(id).Truncate(t.Context(), below); err != nil || first < below {
					return errors.Join(err, fmt.Errorf("%v begins at %d", id, first))
				}
				return nil
			})
		}
		c.Start(5)
		mustEdit(t, c.Node(1), adding([]process.ID{5})) // It takes a BASE, and copies the rest.
		requireOneOrder(t, c, at, c.Running()...)
		for _, id := range c.Processes() {
			send(id)
			c.PowerFailure(id)
			send(id%5 + 1)
			c.Start(id)
		}
		c.PowerFailure()
		c.Start()
		c.AwaitLeader()
		requireOneOrder(t, c, send(1), c.Running()...)
		requireOneOrder(t, c, at, c.Running()...)
	})
}

func TestBarredHasFormat1(t *testing.T) {
	c := node.Config{
		Cluster: "c", Process: 1, Dir: t.TempDir(), Peers: map[process.ID]string{1: "127.0.0.1:0"},
		AutoInit: true,
	}
	require.NoError(t, os.WriteFile(filepath.Join(c.Dir, "barred.json"), []byte(`{"format":1,"reason":"",
		"diverged":{"Process":1,"Majority":[2,3],"In":{"First":4,"Last":5},"Configuration":true}}`), 0o600))
	_, err := node.Open(c)
	var got *node.DivergedError
	require.ErrorAs(t, err, &got)
	require.Equal(t, node.DivergedError{
		Process: 1, Majority: []process.ID{2, 3}, In: node.Interval{First: 4, Last: 5}, Configuration: true,
	}, *got)
}
