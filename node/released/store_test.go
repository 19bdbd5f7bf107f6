package released_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/kv/host"
	"paxon/node/backup"
	"paxon/node/released"
	"paxon/process"
)

// patience is the time-out of commands. It is reached only if something is broken.
const patience = time.Minute

// serve starts a process of the store, and returns a client of it.
func serve(t *testing.T, config host.Config) *redistest.Client {
	t.Helper()
	config.Redis, config.Logger = "127.0.0.1:0", quiet()
	p, err := host.Open(config)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, p.Close()) })
	return redistest.Dial(t, p.Clients().String())
}

// founders starts p1 to p3 of a store.
func founders(t *testing.T, dir, engine string) (clients []*redistest.Client) {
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
func requireStrings(t *testing.T, dir string, clients ...*redistest.Client) {
	t.Helper()
	keys := lines(t, filepath.Join(dir, "keys"))
	require.Len(t, keys, 33)
	for _, c := range clients {
		for _, line := range keys {
			key, value, _ := strings.Cut(line, "=")
			found := c.Do("GET", key)
			require.NoError(t, found.Err(), key)
			require.Equal(t, value == "", found.Val() == nil, key)
			require.Equal(t, value, found.Text(), key)
		}
		require.Positive(t, c.Do("TTL", "session").Int())
	}
	for i, c := range clients {
		require.EqualValues(t, 31+i, c.Do("INCR", "count").Int())
		require.NoError(t, c.Do("SET", "gone", "back").Err())
	}
}

// requireCollections requires the hash and the sorted set that the script write has made.
func requireCollections(t *testing.T, c *redistest.Client, user map[string]string) {
	t.Helper()
	require.EqualValues(t, len(user), c.Do("HLEN", "user").Int())
	for field, value := range user {
		require.Equal(t, value, c.Do("HGET", "user", field).Val())
	}
	require.Equal(t, []any{"a", "1.5", "b", "2"}, c.Do("ZRANGE", "board", 0, -1, "WITHSCORES").Val())
}

// Every key that a released build has stored is there, and can be changed.
func TestStore(t *testing.T) {
	for name, engine := range map[string]string{
		"store": "", "registers2": "", "ordered2": "ordered", "registers3": "", "ordered3": "ordered",
		"journaled": "ordered", "ordered4": "ordered",
	} {
		t.Run(name, func(t *testing.T) {
			dir := released.Unpack(t, name)
			requireStrings(t, dir, founders(t, dir, engine)...)
		})
	}
}

// A restored store has its keys, and goes on counting versions from its floor.
func TestFloored(t *testing.T) {
	dir, all := released.Unpack(t, "floored"), peers(t)
	var clients []*redistest.Client
	for id := process.ID(1); id <= processes; id++ {
		clients = append(clients, serve(t, host.Config{
			Cluster: lines(t, filepath.Join(dir, "cluster"))[0], Process: id, Peers: all,
			Dir: filepath.Join(dir, id.String()), Engine: "ordered", CommandTimeout: patience,
		}))
	}
	requireStrings(t, dir, clients...)
	require.Equal(t, "yes", clients[0].Do("GET", "restored").Text())
	versioned, _ := clients[0].Do("PAXON.GET", "count").Val().([]any)
	require.Len(t, versioned, 2)
	require.Greater(t, versioned[0], int64(1e15))
}

// The same holds for each engine and each type of value, after edits, and for the backups.
func TestEngines(t *testing.T) {
	for _, engine := range []string{"registers", "ordered", "generalized"} {
		t.Run(engine, func(t *testing.T) {
			dir, user := released.Unpack(t, engine), map[string]string{"name": "Ada", "born": "1815"}
			restored := restore(t, filepath.Join(dir, "backup"))
			requireStrings(t, dir, restored)
			requireCollections(t, restored, user)

			var clients []*redistest.Client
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
	var clients []*redistest.Client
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
func restore(t *testing.T, path string) *redistest.Client {
	t.Helper()
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	summary, err := backup.Verify(t.Context(), bytes.NewReader(whole))
	require.NoError(t, err)
	config := host.Config{
		Cluster: summary.Name("released"), Process: 1, Dir: t.TempDir(), Redis: "127.0.0.1:0",
		Peers: map[process.ID]string{1: "127.0.0.1:0"}, CommandTimeout: patience, Logger: quiet(),
		Engine: host.DefaultEngine,
	}
	_, err = host.Restore(t.Context(), config, bytes.NewReader(whole))
	require.NoError(t, err)
	return serve(t, config)
}
