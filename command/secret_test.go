package command

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestASecretLetsTheLinksLeaveLoopback(t *testing.T) {
	dir := t.TempDir()
	path, secret := filepath.Join(dir, "node.yaml"), filepath.Join(dir, "cluster.pem")
	data := filepath.Join(dir, "data")
	text := "cluster: demo\nprocess: 1\npeers: {1: 192.0.2.1:7101}\napi: 127.0.0.1:0\ndir: " + data + "\n"
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	for _, command := range []string{"check", "node"} {
		r := paxon(t, "", command, "--config", path)
		require.Equal(t, 2, r.status)
		require.Contains(t, r.stderr, "paxon secret FILE")
		require.Contains(t, r.stderr, "links in trustedNetwork")
		require.NoDirExists(t, data)
	}

	require.Zero(t, paxon(t, "", "secret", secret).status)
	made, err := os.Stat(secret)
	require.NoError(t, err)
	require.EqualValues(t, 0o600, made.Mode().Perm())
	require.Equal(t, 2, paxon(t, "", "secret", secret).status)
	kept, err := os.Stat(secret)
	require.NoError(t, err)
	require.True(t, os.SameFile(made, kept))

	text += "tls: {secret: " + strconv.Quote(secret) + "}\n"
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	r := paxon(t, "", "check", "--config", path)
	require.Zero(t, r.status, r.stderr)
}
