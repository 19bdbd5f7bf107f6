package released_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/node/backup"
	"paxon/node/released"
	"paxon/process"
)

// patience is the time-out of commands. It is reached only if something is broken.
const patience = time.Minute

// serve starts a process of the store, and returns a client of it.
func serve(t *testing.T, config host.Config) *redis.Client {
	t.Helper()
	config.Redis, config.Logger = "127.0.0.1:0", quiet()
	p, err := host.Open(config)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, p.Close()) })
	c := redis.NewClient(&redis.Options{
		Addr: p.Clients().String(), Protocol: 2, DisableIdentity: true, MaxRetries: -1, ReadTimeout: -1,
	})
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// founders starts p1 to p3 of a store.
func founders(t *testing.T, dir, engine string) (clients []*redis.Client) {
	t.Helper()
	all := peers(t)
	for id := process.ID(1); id <= processes; id++ {
		clients = append(clients, serve(t, host.Config{
			Cluster: "released", Process: id, Dir: filepath.Join(dir, id.String()), Peers: all,
			Engine: engine, CommandTimeout: patience,
		}))
	}
	return clients
}

// requireStrings requires that all processes have the keys of the file keys, and can change them.
func requireStrings(t *testing.T, dir string, clients ...*redis.Client) {
	t.Helper()
	keys := lines(t, filepath.Join(dir, "keys"))
	require.Len(t, keys, 33)
	for _, c := range clients {
		for _, line := range keys {
			key, value, _ := strings.Cut(line, "=")
			found, err := c.Get(t.Context(), key).Result()
			if value == "" {
				require.ErrorIs(t, err, redis.Nil, key)
				continue
			}
			require.NoError(t, err, key)
			require.Equal(t, value, found, key)
		}
		left, err := c.TTL(t.Context(), "session").Result()
		require.NoError(t, err)
		require.Positive(t, left)
	}
	for i, c := range clients {
		count, err := c.Incr(t.Context(), "count").Result()
		require.NoError(t, err)
		require.EqualValues(t, 31+i, count)
		require.NoError(t, c.Set(t.Context(), "gone", "back", 0).Err())
	}
}

// requireCollections requires the hash and the sorted set that the script write has made.
func requireCollections(t *testing.T, c *redis.Client, user map[string]string) {
	t.Helper()
	hash, err := c.HGetAll(t.Context(), "user").Result()
	require.NoError(t, err)
	require.Equal(t, user, hash)
	set, err := c.ZRangeWithScores(t.Context(), "board", 0, -1).Result()
	require.NoError(t, err)
	require.Equal(t, []redis.Z{{Score: 1.5, Member: "a"}, {Score: 2, Member: "b"}}, set)
}

// Every key that a released build has stored is there, and can be changed.
func TestStore(t *testing.T) {
	for name, engine := range map[string]string{
		"store": "", "registers2": "", "ordered2": "ordered", "registers3": "", "ordered3": "ordered",
	} {
		t.Run(name, func(t *testing.T) {
			dir := released.Unpack(t, name)
			requireStrings(t, dir, founders(t, dir, engine)...)
		})
	}
}

// The same holds for each engine and each type of value, after edits, and for the backups.
func TestEngines(t *testing.T) {
	for _, engine := range []string{"registers", "ordered", "generalized"} {
		t.Run(engine, func(t *testing.T) {
			dir, user := released.Unpack(t, engine), map[string]string{"name": "Ada", "born": "1815"}
			restored := restore(t, filepath.Join(dir, "backup"))
			requireStrings(t, dir, restored)
			requireCollections(t, restored, user)

			var clients []*redis.Client
			if engine == "generalized" {
				clients = founders(t, dir, engine)
			} else {
				all := peers(t)
				user["field"] = "mathematics"
				clients = append(clients, serve(t, host.Config{
					Cluster: "released", Process: 4, Dir: filepath.Join(dir, "p4"), Engine: engine,
					Join: true, Peers: map[process.ID]string{1: all[1], 4: all[2]}, CommandTimeout: patience,
				}))
			}
			requireStrings(t, dir, clients...)
			requireCollections(t, clients[0], user)
		})
	}
}

// A founder that has set Join serves clients only if it reads the record of its founding.
func TestFounded(t *testing.T) {
	dir := released.Unpack(t, "founded")
	all := peers(t)
	var clients []*redis.Client
	for id := process.ID(1); id <= processes; id++ {
		clients = append(clients, serve(t, host.Config{
			Cluster: "released", Process: id, Dir: filepath.Join(dir, id.String()), Peers: all,
			Join: true, CommandTimeout: patience,
		}))
	}
	requireStrings(t, dir, clients...)
}

// A directory that is bound to its founders refuses others, and serves with its own.
func TestBound(t *testing.T) {
	dir := released.Unpack(t, "bound")
	fewer := peers(t)
	delete(fewer, 3)
	_, err := host.Open(host.Config{
		Cluster: "released", Process: 1, Dir: filepath.Join(dir, "p1"), Peers: fewer,
		Redis: "127.0.0.1:0", Logger: quiet(),
	})
	require.ErrorContains(t, err, "belongs to the cluster of p1, p2, p3, not of p1, p2")
	requireStrings(t, dir, founders(t, dir, "registers")...)
}

// restore starts a store of one process on a backup.
func restore(t *testing.T, path string) *redis.Client {
	t.Helper()
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	summary, err := backup.Verify(t.Context(), bytes.NewReader(whole))
	require.NoError(t, err)
	config := host.Config{
		Cluster: summary.Name("released"), Process: 1, Dir: t.TempDir(), Redis: "127.0.0.1:0",
		Peers: map[process.ID]string{1: "127.0.0.1:0"}, CommandTimeout: patience, Logger: quiet(),
	}
	_, err = host.Restore(t.Context(), config, bytes.NewReader(whole))
	require.NoError(t, err)
	return serve(t, config)
}
