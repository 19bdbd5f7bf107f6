package serve

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/examples/nearest"
	"paxon/seasons"
)

func TestTheProgramKnowsItsSeasons(t *testing.T) {
	config := filepath.Join(t.TempDir(), "node.yaml")
	require.NoError(t, os.WriteFile(config, []byte("cluster: demo\nprocess: 1\ndir: data\nvariant: nearest\n"+
		"peers: {1: 127.0.0.1:7101, 2: 127.0.0.1:7102, 3: 127.0.0.1:7103}\napi: 127.0.0.1:7201\n"), 0o600))
	check := func(own ...seasons.Season) (status int, out string) {
		p, err := shell.NewProgram([]string{"/bin/mine"}, own)
		require.NoError(t, err)
		var b bytes.Buffer
		root := newRootCommand(p)
		root.SetOut(&b)
		root.SetErr(&b)
		return shell.Run(t.Context(), root, []string{"node", "--check", "--config", config}), b.String()
	}
	status, out := check(nearest.Season())
	require.Zero(t, status, out)
	status, out = check()
	require.Equal(t, shell.StatusUsage, status)
	require.Contains(t, out, `"mine node --help"`)
}
