//go:build long

package node_test

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/lookup/lookuptest"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
)

func TestAJoinPassesTwoDeadNames(t *testing.T) {
	t.Parallel()
	member := httptest.NewServer(api.New(nodetest.New(t, nodetest.Config{Processes: 1}).Node(1)))
	t.Cleanup(member.Close)
	c := node.Config{Dir: "dir", JoinAs: "new:1", Log: "panic"}
	c.Storage.FS = vfs.NewMem()
	c.Joining.Via = []string{lookuptest.DeadURL, lookuptest.DeadURL, member.URL}
	ctx, _ := lookuptest.DeadNames(t)
	c, err := c.Enroll(ctx)
	require.NoError(t, err)
	require.EqualValues(t, 2, c.Process)
}

func TestAJoinWaitsForASlowMemberBesideOneThatIsNotReady(t *testing.T) {
	t.Parallel()
	member := httptest.NewServer(api.New(nodetest.New(t, nodetest.Config{Processes: 1}).Node(1)))
	t.Cleanup(member.Close)
	var joins atomic.Int32
	unready := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/join" {
			joins.Add(1)
		}
		if r.URL.Path != "/healthz" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(unready.Close)
	ctx, slow := lookuptest.Slow(t, member.URL)
	c := node.Config{Dir: "dir", JoinAs: "new:1", Log: "panic"}
	c.Storage.FS = vfs.NewMem()
	c.Joining.Via = []string{slow, unready.URL}
	_, err := c.Enroll(ctx)
	require.NoError(t, err)
	require.Zero(t, joins.Load(), "the process that is not ready was asked")
}
