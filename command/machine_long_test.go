//go:build long

package command

import (
	"io"
	"net"
	"net/http/httptest"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/process"
)

// stateless is a machine that ignores its commands.
type stateless struct{}

func (stateless) Apply(machine.Command) []byte     { return nil }
func (stateless) Snapshot() (machine.Image, error) { return machine.MapImage(map[string]int{}), nil }

func (stateless) Restore(r io.Reader) error { return machine.RestoreMap(map[string]int{}, r) }

func TestTheOperatorsCommandsReachAMachine(t *testing.T) {
	t.Parallel()
	links, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	r, err := machine.Open(machine.Config{Node: node.Config{
		Cluster: "mine", Process: 1, Dir: t.TempDir(), Log: "error", Listener: links, AutoInit: true,
		Peers: map[process.ID]string{1: links.Addr().String()},
	}}, stateless{})
	require.NoError(t, err)
	defer r.Close()
	require.NoError(t, r.CatchUp(t.Context()))
	require.NoError(t, r.Node().AwaitLeader(t.Context()))
	server := httptest.NewServer(api.NewReplica(r))
	defer server.Close()

	file := filepath.Join(t.TempDir(), "backup")
	for _, c := range []struct {
		args []string
		says string
	}{
		{[]string{"status", "--to", server.URL}, "Cluster mine"},
		{[]string{"members", "set", "--clients", "77", "--to", server.URL}, "clients 77"},
		{[]string{"backup", "--to", server.URL, file}, `of the state machine of the cluster "mine"`},
		{[]string{"backup", "--verify", file}, "mine-restored-"},
	} {
		result := paxon(t, "", c.args...)
		require.Zero(t, result.status, result.stderr)
		require.Contains(t, result.stdout, c.says)
	}
}
