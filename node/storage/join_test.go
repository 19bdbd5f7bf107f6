package storage

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

func TestJoinHasFormat1(t *testing.T) {
	const fixture = `{
  "format": 1,
  "claim": "CLAIM",
  "cluster": "c",
  "process": 4,
  "variant": "paxos",
  "window": 16,
  "clientIdle": 1000,
  "clients": 5,
  "peers": {
    "1": "a:1"
  },
  "checksum": "9de10c33"
}
`
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, joinName), []byte(fixture), 0o600))
	stored := Join{
		Cluster: "c", Process: 4, Variant: "paxos", Window: 16, ClientIdle: 1000, Clients: 5,
		Peers: map[process.ID]string{1: "a:1"},
	}
	made, err := MakeJoin(dir, Options{}, func(claim string) (Join, error) {
		require.Equal(t, "CLAIM", claim)
		return stored, nil
	})
	require.NoError(t, err)
	written, err := os.ReadFile(filepath.Join(dir, joinName))
	require.NoError(t, err)
	require.Equal(t, fixture, string(written))

	s, err := Open(dir, Identity{Cluster: "c", Process: 4, Variant: "paxos"}, Options{Volatile: true})
	require.NoError(t, err)
	_, err = MakeJoin(dir, Options{}, nil)
	require.ErrorAs(t, err, new(*LockedError))
	read, err := ReadJoin(dir, Options{})
	require.NoError(t, err)
	require.Equal(t, made, read)
	require.NoError(t, s.Close())
}
