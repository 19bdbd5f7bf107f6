package released_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/node"
	"paxon/node/released"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

const (
	processes = 3
	// restoredName is the name of the cluster in the archive restored. Its file cluster has it too.
	restoredName = "released-restored-936932223029"
	// twiceName is that of the archive twice.
	twiceName = "released-restored-6e5c2070fd9a"
)

// message is a line of the file messages.
type message struct {
	Instance, Offset uint64
	Payload          []byte
}

func peers(t *testing.T) map[process.ID]string {
	t.Helper()
	addresses, err := ports.Free(processes)
	require.NoError(t, err)
	all := map[process.ID]string{}
	for i, a := range addresses {
		all[process.ID(i+1)] = a
	}
	return all
}

func quiet() logrus.FieldLogger {
	l := logrus.New()
	l.SetOutput(io.Discard)
	return l
}

// lines reads a text file.
func lines(t *testing.T, path string) []string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// small returns the limits of "paxon node --small-limits", with which checkpoints are taken all the time.
func small() *seasons.Options {
	o := seasons.DefaultOptions()
	o.Limits.Batch, o.Limits.Update = 512, 4<<10
	o.Limits.CheckpointBytes, o.Limits.CheckpointBatches = 16<<10, 16
	o.Limits.ClientIdle, o.Limits.Clients = 3*o.Limits.Ahead, 12
	return &o
}

// messages reads the file messages of a directory.
func messages(t *testing.T, dir string) (all []message) {
	t.Helper()
	for _, line := range lines(t, filepath.Join(dir, "messages")) {
		var m message
		require.NoError(t, json.Unmarshal([]byte(line), &m))
		all = append(all, m)
	}
	return all
}

func disks(dir string) []string {
	return []string{filepath.Join(dir, "a"), filepath.Join(dir, "b"), filepath.Join(dir, "c")}
}

// open starts some of three founders. The directory of each is in dir: a prefix, and its number.
func open(t *testing.T, config node.Config, dir, prefix string, ids ...process.ID) (nodes []*node.Node) {
	t.Helper()
	config.Peers, config.Logger = peers(t), quiet()
	for _, id := range ids {
		config.Process, config.Dir = id, filepath.Join(dir, fmt.Sprintf("%s%d", prefix, id))
		n, err := node.Open(config)
		require.NoError(t, err)
		t.Cleanup(func() { _ = n.Close() })
		nodes = append(nodes, n)
	}
	return nodes
}

// Every message that a released build has delivered is there, at its position, and more follow.
func TestBroadcast(t *testing.T) {
	for name, written := range map[string]struct {
		messages int
		config   node.Config
	}{
		"broadcast":  {800, node.Config{Variant: "fall+spring", Options: small()}},
		"broadcast2": {800, node.Config{Variant: "fall+spring", Options: small()}},
		"broadcast3": {800, node.Config{Variant: "fall+spring", Options: small()}},
		"rows":       {800, node.Config{Variant: "fall+spring", Options: small()}},
		"shared":     {80, node.Config{Variant: "summer"}},
		"amended":    {11, node.Config{}},
		"restored":   {80, node.Config{Cluster: restoredName}},
		"twice":      {120, node.Config{Cluster: twiceName}},
	} {
		t.Run(name, func(t *testing.T) {
			config := written.config
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			dir := released.Unpack(t, name)
			config.Cluster = cmp.Or(config.Cluster, "released")
			if config.Variant == "summer" {
				config.Disks = disks(dir)
			}
			nodes, expected := open(t, config, dir, "p", 1, 2, 3), messages(t, dir)
			require.Len(t, expected, written.messages)
			for i, n := range nodes {
				payload := fmt.Appendf(nil, "new at %d", i+1)
				at, err := n.Broadcast(ctx, payload)
				require.NoError(t, err)
				expected = append(expected, message{uint64(at.Instance), uint64(at.Offset), payload})
			}
			for _, n := range nodes {
				requireDelivers(ctx, t, n, expected)
				require.NoError(t, n.Close())
			}
		})
	}
}

// requireDelivers requires that a process delivers exactly these messages.
func requireDelivers(ctx context.Context, t *testing.T, n *node.Node, expected []message) {
	t.Helper()
	var found []message
	for d, err := range n.Deliveries(ctx, tob.Position{}) {
		require.NoError(t, err)
		found = append(found, message{uint64(d.Position.Instance), uint64(d.Position.Offset), d.Payload})
		if len(found) == len(expected) {
			break
		}
	}
	require.Equal(t, expected, found)
}

// The backup of a released build has the first messages of the cluster that was restored from it.
func TestBackup(t *testing.T) {
	for archive, name := range map[string]string{"restored": restoredName, "twice": twiceName} {
		dir := released.Unpack(t, archive)
		file, err := os.ReadFile(filepath.Join(dir, "backup"))
		require.NoError(t, err)
		config := node.Config{
			Cluster: name, Process: 1, Dir: t.TempDir(), Logger: quiet(),
			Peers: map[process.ID]string{1: "127.0.0.1:0"},
		}
		_, err = node.Restore(t.Context(), config, bytes.NewReader(file))
		require.NoError(t, err)
		n, err := node.Open(config)
		require.NoError(t, err)
		all := messages(t, dir)
		requireDelivers(t.Context(), t, n, all[:len(all)-40])
		require.NoError(t, n.Close())
	}
}

// Shared disks of format 2 have the last message, and their cluster goes on behind it.
func TestFenced(t *testing.T) {
	dir := released.Unpack(t, "fenced")
	require.Contains(t, lines(t, filepath.Join(dir, "a", "disk.json"))[0], `"format":2`)
	config := node.Config{Cluster: "released", Variant: "summer", Options: small(), Disks: disks(dir)}
	var last tob.Position
	_, err := fmt.Sscanf(lines(t, filepath.Join(dir, "last"))[0], "%d/%d", &last.Instance, &last.Offset)
	require.NoError(t, err)
	for _, n := range open(t, config, dir, "p", 1, 2) {
		at, err := n.Broadcast(t.Context(), []byte("more"))
		require.NoError(t, err)
		require.Greater(t, at.Instance, last.Instance)
		delivered, err := n.Cursor(last).Next()
		require.NoError(t, err)
		require.Equal(t, "last", string(delivered[0].Payload))
	}
}
