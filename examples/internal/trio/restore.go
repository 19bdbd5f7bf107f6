package trio

import (
	"bytes"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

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
		p.rename(name)
		operator.Restore(t, file, name, p.Config.Dir)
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
