package host_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/process"
)

// TestGeneralized serves a client over two starts, and then tries configurations that are refused.
func TestGeneralized(t *testing.T) {
	addresses, err := ports.Free(1)
	require.NoError(t, err)
	c := host.Config{
		Cluster: "test", Process: 1, Peers: map[process.ID]string{1: addresses[0]}, Log: "error",
		Dir: t.TempDir(), Redis: "127.0.0.1:0", Engine: "generalized", AutoInit: true,
	}
	for start := range int64(2) {
		p, err := host.Open(c.Complete())
		require.NoError(t, err)
		client := redistest.Dial(t, p.Clients().String())
		require.Equal(t, start+1, client.Do("INCR", "n").Int())
		require.NoError(t, p.Err())
		require.NoError(t, p.Close())
		<-p.Done()
	}
	c.Engine = host.DefaultEngine
	_, err = host.Open(c)
	require.ErrorContains(t, err, "generalized=by-kv")
	c.Engine = "raft"
	require.ErrorContains(t, c.Check(), "registers, ordered, generalized")
	c.Engine, c.Join = "generalized", true
	require.ErrorContains(t, c.Check(), "with join")
}
