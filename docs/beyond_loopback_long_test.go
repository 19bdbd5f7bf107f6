//go:build long

package docs

import (
	"context"
	"net"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/secure"
	"paxon/process"
)

// exposed is a port on loopback that tells a process that it listens on all interfaces.
type exposed struct{ net.Listener }

func (e exposed) Addr() net.Addr {
	return &net.TCPAddr{IP: net.IPv4zero, Port: int(netip.MustParseAddrPort(e.dialled()).Port())}
}

func (e exposed) dialled() string { return e.Listener.Addr().String() }

func listenExposed(t *testing.T) exposed {
	t.Helper()
	port, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = port.Close() })
	return exposed{port}
}

// openExposed opens a replica of the ported store, after it has seen the same one refused without a secret.
func openExposed(t *testing.T, c node.Config, port exposed) *machine.Replica[store] {
	t.Helper()
	bare := c
	bare.Dir, bare.TLS, bare.Listener = t.TempDir(), secure.Files{}, listenExposed(t)
	_, err := open(bare)
	require.ErrorContains(t, err, "no credential")

	c.Listener = port
	r, err := open(c)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, r.Close()) })
	return r
}

// Three founders have the configuration of from-raft.md, and a fourth process that of members.md.
func TestTheConfigurationsInGoRunBeyondLoopback(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	secret, err := secure.NewSecret()
	require.NoError(t, err)
	secretFile := filepath.Join(t.TempDir(), "cluster.pem")
	require.NoError(t, os.WriteFile(secretFile, secret, 0o600))

	listeners, peers := map[process.ID]exposed{}, map[process.ID]string{}
	for _, id := range []process.ID{1, 2, 3} {
		listeners[id] = listenExposed(t)
		peers[id] = listeners[id].dialled()
	}
	var founder *machine.Replica[store]
	for id, port := range listeners {
		c, err := configure(t.TempDir(), id.String(), peers[id], secretFile)
		require.NoError(t, err)
		c.Process, c.Peers, c.APITokens = id, peers, []string{"token"}
		founder = openExposed(t, c, port)
		require.True(t, founder.Node().AwaitsInit())
	}
	require.NoError(t, founder.Node().Init())
	_, err = founder.Do(ctx, []byte("owner=ann"))
	require.NoError(t, err)

	member := httptest.NewServer(api.NewReplica(founder))
	defer member.Close()
	port := listenExposed(t)
	c := newcomer(t.TempDir(), "d", port.dialled(), member.URL, "token", secretFile)
	joined := openExposed(t, c, port)
	require.NoError(t, joined.Node().AwaitMembers(ctx, func(all []node.Member) bool {
		waits := func(m node.Member) bool { return m.Role != node.RoleMember }
		return len(all) == 4 && !slices.ContainsFunc(all, waits)
	}))
	owner, err := get(ctx, joined, "owner")
	require.NoError(t, err)
	require.Equal(t, "ann", owner)
}
