//go:build long

package redis_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/kv/redis"
	"paxon/kv/registers"
	"paxon/node"
	"paxon/process"
)

// TestPipelineOrderReplicated shows KR1 on three processes with the clients at all of them.
func TestPipelineOrderReplicated(t *testing.T) {
	addresses, err := ports.Free(3)
	require.NoError(t, err)
	peers := map[process.ID]string{1: addresses[0], 2: addresses[1], 3: addresses[2]}
	dir := t.TempDir()
	var servers []string
	for id := range peers {
		r, err := node.OpenRegisters(node.RegistersConfig{
			Cluster: "test", Process: id, Dir: filepath.Join(dir, id.String()), Peers: peers, Logger: quiet(),
			AutoInit: true,
		})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, r.Close()) })
		server := start(t, func(c *redis.Config) { c.Engine = registers.New(r) })
		servers = append(servers, server.Addr().String())
	}
	for run := range uint64(5) {
		history := pipelines(t, servers, "CONNECTION", fmt.Sprintf("c%d:", run), run)
		assert.True(t, allInOrder(history), "run %d", run)
		history = pipelines(t, servers, "KEY", fmt.Sprintf("k%d:", run), run)
		assert.True(t, keysInOrder(history), "run %d", run)
	}
}
