package machine_test

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// A replica that is cut off gives no backup, or on request all that it has applied.
func TestABackupHasAllThatWasAcknowledgedUnlessItMayBeStale(t *testing.T) {
	var stale, whole bytes.Buffer
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "before", 1)
		c.do(c.at[3], "own", 1)
		c.severThird()
		c.do(c.at[1], "missed", 1)
		_, err := c.at[3].Backup(c.ctx, &whole)
		requireNoQuorum(c.t, err)
		require.Zero(c.t, whole.Len())
		_, err = c.at[3].Backup(c.within(time.Second), &whole)
		require.ErrorIs(c.t, err, context.DeadlineExceeded)
		_, err = c.at[3].Backup(machine.AllowStale(c.ctx), &stale)
		require.NoError(c.t, err)
		c.Heal()
		_, err = c.at[3].Backup(c.ctx, &whole)
		require.NoError(c.t, err)
	})
	requireCounts := func(backup []byte, counts map[string]int) {
		begin := beginning(t, backup, map[process.ID]bool{1: true})
		run(t, nodetest.Config{Processes: 1}, begin, func(c *cluster) { c.agree(counts) })
	}
	requireCounts(stale.Bytes(), map[string]int{"before": 1, "own": 1})
	requireCounts(whole.Bytes(), map[string]int{"before": 1, "own": 1, "missed": 1})
}

func requireNoQuorum(t *testing.T, err error) {
	t.Helper()
	require.ErrorIs(t, err, node.ErrNoQuorum)
	require.ErrorContains(t, err, "machine.AllowStale(ctx)")
}

func TestTheBackupOfAFollowerNeedsAQuorumUnlessItMayBeStale(t *testing.T) {
	runFollowers(t, "shop", nil, func(c *followers) {
		own := c.Broadcast(3, []byte("own"))
		c.Stop(3)
		missed := c.Broadcast(1, []byte("missed"))
		c.Stop(1, 2)
		c.Start(3)
		_, err := c.of[3].Backup(c.ctx, io.Discard)
		requireNoQuorum(c.t, err)
		at, err := c.of[3].Backup(machine.AllowStale(c.ctx), io.Discard)
		require.NoError(c.t, err)
		require.Equal(c.t, own, at)
		c.Start(1)
		at, err = c.of[3].Backup(c.ctx, io.Discard)
		require.NoError(c.t, err)
		require.Equal(c.t, missed, at)
	})
}

// The limit is for the quorum, and not for the machine.
func TestABackupWaitsForASlowMachine(t *testing.T) {
	slowThird := func(c *machine.Config, m *counter) {
		if c.Node.Process == 3 {
			m.before = func(machine.Command) { _ = wait.For(context.Background(), 4*time.Second) }
		}
	}
	run(t, nodetest.Config{}, slowThird, func(c *cluster) {
		var acknowledged machine.Result
		for i := range 10 {
			acknowledged = c.do(c.at[1], "a", i+1)
		}
		at, err := c.at[3].Backup(c.ctx, io.Discard)
		require.NoError(c.t, err)
		require.Equal(c.t, acknowledged.At, at)
	})
}

// No peer has the snapshot that the replica waits for.
func TestTheBackupOfAReplicaWithoutAStateEnds(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.truncate(1)
		c.empty(1)
		_, err := c.at[1].Backup(c.ctx, io.Discard)
		require.ErrorIs(c.t, err, node.ErrNoQuorum)
		require.ErrorContains(c.t, err, "waits for a peer that has one")
	})
}

// audited is a program's wrapper, which counts the backups.
type audited struct {
	*machine.Replica[*counter]
	backups int
}

func (a *audited) Backup(ctx context.Context, w io.Writer) (tob.Position, error) {
	a.backups++
	return a.Replica.Backup(ctx, w)
}

func TestTheAPIAsksForAStaleBackupThroughAWrapper(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.Stop(2, 3)
		wrapper := &audited{Replica: c.at[1]}
		codes := map[string]int{"": http.StatusServiceUnavailable, "?stale=true": http.StatusOK}
		for query, code := range codes {
			ctx, cancel := context.WithCancel(c.ctx)
			answer := httptest.NewRecorder()
			url := "http://localhost/v1/backup" + query
			request := httptest.NewRequestWithContext(ctx, http.MethodGet, url, nil)
			api.NewReplica(wrapper).ServeHTTP(answer, request)
			cancel()
			require.Equal(c.t, code, answer.Code, answer.Body)
		}
		require.Equal(c.t, 1, wrapper.backups)
	})
}
