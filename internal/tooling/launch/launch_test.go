package launch

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/secure"
)

// written returns the file of a configuration, with DIR for its directory.
func written(t *testing.T, c Config) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, c.Write(dir))
	text, err := os.ReadFile(Path(dir, c.Process, ".yaml"))
	require.NoError(t, err)
	return strings.ReplaceAll(string(text), dir, "DIR")
}

func TestConfigOfASpare(t *testing.T) {
	require.Equal(t, `cluster: local
process: 10
variant: summer
dir: 'DIR/10'
api: h:80
disks:
  - 'it''s'
  - '#2'
memory: '~'
tls:
  cert: 'c'
  key: 'k'
  ca: 'a'
keys:
  private: 's'
  public: 'p'
addresses: {9: 'h:9', 11: 'h:11'}
peers:
  2: h:2
  10: h:10
join: true
`, written(t, Config{
		Cluster: "local", Process: 10, Variant: "summer", API: "h:80", Disks: []string{"it's", "#2"},
		Memory: "~", TLS: &secure.Files{Cert: "c", Key: "k", CA: "a"},
		Keys: &secure.KeyFiles{Private: "s", Public: "p"}, Join: true,
		Addresses: map[int]string{11: "h:11", 9: "h:9"}, Peers: map[int]string{10: "h:10", 2: "h:2"},
	}))
}

func TestConfigOfAStore(t *testing.T) {
	require.Equal(t, `cluster: kv
process: 1
dir: 'DIR/1'
redis: h:6379
fsync: false
peers:
  1: h:1
engine: ordered
requirepassFile: '$secret'
`, written(t, Config{
		Cluster: "kv", Process: 1, Redis: "h:6379", Fsync: new(false), Peers: map[int]string{1: "h:1"},
		Engine: "ordered", RequirepassFile: "$secret",
	}))
}

func TestAwait(t *testing.T) {
	asked := 0
	require.NoError(t, Await(t.Context(), nil, func(ctx context.Context) bool {
		_, bounded := ctx.Deadline()
		require.True(t, bounded)
		asked++
		return asked == 2
	}))
	require.Equal(t, 2, asked)

	never, ended := func(context.Context) bool { return false }, make(chan struct{})
	close(ended)
	require.ErrorIs(t, Await(t.Context(), ended, never), ErrEnded)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, Await(ctx, nil, never), context.Canceled)
}
