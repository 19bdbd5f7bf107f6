package host_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/node"
	"paxon/process"
)

func TestEachPortBeyondLoopbackNeedsACredentialOrTheWord(t *testing.T) {
	for key, expose := range map[string]func(*host.Config){
		"tls":     func(c *host.Config) { c.Listen = ":0" },
		"redis":   func(c *host.Config) { c.Redis = ":0" },
		"metrics": func(c *host.Config) { c.Metrics = ":0" },
	} {
		for _, engine := range []string{host.DefaultEngine, host.OrderedEngine} {
			c := host.Config{
				Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Engine: engine,
				Dir: filepath.Join(t.TempDir(), "d"), Redis: "127.0.0.1:0", Log: "error", AutoInit: true,
			}
			expose(&c)
			_, err := host.Open(c)
			var wrong *node.ConfigError
			require.ErrorAs(t, err, &wrong)
			require.Equal(t, key, wrong.Key)
			require.NoDirExists(t, c.Dir)

			protected := c
			protected.RequirePass = "password"
			require.Equal(t, key == "tls", protected.CheckExposure() != nil)

			c.TrustedNetwork = []string{node.TrustLinks, node.TrustClients}
			p, err := host.Open(c)
			require.NoError(t, err)
			require.NoError(t, p.Close())
		}
	}
}
