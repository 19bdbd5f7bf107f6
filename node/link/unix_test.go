package link_test

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
)

func TestUnixPath(t *testing.T) {
	for address, want := range map[string]string{
		"unix:/run/p1.sock": "/run/p1.sock", "unix:7101": "tcp", "a:7101": "tcp",
		"unix:p1.sock": "absolute", "unix:": "absolute", "unix:/" + strings.Repeat("a", 103): "at most 103",
	} {
		got, is, err := link.UnixPath(address)
		if err != nil {
			got = err.Error()
		} else if !is {
			got = "tcp"
		}
		require.Contains(t, got, want, address)
	}
}

func TestOnlyAnAbandonedSocketIsReplaced(t *testing.T) {
	path := filepath.Join(t.TempDir(), "s")
	first, err := net.ListenUnix("unix", &net.UnixAddr{Name: path})
	require.NoError(t, err)
	_, err = link.Sockets{}.Listen("unix:" + path)
	require.ErrorIs(t, err, syscall.EADDRINUSE)

	first.SetUnlinkOnClose(false) // As after kill -9.
	require.NoError(t, first.Close())
	second, err := link.Sockets{}.Listen("unix:" + path)
	require.NoError(t, err)
	require.NoError(t, second.Close())

	require.NoError(t, os.WriteFile(path, []byte("data"), 0o600))
	_, err = link.Sockets{}.Listen("unix:" + path)
	require.ErrorIs(t, err, syscall.EADDRINUSE)
	require.FileExists(t, path)
}
