package machine_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// followers is a cluster of Followers with a counter each, in virtual time. Its helpers for replicas do not
// work.
type followers struct {
	*cluster
	of       map[process.ID]*machine.Follower
	counters map[process.ID]*lockedCounter
	// patient gives later starts the default limits. Otherwise a process takes a checkpoint after each batch.
	patient bool
}

// lockedCounter is a counter that a test may read while its Follower runs.
type lockedCounter struct {
	sync.Mutex
	counter
}

func (m *lockedCounter) Apply(c machine.Command) []byte {
	m.Lock()
	defer m.Unlock()
	return m.counter.Apply(c)
}

func (m *lockedCounter) Restore(r io.Reader) error {
	m.Lock()
	defer m.Unlock()
	return m.counter.Restore(r)
}

// runFollowers runs three founders under a name, which begin on their files if they have any. p4 can be
// added.
func runFollowers(t *testing.T, name string, files backups, test func(*followers)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := &followers{
			cluster: &cluster{t: t}, of: map[process.ID]*machine.Follower{},
			counters: map[process.ID]*lockedCounter{},
		}
		c.ctx = c.within(5 * time.Minute)
		open := func(n node.Config) (*node.Node, error) {
			n.Cluster = name
			config := machine.Config{Node: n}
			if !c.patient {
				config.ImageBytes, config.Node.RetainBytes = 1000, 1
				config.Node.Options.Limits.CheckpointBatches = 1
			}
			if file := files[n.Process]; file != nil {
				delete(files, n.Process)
				require.NoError(t, machine.Begin(config, bytes.NewReader(file)))
			}
			m := &lockedCounter{counter: *newCounter()}
			f, err := machine.Follow(config, m)
			if err != nil {
				return nil, err
			}
			c.of[n.Process], c.counters[n.Process] = f, m
			return f.Node(), nil
		}
		c.Cluster = nodetest.New(t, nodetest.Config{Spares: 1, Open: open})
		test(c)
	})
}

// fill broadcasts "fill" until p1 has truncated all of its present history.
func (c *followers) fill() {
	_, present := c.Node(1).Bounds()
	c.Eventually(func() error {
		c.Broadcast(1, []byte("fill"))
		if first, _ := c.Node(1).Bounds(); first <= present {
			return fmt.Errorf("the history begins at %d", first)
		}
		return nil
	})
}

// counts returns the state of a process that has caught up.
func (c *followers) counts(id process.ID) map[string]int {
	require.NoError(c.t, c.of[id].CatchUp(c.ctx))
	m := c.counters[id]
	m.Lock()
	defer m.Unlock()
	return maps.Clone(m.counts)
}

func (c *followers) backup(id process.ID) []byte {
	var file bytes.Buffer
	_, err := c.of[id].Backup(c.ctx, &file)
	require.NoError(c.t, err)
	return file.Bytes()
}

// nameFor returns the name that "paxon backup --verify" prints.
func nameFor(t *testing.T, file []byte) string {
	t.Helper()
	s, err := backup.VerifyImage(t.Context(), bytes.NewReader(file))
	require.NoError(t, err)
	return s.Name(s.Cluster)
}

func TestAFollowerGivesItsHistoryOnlyUntilItHasTruncated(t *testing.T) {
	runFollowers(t, "shop", nil, func(c *followers) {
		c.Broadcast(1, []byte("a"))
		whole, err := c.Node(1).Backup(c.ctx, io.Discard, node.BackupOptions{})
		require.NoError(c.t, err)
		require.EqualValues(c.t, 1, whole.Entries)

		c.fill()
		c.Kill(2, 3) // The refusal needs no quorum.
		for _, stale := range []bool{false, true} {
			_, err = c.Node(1).Backup(c.ctx, io.Discard, node.BackupOptions{Stale: stale})
			require.ErrorIs(c.t, err, node.ErrStateBeyondHistory)
		}
		c.Stop(1)
		_, err = survivorOf(c.t, c.Cluster).Backup(c.ctx, io.Discard)
		require.ErrorIs(c.t, err, node.ErrStateBeyondHistory)
	})
}

// A client retries only after 502, 503 and 504.
func TestAReplicaBehindTheAPIOfABroadcastRefusesABackup(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		ctx, cancel := context.WithCancel(c.ctx)
		defer cancel()
		answer := httptest.NewRecorder()
		request := httptest.NewRequestWithContext(ctx, http.MethodGet, "/v1/backup", nil)
		api.New(c.Node(1)).ServeHTTP(answer, request)
		require.Equal(c.t, http.StatusConflict, answer.Code)
		require.Contains(c.t, answer.Body.String(), "api.NewReplica")
	})
}

// The founders take their table of clients from their checkpoint, and the newcomer p4 from a BASE. After its
// absence, p3 takes it from a snapshot that continues the first one.
func TestARestoredFollowerExpiresTheOldClients(t *testing.T) {
	var file []byte
	var want map[string]int
	var sent tob.Broadcast
	runFollowers(t, "shop", nil, func(c *followers) {
		c.fill()
		client, err := c.Node(1).NewClient(c.ctx)
		require.NoError(c.t, err)
		sent = tob.Broadcast{Client: client, Sequence: 1, Payload: []byte("once")}
		_, err = c.Node(1).BroadcastAs(c.ctx, sent)
		require.NoError(c.t, err)
		file, want = c.backup(2), c.counts(1)
	})
	runFollowers(t, nameFor(t, file), backups{1: file, 2: file, 3: file}, func(c *followers) {
		_, err := c.Node(1).Backup(c.ctx, io.Discard, node.BackupOptions{Stale: true})
		require.ErrorIs(c.t, err, node.ErrStateBeyondHistory, "a restored Follower has no history")
		require.NoError(c.t, c.bringIn(4))
		c.Broadcast(4, []byte("new"))
		want["new"] = 1
		c.Kill(3)
		c.fill()
		c.Start(3)
		want["fill"] = c.counts(3)["fill"]
		for _, id := range c.Processes() {
			for sequence := range uint64(3) {
				sent.Sequence = sequence + 1
				_, err = c.Node(id).BroadcastAs(c.within(time.Minute), sent)
				require.ErrorIs(c.t, err, node.ErrExpired, "%v, message %d", id, sent.Sequence)
			}
		}
		for _, id := range c.Processes() {
			require.Equal(c.t, want, c.counts(id), id)
		}
	})
}

// No member has a snapshot for the newcomer, so it replays their history.
func TestAFollowerJoinsARestoredBroadcast(t *testing.T) {
	var file bytes.Buffer
	var name string
	runFollowers(t, "shop", nil, func(c *followers) {
		c.Broadcast(1, []byte("old"))
		s, err := c.Node(1).Backup(c.ctx, &file, node.BackupOptions{})
		require.NoError(c.t, err)
		name = s.Name("shop")
	})
	synctest.Test(t, func(t *testing.T) {
		c, m := &cluster{t: t}, &lockedCounter{counter: *newCounter()}
		c.ctx = c.within(time.Minute)
		var f *machine.Follower
		open := func(n node.Config) (_ *node.Node, err error) {
			if n.Cluster = name; n.Process < 4 {
				_, err = node.Restore(c.ctx, n, bytes.NewReader(file.Bytes()))
				require.NoError(t, err)
				return node.Open(n)
			}
			f, err = machine.Follow(machine.Config{Node: n, ImageBytes: 1}, m)
			require.NoError(t, err)
			return f.Node(), nil
		}
		c.Cluster = nodetest.New(t, nodetest.Config{Spares: 1, Open: open})
		require.NoError(t, c.bringIn(4))
		require.NoError(t, f.CatchUp(c.ctx))
		c.Broadcast(4, []byte("new"))
		require.NoError(t, f.CatchUp(c.ctx))
		c.pass(time.Second)
		c.Stop(4)
		require.Equal(t, map[string]int{"old": 1, "new": 1}, m.counts)

		images, err := image.Open(c.Files(4), "p4/machine", image.Options{Cluster: name})
		require.NoError(t, err)
		defer images.Close()
		table, err := state.CheckpointOf(images, images.Newest())
		require.NoError(t, err)
		require.Positive(t, table.Horizon, "the snapshot has the founders' table of clients")
	})
}

func TestAFollowerBeginsOnlyUnderTheNameOfItsBackup(t *testing.T) {
	late := backupOf(t, "shop", 20)
	follow := func(name string) error {
		c := alone(t)
		c.Node.Cluster = name
		require.NoError(t, machine.Begin(c, bytes.NewReader(late)))
		f, err := machine.Follow(c, newCounter())
		if err != nil {
			return err
		}
		return f.Close()
	}
	err := follow("shop2")
	require.ErrorAs(t, err, new(*node.ConfigError))
	require.ErrorContains(t, err, "paxon backup --verify")
	require.NoError(t, follow(nameFor(t, late)))
}

// Founders of earlier builds have no horizon. With one, this founder would skip commands that they deliver.
func TestARestoredReplicaBeginsWithoutAHorizon(t *testing.T) {
	file := backupOf(t, "shop", 10)
	runRestored(t, nameFor(t, file), backups{1: file, 2: file, 3: file}, func(c *cluster) {
		client, err := c.Node(1).NewClient(c.ctx)
		require.NoError(c.t, err)
		first, _ := c.Node(1).Bounds()
		client.Born = first - 1
		require.Equal(c.t, tob.Delivered, c.at[1].BroadcastPlain(tob.Broadcast{Client: client, Sequence: 1}))
	})
}

// The kill leaves the last messages only as votes.
func TestTheBackupOfACrashedFollowerHasItsVotes(t *testing.T) {
	var file bytes.Buffer
	var want map[string]int
	runFollowers(t, "shop", nil, func(c *followers) {
		c.fill()
		want = c.counts(1)
		c.Stop(1, 2, 3)
		c.patient = true
		c.Start(1, 2) // Each decision now needs the vote of p1.
		c.Broadcast(1, []byte("settles"))
		want["settles"] = 1
		c.Broadcast(1, []byte("last"))
		want["last"] = 1
		c.PowerFailure(1, 2)
		s := survivorOf(c.t, c.Cluster)
		require.Greater(c.t, s.Next, s.Decided)
		require.NoError(c.t, machine.SalvageBackup(c.ctx, s, 0, newCounter(), &file))
	})
	salvaged := file.Bytes()
	runFollowers(t, nameFor(t, salvaged), backups{1: salvaged, 2: salvaged, 3: salvaged}, func(c *followers) {
		require.Equal(c.t, want, c.counts(2))
	})
}
