package backupcmd

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/node/storage"
	"paxon/process"
)

// stoppedStore returns the directory of a process of the engine ordered, with one key.
func stoppedStore(t *testing.T) string {
	t.Helper()
	config := host.Config{
		Cluster: "shop", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
		Redis: "127.0.0.1:0", Engine: host.OrderedEngine, Log: "error", CommandTimeout: time.Minute,
	}
	p, err := host.Open(config)
	require.NoError(t, err)
	defer func() { require.NoError(t, p.Close()) }()
	client := redis.NewClient(&redis.Options{Addr: p.Clients().String(), ReadTimeout: -1})
	require.NoError(t, client.Set(t.Context(), "colour", "green", 0).Err())
	require.NoError(t, client.Close())
	return config.Dir
}

func TestASurvivorOfOrderedShowsItsInstance(t *testing.T) {
	t.Parallel()
	var notes strings.Builder
	b := &Backup{Dir: stoppedStore(t)}
	require.NoError(t, b.Take(t.Context(), pipe, Streams{Out: io.Discard, Notes: &notes}))
	require.Regexp(t, "1 item, as of instance [1-9]", notes.String())
	require.NotContains(t, notes.String(), "warning")
}

func TestASurvivorWithACorruptLogNamesOtherSources(t *testing.T) {
	t.Parallel()
	b := &Backup{Dir: stoppedStore(t)}
	segments, err := filepath.Glob(filepath.Join(b.Dir, "log", "[0-9]*"))
	require.NoError(t, err)
	require.NotEmpty(t, segments)
	for _, segment := range segments {
		require.NoError(t, os.Truncate(segment, 0))
	}
	err = b.Take(t.Context(), pipe, Streams{Out: io.Discard, Notes: io.Discard})
	require.ErrorContains(t, err, "is corrupt")
	require.ErrorContains(t, err, "another survivor, or restore the last backup")
	require.NotRegexp(t, "restore the file|replace this process", err.Error())
}

func TestASurvivorWithSharedDisksWarns(t *testing.T) {
	for variant, advice := range map[string]string{
		"summer":                     "start this process",
		"spring+summer":              "start a majority",
		"summer, machine sessions=1": "start this process",
	} {
		require.Contains(t, sharedVotesWarning(storage.Identity{Variant: variant, Process: 1}), advice)
	}
}
