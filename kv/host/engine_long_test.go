//go:build long

package host_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/process"
)

// Each engine starts once without each of its folders, and then with it again.
func TestAStartWithoutAFolderLosesNothing(t *testing.T) {
	for engine, folders := range map[string][]string{
		"registers":   {"log", "history"},
		"ordered":     {"log", "history", "machine"},
		"generalized": {"log", "history", "machine"},
	} {
		t.Run(engine, func(t *testing.T) {
			addresses, err := ports.Free(1)
			require.NoError(t, err)
			c := host.Config{
				Cluster: "test", Process: 1, Peers: map[process.ID]string{1: addresses[0]}, Log: "fatal",
				Dir: t.TempDir(), Redis: "127.0.0.1:0", Engine: engine, AutoInit: true,
			}.Complete()
			counts := func(want int) {
				p, err := host.Open(c)
				require.NoError(t, err)
				client := redistest.Dial(t, p.Clients().String())
				require.EqualValues(t, want, client.Do("INCR", "n").Int())
				require.NoError(t, p.Close())
			}
			counts(1)
			for i, name := range folders {
				folder, away := filepath.Join(c.Dir, name), filepath.Join(t.TempDir(), name)
				require.NoError(t, os.Rename(folder, away))
				if p, err := host.Open(c); name == "log" {
					require.ErrorContains(t, err, "the log is missing")
				} else {
					require.NoError(t, err)
					require.NoError(t, p.Close())
				}
				require.NoError(t, os.RemoveAll(folder))
				require.NoError(t, os.Rename(away, folder))
				counts(i + 2)
			}
		})
	}
}
