package node_test

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/link"
	"paxon/node/secure"
	"paxon/process"
)

// elsewhere is a listener on loopback that tells an address of another network.
type elsewhere struct{ net.Listener }

func (elsewhere) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 7101} }

func listenElsewhere(t *testing.T) net.Listener {
	t.Helper()
	l, err := link.TCP{}.Listen("127.0.0.1:0")
	require.NoError(t, err)
	return elsewhere{l}
}

type ownNetwork struct{ link.TCP }

func loneProcess(t *testing.T) node.Config {
	t.Helper()
	return node.Config{
		Cluster: "test", Process: 1, Dir: filepath.Join(t.TempDir(), "data"), Log: "error",
		Peers: map[process.ID]string{1: "127.0.0.1:0"},
	}
}

func TestOpenRefusesAPortThatIsOpenToOtherMachines(t *testing.T) {
	ask := func(context.Context, node.Applicant) (node.Ticket, error) {
		return node.Ticket{}, &node.ConfigError{Key: "a member was asked"}
	}
	for _, c := range []struct {
		key    string
		change func(*node.Config)
	}{
		{"tls", func(c *node.Config) { c.Listen = ":0" }},
		{"tls", func(c *node.Config) { c.Listen, c.Network = ":0", link.Sockets{} }},
		{"tls", func(c *node.Config) { c.Listen, c.TrustedNetwork = ":0", []string{node.TrustClients} }},
		{"tls", func(c *node.Config) { c.Listener = listenElsewhere(t) }},
		{"tls", func(c *node.Config) { c.Peers, c.JoinAs, c.Joining.Ask = nil, "192.0.2.1:7101", ask }},
		{"api", func(c *node.Config) { c.API = ":7201" }},
		{"api", func(c *node.Config) { c.API, c.TrustedNetwork = ":7201", []string{node.TrustLinks} }},
		{"api", func(c *node.Config) { c.API, c.APITLS = ":7201", secure.Files{Cert: "a", Key: "b"} }},
	} {
		config := loneProcess(t)
		c.change(&config)
		require.Error(t, config.CheckExposure())
		_, err := node.Open(config)
		var wrong *node.ConfigError
		require.ErrorAs(t, err, &wrong)
		require.Equal(t, c.key, wrong.Key)
		require.ErrorContains(t, err, "in trustedNetwork")
		require.NoDirExists(t, config.Dir)
	}
	c := loneProcess(t)
	_, err := node.OpenRegisters(node.RegistersConfig{
		Cluster: c.Cluster, Process: 1, Dir: c.Dir, Peers: c.Peers, Listen: ":0",
	})
	require.ErrorContains(t, err, "paxon secret FILE")
}

func TestOpenSparesAPortThatIsProtectedOrTrusted(t *testing.T) {
	secret, err := secure.NewSecret()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "cluster.pem")
	require.NoError(t, os.WriteFile(path, secret, 0o600))
	for _, change := range []func(*node.Config){
		func(c *node.Config) { c.Listener, c.TLS.Secret = listenElsewhere(t), path },
		func(c *node.Config) { c.Listener, c.TrustedNetwork = listenElsewhere(t), []string{node.TrustLinks} },
		func(c *node.Config) { c.Listener, c.Network = listenElsewhere(t), ownNetwork{} },
		func(c *node.Config) { c.API, c.APITokens = ":7201", []string{"token"} },
		func(c *node.Config) { c.API, c.TrustedNetwork = ":7201", []string{node.TrustClients} },
	} {
		config := loneProcess(t)
		change(&config)
		require.NoError(t, config.CheckExposure())
		n, err := node.Open(config)
		require.NoError(t, err)
		require.NoError(t, n.Close())
	}
}

func TestMistakesInTheKeysForPorts(t *testing.T) {
	secret := secure.Files{Secret: "s"}
	for says, change := range map[string]func(*node.Config){
		`trustedNetwork: "all"`:     func(c *node.Config) { c.TrustedNetwork = []string{"all"} },
		`apiHosts: "*.example.com"`: func(c *node.Config) { c.APIHosts = []string{"*.example.com"} },
		"tls: secret: one beside":   func(c *node.Config) { c.TLS = secure.Files{Secret: "s", CA: "ca"} },
		"apiTLS: secret: given":     func(c *node.Config) { c.APITLS = secret },
		"joining: tls: secret: given": func(c *node.Config) {
			c.Peers, c.JoinAs = nil, "127.0.0.1:1"
			c.Joining = node.Joining{Via: []string{"https://127.0.0.1:2"}, TLS: secret}
		},
		"one with a Byzantine variant": func(c *node.Config) {
			c.Variant, c.TLS = "byzantine", secret
			c.Peers = map[process.ID]string{1: "a:1", 2: "b:1", 3: "c:1", 4: "d:1"}
		},
	} {
		config := loneProcess(t)
		change(&config)
		require.ErrorContains(t, config.Check(), says)
	}
}
