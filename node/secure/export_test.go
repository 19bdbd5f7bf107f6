package secure

import (
	"crypto/tls"
	"crypto/x509"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/process"
)

// Unchecked is Network over TCP with a certificate that a process would not start with.
func Unchecked(t *testing.T, f Files, cluster string, self process.ID) link.Network {
	t.Helper()
	pair, err := tls.LoadX509KeyPair(f.Cert, f.Key)
	require.NoError(t, err)
	w, err := watchFiles(Files{CA: f.CA}, nil, func(c *credentials) error {
		c.own, c.chain = pair, []*x509.Certificate{pair.Leaf}
		return nil
	})
	return &network{link.TCP{}, cluster, self, func() (*watched[*credentials], error) { return w, err }}
}
