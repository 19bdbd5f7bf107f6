// These are the tests of package client that need package node. There they would compile it a second time.
package served_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/client/clienttest"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/tob"
)

// startProcess runs a cluster of one process, until stop closes it.
func startProcess(t *testing.T) (url string, stop func()) {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	listener, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	server := api.Serve(c.Node(1), listener)
	return "http://" + server.Addr().String(), func() {
		c.Stop()
		assert.NoError(t, server.Close(context.Background()))
	}
}

// startMember runs a member of package clienttest.
func startMember(t *testing.T) (url string, stop func()) {
	t.Helper()
	m := clienttest.New().Start(1)
	return m.URL(), m.Stop
}

// The members of package clienttest answer like processes.
func TestProcessesAndMembersAnswerAlike(t *testing.T) {
	for name, start := range map[string]func(t *testing.T) (string, func()){
		"process": startProcess, "member": startMember,
	} {
		t.Run(name, func(t *testing.T) {
			url, stop := start(t)
			c, err := client.New(url)
			require.NoError(t, err)
			defer c.Close()
			testAnswers(t, c)
			testStop(t, c, stop)
		})
	}
}

func testAnswers(t *testing.T, c *client.Client) {
	t.Helper()
	name, err := c.NewClient(t.Context())
	require.NoError(t, err)
	broadcast := func(sequence uint64) (tob.Position, error) {
		return c.BroadcastAs(t.Context(), tob.Broadcast{Client: name, Sequence: sequence})
	}
	first, err := broadcast(1)
	require.NoError(t, err)
	again, err := broadcast(1)
	require.NoError(t, err)
	require.Equal(t, first, again)
	_, err = broadcast(2)
	require.NoError(t, err)

	again, err = broadcast(1)
	require.NoError(t, err)
	require.Equal(t, first, again)
	_, err = c.BroadcastAs(t.Context(), tob.Broadcast{Client: name, Sequence: 1, Payload: []byte("other")})
	requireRefused(t, client.RefusedError{
		Code: http.StatusConflict, Status: "taken", Outcome: "not delivered",
	}, err)
	_, err = c.Broadcast(t.Context(), make([]byte, 9<<20))
	requireRefused(t, client.RefusedError{
		Code: http.StatusRequestEntityTooLarge, Status: "too large", Outcome: "not delivered",
	}, err)
	_, err = c.BroadcastAs(t.Context(), tob.Broadcast{Client: name})
	requireRefused(t, client.RefusedError{
		Code: http.StatusBadRequest, Status: "malformed", Outcome: "not delivered",
	}, err)
}

// requireRefused compares the errors, except for their URL and Message.
func requireRefused(t *testing.T, want client.RefusedError, err error) {
	t.Helper()
	var refused *client.RefusedError
	require.ErrorAs(t, err, &refused)
	want.URL, want.Message = refused.URL, refused.Message
	require.Equal(t, want, *refused)
}

// testStop closes a process while one client reads its deliveries, and another one streams.
func testStop(t *testing.T, c *client.Client, stop func()) {
	t.Helper()
	name, err := c.NewClient(t.Context())
	require.NoError(t, err)
	s, err := c.Stream(t.Context(), name)
	require.NoError(t, err)
	defer s.Close()
	require.NoError(t, s.Send(1, nil))
	require.NoError(t, s.Flush())
	_, err = s.Receive()
	require.NoError(t, err)

	var unreachable *client.UnreachableError
	seen, stopped := 0, make(chan struct{})
	for _, failed := range c.Deliveries(t.Context(), tob.Position{}, true) {
		if seen++; seen == 3 {
			go func() {
				defer close(stopped)
				stop()
			}()
		}
		err = failed
	}
	require.ErrorAs(t, err, &unreachable, "who follows has not seen the end")
	_, err = s.Receive()
	require.ErrorAs(t, err, &unreachable)
	<-stopped
	_, err = c.Broadcast(t.Context(), nil)
	require.True(t, client.Retryable(err))
}
