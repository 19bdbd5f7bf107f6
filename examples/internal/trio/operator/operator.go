package operator

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
)

// Backup wants the status and the metrics at the operator's address of a process, and takes a backup there.
// It returns the file, and the name of a cluster that continues it.
func Backup(t *testing.T, address string) (file, name string) {
	t.Helper()
	content := get(t, address, "/v1/backup")
	summary, err := backup.VerifyImage(t.Context(), bytes.NewReader(content))
	require.NoError(t, err)
	require.Contains(t, string(get(t, address, "/v1/status")), summary.Cluster)
	require.Contains(t, string(get(t, address, "/metrics")), "paxon_machine_")
	file = filepath.Join(t.TempDir(), "backup")
	require.NoError(t, os.WriteFile(file, content, 0o600))
	return file, summary.Name(summary.Cluster)
}

// Restore prepares a directory, as "paxon restore --dir" does.
func Restore(t *testing.T, file, name, dir string) {
	t.Helper()
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	c := machine.Config{Node: node.Config{Cluster: name, Dir: dir}}
	require.NoError(t, machine.Begin(c, bytes.NewReader(content)))
}

func get(t *testing.T, address, path string) []byte {
	t.Helper()
	q, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address+path, http.NoBody)
	require.NoError(t, err)
	q.Close = true // A kept connection may belong to an earlier start.
	response, err := http.DefaultClient.Do(q)
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	content, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, response.StatusCode, "%s: %.200s", path, content)
	return content
}
