package nodecmd

import (
	"io"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/storage"
	"paxon/process"
)

// startMachine starts and stops a replica with the configuration in a text.
func startMachine(t *testing.T, text string) (variant string) {
	t.Helper()
	_, err := check(t, Check{KeysOnly: true}, text)
	require.NoError(t, err)
	c, err := node.ReadConfig("1.yaml")
	require.NoError(t, err)
	c.Listener, err = net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	r, err := machine.Open(machine.Config{Node: c, Sessions: 7}, stateless{})
	require.NoError(t, err)
	require.NoError(t, r.Close())
	return r.Node().Config().Variant
}

const soleFounder = "cluster: c\nprocess: 1\ndir: d\npeers: {1: 127.0.0.1:7101}\n" +
	"api: 127.0.0.1:2\nlog: error\nautoInit: true\n"

func TestCheckAcceptsTheDirectoryOfAStateMachine(t *testing.T) {
	t.Chdir(t.TempDir())
	startMachine(t, soleFounder)
	_, err := check(t, Check{}, soleFounder)
	require.NoError(t, err)

	for says, text := range map[string]string{
		`not to variant "paxos"`: soleFounder + "variant: paxos",
		`not to variant "fall"`:  soleFounder + "variant: fall",
		"not of p1, p2":          strings.Replace(soleFounder, "}", ", 2: 127.0.0.1:7102}", 1),
		`not to cluster "other"`: strings.Replace(soleFounder, "cluster: c", "cluster: other", 1),
	} {
		_, err := check(t, Check{}, text)
		require.ErrorContains(t, err, says)
	}
}

func TestCheckAcceptsAStateMachineThatHasJoinedByARequest(t *testing.T) {
	t.Chdir(t.TempDir())
	variant := startMachine(t, soleFounder)
	member := silentAddress(t)
	limits := node.Config{}.EffectiveOptions().Limits
	_, err := storage.MakeJoin("new", storage.Options{}, func(claim string) (storage.Join, error) {
		return storage.Join{
			Claim: claim, Cluster: "c", Process: 2, Variant: variant,
			Window: limits.Window, ClientIdle: limits.ClientIdle, Clients: limits.Clients,
			Peers: map[process.ID]string{1: member},
		}, nil
	})
	require.NoError(t, err)
	const own = "dir: new\njoinAs: 127.0.0.1:7102\napi: 127.0.0.1:2\nlog: error\n"
	startMachine(t, own+"cluster: c\nprocess: 2\npeers: {1: "+member+"}") // A first start would ask again.
	newcomer := own + "joining: {via: ['http://" + member + "']}\n"
	startMachine(t, newcomer)

	_, err = check(t, Check{}, newcomer)
	require.NoError(t, err)
	_, err = check(t, Check{}, newcomer+"variant: paxos")
	require.ErrorContains(t, err, `not to variant "paxos"`)
}

// silentAddress returns an address that belongs to the test, and never answers.
func silentAddress(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, listener.Close()) })
	return listener.Addr().String()
}

// stateless is a machine without a state.
type stateless struct{}

func (stateless) Apply(machine.Command) []byte { return nil }
func (stateless) Restore(io.Reader) error      { return nil }

func (stateless) Snapshot() (machine.Snapshot, error) {
	return func(io.Writer) error { return nil }, nil
}
