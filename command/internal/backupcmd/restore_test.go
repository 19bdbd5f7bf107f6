package backupcmd

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
)

// stateOfShop returns the backup of a state machine, and the name of the cluster that continues it.
func stateOfShop(t *testing.T, next register.Instance) (content []byte, name string) {
	t.Helper()
	var file bytes.Buffer
	head := state.Head{}.Founding(next, 0)
	_, err := image.Write(&file, "shop", next, head.Encode(), machine.MapImage(map[string]int{"a": 1}))
	require.NoError(t, err)
	s, err := backup.VerifyImage(t.Context(), bytes.NewReader(file.Bytes()))
	require.NoError(t, err)
	return file.Bytes(), s.Name("shop")
}

func TestAStateMachineIsRestoredWithoutItsConfiguration(t *testing.T) {
	today, name := stateOfShop(t, 20)
	yesterday, older := stateOfShop(t, 10)
	store, _ := piped(t, &Backup{Dir: stoppedStore(t, host.OrderedEngine)})
	dir := filepath.Join(t.TempDir(), "data")
	var out strings.Builder
	restore := func(cluster string, content []byte) error {
		streams := Streams{In: bytes.NewReader(content), Out: &out, Notes: io.Discard}
		return Restore{Dir: dir, Cluster: cluster}.Run(t.Context(), pipe, streams)
	}
	for _, c := range []struct {
		cluster, want string
		content       []byte
	}{
		{"shop", name, today},
		{name, older, yesterday},
		{name, "damaged", today[:len(today)-1]},
		{name, "more bytes follow", slices.Concat(today, today)},
		{name, "expected --config", store},
	} {
		require.ErrorContains(t, restore(c.cluster, c.content), c.want)
		require.NoDirExists(t, dir, c.want)
	}
	require.NoError(t, restore(name, today))
	require.Contains(t, out.String(), "the program of the state machine")
	require.ErrorContains(t, restore(name, today), dir)
	require.NoError(t, checkUnstarted(t.Context(), dir, &out))
	require.Contains(t, out.String(), "its snapshot is whole")
}

func TestTheRestoreOfAStateMachineNamesTheLinesToChange(t *testing.T) {
	content, name := stateOfShop(t, 20)
	config := filepath.Join(t.TempDir(), "node.yaml")
	keys := "cluster: shop\nprocess: 4\npeers: {1: 127.0.0.1:7101}\njoinAs: 127.0.0.1:7104\ndir: "
	require.NoError(t, os.WriteFile(config, []byte(keys+t.TempDir()), 0o600))

	streams := Streams{In: bytes.NewReader(content), Notes: io.Discard}
	err := Restore{From: node.Source{File: config}}.Run(t.Context(), pipe, streams)

	require.ErrorContains(t, err, config+":1: cluster: change to "+name)
	require.ErrorContains(t, err, config+":4: joinAs: remove")
}
