//go:build unix

package backupcmd

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/kv/host"
	"paxon/node"
)

// restorable writes the backup of a broadcast, and returns the name of the cluster that continues it.
func restorable(t *testing.T) (file, name string) {
	t.Helper()
	content, summary := piped(t, command(t, serve(t, broadcasting(t))))
	file = filepath.Join(t.TempDir(), "last.backup")
	require.NoError(t, os.WriteFile(file, content, 0o600))
	return file, summary.Name(summary.Cluster)
}

func TestARestoreNamesTheLinesToChange(t *testing.T) {
	file, name := restorable(t)
	config := filepath.Join(t.TempDir(), "node.yaml")
	keys := "cluster: test\nprocess: 4\npeers: {1: 127.0.0.1:7101}\njoinAs: 127.0.0.1:7104\ndir: "
	require.NoError(t, os.WriteFile(config, []byte(keys+t.TempDir()), 0o600))

	err := Restore{From: node.Source{File: config}}.Run(t.Context(), file, Streams{Notes: io.Discard})

	require.ErrorAs(t, err, new(*cli.UsageError))
	lines := "\n  %[1]s:1: cluster: change to %[2]s\n  %[1]s:4: joinAs: remove\n  %[1]s:3: peers: check"
	require.ErrorContains(t, err, fmt.Sprintf(lines, config, name))
}

func TestTheRestoreOfAStoreNamesTheLinesToChange(t *testing.T) {
	content, summary := piped(t, &Backup{Dir: stoppedStore(t, host.OrderedEngine)})
	config := filepath.Join(t.TempDir(), "kv.yaml")
	keys := "cluster: shop\nprocess: 1\npeers: {1: 127.0.0.1:7101}\nredis: 127.0.0.1:6379\n" +
		"tls: {ca: ca.pem, cert: 1.pem, key: 1.key}\ndir: "
	require.NoError(t, os.WriteFile(config, []byte(keys+t.TempDir()), 0o600))

	streams := Streams{In: bytes.NewReader(content), Notes: io.Discard}
	err := Restore{From: node.Source{File: config}}.Run(t.Context(), pipe, streams)

	require.ErrorContains(t, err, config+":1: cluster: change to "+summary.Name("shop"))
	require.ErrorContains(t, err, config+`: engine: add this key; the old store had "ordered"`)
	require.ErrorContains(t, err, config+":5: tls: cert: name a certificate for the new name")
}

func TestRestoredFilesBelongToTheOwnerOfTheDirectory(t *testing.T) {
	file, name := restorable(t)
	dir, owner := t.TempDir(), cmp.Or(os.Geteuid(), 4711) // Only root can write for another user.
	require.NoError(t, os.Chown(dir, owner, -1))

	from := environment(name, dir, "PAXON_API=127.0.0.1:0")
	require.NoError(t, Restore{From: from}.Run(t.Context(), file, Streams{Out: io.Discard}))

	var owners []int
	require.NoError(t, filepath.Walk(dir, func(_ string, info fs.FileInfo, err error) error {
		owners = append(owners, int(info.Sys().(*syscall.Stat_t).Uid))
		return err
	}))
	require.Greater(t, len(owners), 2)
	require.Subset(t, []int{owner}, owners)
}
