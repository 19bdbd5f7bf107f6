package redis

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

// Piped makes a server without a listener, for a test in a synctest bubble. It returns how to connect to it.
func Piped(t *testing.T, config Config) (dial func(network, address string) (net.Conn, error)) {
	t.Helper()
	s, err := newServer(config)
	require.NoError(t, err)
	t.Cleanup(func() {
		s.running.Wait()
		s.stop()
	})
	return func(string, string) (net.Conn, error) { return connect(t, s).Conn, nil }
}
