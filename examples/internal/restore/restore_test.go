package restore_test

import (
	"bytes"
	"context"
	"flag"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/restore"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/process"
)

// table is a machine that has a zero value for each command.
type table[V any] map[string]V

func (m table[V]) Apply(c machine.Command) []byte {
	m[string(c.Bytes)] = *new(V)
	return nil
}

func (m table[V]) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }
func (m table[V]) Restore(r io.Reader) error        { return machine.RestoreMap(m, r) }

// used is a Durable machine whose database has a mark.
type used struct{ machine.Durable }

func (used) Open() ([]byte, error) { return []byte("mark"), nil }

func alone(dir, cluster, address string) machine.Config {
	return machine.Config{Node: node.Config{
		Cluster: cluster, Process: 1, Dir: dir, Peers: map[process.ID]string{1: address}, Log: "fatal",
	}}
}

// backupOfShop returns the backup of a table[int], and the name of a cluster that continues it.
func backupOfShop(t *testing.T) (content []byte, name string) {
	t.Helper()
	listener, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	c := alone(t.TempDir(), "shop", listener.Addr().String())
	c.Node.Listener = listener
	r, err := machine.Open(c, table[int]{})
	require.NoError(t, err)
	defer r.Close()
	_, err = r.Do(t.Context(), []byte("key"))
	require.NoError(t, err)
	var file bytes.Buffer
	_, err = r.Backup(t.Context(), &file)
	require.NoError(t, err)
	summary, err := backup.VerifyImage(t.Context(), bytes.NewReader(file.Bytes()))
	require.NoError(t, err)
	return file.Bytes(), summary.Name(summary.Cluster)
}

func TestARefusalLeavesTheDirectoryUsable(t *testing.T) {
	whole, name := backupOfShop(t)
	dir, file := filepath.Join(t.TempDir(), "1"), filepath.Join(t.TempDir(), "backup")
	from := func(ctx context.Context, content []byte, cluster string, m machine.Machine) error {
		require.NoError(t, os.WriteFile(file, content, 0o600))
		return restore.From(ctx, file, alone(dir, cluster, "127.0.0.1:7001"), m)
	}
	for _, c := range []struct {
		content []byte
		cluster string
		machine machine.Machine
		want    string
	}{
		{whole, "shop", table[int]{}, "expected another name for the new cluster, such as " + name},
		{whole, "shop-restored-0123456789ab", table[int]{}, `set "cluster: ` + name},
		{whole, name, table[string]{}, "expected a backup of this program"},
		{whole, name, used{}, "the database of this process has a state"},
		{whole[:len(whole)-1], name, table[int]{}, "damaged"},
		{nil, name, table[int]{}, "damaged"},
	} {
		require.ErrorContains(t, from(t.Context(), c.content, c.cluster, c.machine), c.want)
		left, err := filepath.Glob(filepath.Join(dir, "*"))
		require.NoError(t, err)
		require.Empty(t, left, c.want)
	}
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, from(interrupted, whole, name, table[int]{}), context.Canceled)

	require.NoError(t, from(t.Context(), whole, name, table[int]{}))
	require.ErrorContains(t, from(t.Context(), whole, name, table[int]{}), "expected an empty directory")
}

func TestAnEmptyNameIsRefused(t *testing.T) {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	restore.Flag(flags, new(string))
	require.ErrorContains(t, flags.Parse([]string{"-restore", ""}), "expected a file")
}
