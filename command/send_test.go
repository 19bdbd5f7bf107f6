package command

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/nodecmd"
	"paxon/node"
	"paxon/node/api"
	"paxon/process"
)

// TestSendAfterItsClientIsForgotten sends a delivered message again, after so many others that the process
// has forgotten the client. The error must not advise to send the message as a new client at once: it would
// be delivered twice.
func TestSendAfterItsClientIsForgotten(t *testing.T) {
	config := node.Config{
		Cluster: "test", Process: 1, Variant: "paxos", Dir: "p1", Listen: "127.0.0.1:0",
		Peers: map[process.ID]string{1: "127.0.0.1:0"}, Options: new(nodecmd.SmallOptions()), AutoInit: true,
	}
	config.Storage.FS = vfs.NewMem()
	n, err := node.Open(config)
	require.NoError(t, err)
	defer func() { require.NoError(t, n.Close()) }()
	listener, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	server := api.Serve(n, listener)
	defer func() { require.NoError(t, server.Close(t.Context())) }()
	url := "http://" + listener.Addr().String()

	name, err := n.NewClient(t.Context())
	require.NoError(t, err)
	pay := func() result {
		return paxon(t, "", "send", "--to", url, "--client", name.String(), "--sequence", "1", "pay 100")
	}
	require.Zero(t, pay().status)
	for i := range config.Options.Limits.ClientIdle + 1 {
		_, err := n.Broadcast(t.Context(), fmt.Append(nil, i))
		require.NoError(t, err)
	}
	again := pay()
	assert.Equal(t, 1, again.status)
	assert.Contains(t, again.stderr,
		"whether it was delivered is not known: look for it before you send it as a new client")
}
