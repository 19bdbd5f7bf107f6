//go:build long

package command

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

// A process with a file of four keys joins, restarts after kill -9, and joins again on a wiped directory.
// A start before that finds its port in use, and takes no number.
func TestNodeJoins(t *testing.T) {
	t.Parallel()
	m, dir := startMachines(t), t.TempDir()
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	for i := range 3 {
		m.start(t, i)
	}
	data, config := filepath.Join(dir, "data"), filepath.Join(dir, "new.yaml")
	text := fmt.Sprintf("dir: %s\njoinAs: %s\napi: %s\nname: new\n", data, addresses[0], addresses[1])
	require.NoError(t, os.WriteFile(config, []byte(text), 0o600))
	taken, err := net.Listen("tcp", addresses[1])
	require.NoError(t, err)
	r := paxon(t, "", "node", "--config", config, "--join", m.urls[0])
	require.Contains(t, r.stderr, "cannot listen at "+addresses[1])
	require.NoError(t, errors.Join(taken.Close(), os.RemoveAll(data)))
	newcomer := &machines{program: program, flags: []string{"--join", m.urls[0]}}
	newcomer.configs[0], newcomer.urls[0] = config, "http://"+addresses[1]
	for _, number := range []int{4, 4, 5} {
		if number == 5 {
			require.NoError(t, os.RemoveAll(data))
		}
		newcomer.start(t, 0)
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			r := paxon(t, "", "members", "list", "--to", newcomer.urls[0])
			assert.Regexp(c, fmt.Sprintf(`(?m)^ +%d +\S+ +member +name: new`, number), r.stdout)
		}, patience, 50*time.Millisecond)
		r := paxon(t, "", "send", "--to", newcomer.urls[0], "hello")
		require.Zero(t, r.status, r.stderr)
		require.NoError(t, newcomer.running[0].Process.Kill())
		require.Error(t, newcomer.running[0].Wait())
	}
}
