package trio

import (
	"bytes"
	"errors"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/cmd/paxon/cluster"
	"paxon/examples/internal/trio/operator"
	"paxon/node"
)

// Restored takes a backup of a cluster, and kills its processes. It starts a new cluster on that backup.
func Restored(t *testing.T, old [3]*Process) [3]*Process {
	t.Helper()
	file, name := operator.Backup(t, old[1].Config.API)
	for _, p := range old {
		p.Kill()
	}
	all := Configure(t)
	for _, p := range all {
		require.ErrorContains(t, p.restore(file), name, "the refusal of the old name tells the new one")
		p.rename(name)
		require.NoError(t, p.restore(file))
		p.Start()
	}
	return all
}

// rename changes the name of the cluster in the configuration.
func (p *Process) rename(name string) {
	p.t.Helper()
	text, err := os.ReadFile(p.File)
	require.NoError(p.t, err)
	text = bytes.Replace(text, []byte("cluster: "+p.Config.Cluster), []byte("cluster: "+name), 1)
	require.NoError(p.t, os.WriteFile(p.File, text, 0o644))
	p.Config, err = node.ReadConfig(p.File)
	require.NoError(p.t, err)
}

// restore runs the program with -restore until it ends.
func (p *Process) restore(file string) error {
	p.t.Helper()
	executable, err := os.Executable()
	require.NoError(p.t, err)
	child, err := cluster.Spawn([]string{executable, "-restore", file, p.File}, p.File+".log")
	require.NoError(p.t, err)
	return Wait(p.t, child)
}

// Wait waits for a program that ends by itself. The error of a failure has the program's last words.
func Wait(t *testing.T, child *cluster.Child) error {
	t.Helper()
	defer child.Kill()
	select {
	case <-child.Done():
	case <-time.After(time.Minute):
		require.FailNow(t, "the program does not end")
	}
	if errors.Is(child.Err(), cluster.ErrExited) {
		return nil
	}
	return child.Err()
}
