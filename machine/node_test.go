package machine_test

// This file tests calls at the node under a machine, which would go past that machine.

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/register"
	"paxon/tob"
)

func TestTheNodeOfAReplicaRefusesBroadcasts(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		n := c.Node(1)
		client, err := n.NewClient(c.ctx)
		require.NoError(c.t, err)
		m := tob.Broadcast{Client: client, Sequence: 1, Payload: []byte("a")}
		for name, err := range map[string]error{
			"Broadcast":       last(n.Broadcast(c.ctx, m.Payload)),
			"BroadcastAs":     last(n.BroadcastAs(c.ctx, m)),
			"BroadcastSigned": last(n.BroadcastSigned(c.ctx, m, nil)),
			"Submit":          n.Submit(c.ctx, m, nil),
			"SubmitSigned":    n.SubmitSigned(c.ctx, m, nil, nil),
			"SubmitAll":       last(n.SubmitAll(c.ctx, [][]byte{m.Payload}, nil)),
			"SubmitAllAs":     last(n.SubmitAllAs(c.ctx, client, 1, [][]byte{m.Payload}, nil)),
		} {
			assert.ErrorIs(c.t, err, node.ErrReplica, name)
			assert.ErrorContains(c.t, err, "Replica.Do", name)
		}
		require.NoError(c.t, n.CatchUp(c.ctx), "its message is never delivered")

		for _, path := range []string{"/v1/broadcast", "/v1/stream"} {
			request := httptest.NewRequest(http.MethodPost, "http://localhost"+path, strings.NewReader("a"))
			if path == "/v1/stream" {
				request.Header.Set("Content-Type", "application/msgpack")
				request.Header.Set("Paxon-Client", client.String())
			}
			answer := httptest.NewRecorder()
			api.New(n).ServeHTTP(answer, request)
			assert.Equal(c.t, http.StatusConflict, answer.Code, path)
			assert.Contains(c.t, answer.Body.String(), "Replica.Do", path)
		}
	})
}

// A converted program has kept its call. No snapshot has the history yet.
func TestTheNodeOfAFollowerTruncatesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m *counter
		open := func(n node.Config) (*node.Node, error) {
			n.Options.Limits.CheckpointBatches = 1
			m = newCounter()
			m.snapshot = func(machine.Image) (machine.Image, error) { return nil, assert.AnError }
			f, err := machine.Follow(machine.Config{Node: n}, m)
			if err != nil {
				return nil, err
			}
			return f.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: open})
		for range 5 {
			at := c.Broadcast(1, []byte("a"))
			require.NoError(t, wait.For(t.Context(), time.Second))
			first, err := c.Node(1).Truncate(t.Context(), at.Instance)
			require.NoError(t, err, "the program would exit")
			require.Equal(t, register.Instance(1), first)
		}
		c.Stop(1)
		c.Start(1)
		require.Equal(t, map[string]int{"a": 5}, m.counts)
	})
}
