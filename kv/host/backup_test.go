package host_test

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
	"paxon/process"
)

// founders returns the configurations of a new cluster.
func founders(t *testing.T, cluster, engine string, n int) (all []host.Config) {
	t.Helper()
	addresses, err := ports.Free(n)
	require.NoError(t, err)
	peers := map[process.ID]string{}
	for i, address := range addresses {
		peers[process.ID(i+1)] = address
		all = append(all, host.Config{
			Cluster: cluster, Process: process.ID(i + 1), Peers: peers, Engine: engine, Log: "error",
			Dir: filepath.Join(t.TempDir(), "d"), Redis: "127.0.0.1:0", CommandTimeout: time.Minute,
			Fsync: new(false), SplitCommands: engine != host.OrderedEngine, // So a large set is spread.
			AutoInit: true,
		})
	}
	return all
}

func serve(t *testing.T, c host.Config) (*host.Process, *redistest.Client) {
	t.Helper()
	p, err := host.Open(c)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, p.Close()) })
	return p, redistest.Dial(t, p.Clients().String())
}

// Enough keys for several pages, and enough members for a set that is spread over several items.
const plainKeys, largeSet = 600, 600

// fillStore sets values of all types, and returns the answer to PAXON.GET of one.
func fillStore(t *testing.T, c *redistest.Client) (versioned any) {
	t.Helper()
	var commands [][]any
	for i := range plainKeys {
		commands = append(commands, []any{"SET", fmt.Sprint("key", i), i})
	}
	for i := range largeSet {
		commands = append(commands, []any{"ZADD", "large", i, fmt.Sprintf("%030d", i)})
	}
	commands = append(commands, [][]any{
		{"SET", "key0", "again"},
		{"DEL", "key1"},
		{"SET", "session", "s", "EX", 3600},
		{"HSET", "hash", "a", "1", "b", "2"},
		{"ZADD", "small", 2, "b", 1, "a"},
	}...)
	require.NoError(t, c.Pipeline(commands...).Err())
	return c.Do("PAXON.GET", "key0").Val()
}

// restoreStore begins a cluster of two processes on a backup, and checks that it has what fillStore has set.
func restoreStore(t *testing.T, s backup.Summary, file []byte, engine string, versioned any) time.Duration {
	t.Helper()
	ctx := t.Context()
	var clients []*redistest.Client
	for _, config := range founders(t, s.Name("new"), engine, 2) {
		_, err := host.Open(config)
		require.ErrorContains(t, err, "is not restored")
		_, err = host.Restore(ctx, config, bytes.NewReader(file[:len(file)-1]))
		require.ErrorAs(t, err, new(*backup.InvalidError))
		require.NoDirExists(t, config.Dir)
		_, err = host.Restore(ctx, config, bytes.NewReader(file))
		require.NoError(t, err)
		_, client := serve(t, config)
		clients = append(clients, client)
	}
	c := clients[1]
	require.Len(t, c.Do("KEYS", "*").Val(), plainKeys-1+4)
	before := versioned.([]any)
	after := c.Do("PAXON.GET", "key0").Val().([]any)
	require.Greater(t, after[0], before[0])
	require.Equal(t, before[1], after[1])
	require.Equal(t, []any{"a", "1", "b", "2"}, c.Do("HGETALL", "hash").Val())
	require.Equal(t, []any{"a", "b"}, c.Do("ZRANGE", "small", 0, -1).Val())
	require.EqualValues(t, largeSet, c.Do("ZCARD", "large").Int())
	if engine == host.OrderedEngine {
		require.EqualValues(t, 1, c.Do("EXPIRE", "large", 3600).Int(), "the set is one item")
	}
	require.EqualValues(t, 8, clients[0].Do("INCR", "key7").Int())
	require.Equal(t, "8", c.Do("GET", "key7").Val())
	return lifetime(c, "session")
}

// lifetime returns what is left of a key's lifetime. It is not positive after an error.
func lifetime(c *redistest.Client, key string) time.Duration {
	return time.Duration(c.Do("PTTL", key).Int()) * time.Millisecond
}

// A restored store has its items in an image alone, and no history of them.
func TestSalvageReadsTheImageAndTheHistory(t *testing.T) {
	p, client := serve(t, founders(t, "old", host.OrderedEngine, 1)[0])
	require.NoError(t, client.Do("SET", "first", 1).Err())
	var file bytes.Buffer
	s, err := p.Backup(t.Context(), &file)
	require.NoError(t, err)
	config := founders(t, s.Name("new"), host.OrderedEngine, 1)[0]
	_, err = host.Restore(t.Context(), config, &file)
	require.NoError(t, err)
	p, client = serve(t, config)
	require.NoError(t, client.Do("SET", "second", 2).Err())
	require.NoError(t, p.Close())

	survivor, err := node.OpenSurvivor(config.Dir, storage.Options{})
	require.NoError(t, err)
	s, err = host.Salvage(t.Context(), survivor, &file)
	require.NoError(t, err)
	require.NoError(t, survivor.Close())
	require.EqualValues(t, 2, s.Entries)
}

func TestOneTransferOfABackupAtATime(t *testing.T) {
	_, client := serve(t, founders(t, "old", host.DefaultEngine, 1)[0])
	require.NoError(t, client.Do("SET", "large", strings.Repeat("v", 3<<20)).Err())
	ask := func(args ...any) ([]string, error) {
		return client.Do(append([]any{"PAXON.BACKUP"}, args...)...).Texts()
	}
	first, err := ask("BEGIN")
	require.NoError(t, err)
	_, err = ask("BEGIN")
	require.ErrorContains(t, err, "sending another backup")
	_, err = ask("END", first[0])
	require.NoError(t, err)
	second, err := ask("BEGIN")
	require.NoError(t, err)
	_, err = ask("NEXT", first[0])
	require.ErrorContains(t, err, "given up")
	_, err = ask("NEXT")
	require.ErrorContains(t, err, "expected BEGIN")

	var file bytes.Buffer
	for part := []string{"more", ""}; part[0] == "more"; {
		file.WriteString(part[1])
		part, err = ask("NEXT", second[0])
		require.NoError(t, err)
	}
	s, err := backup.Verify(t.Context(), &file)
	require.NoError(t, err)
	require.EqualValues(t, 1, s.Entries)
}

func TestARestoreWarnsOfASpreadSetWithoutSplitCommands(t *testing.T) {
	p, client := serve(t, founders(t, "old", host.DefaultEngine, 1)[0])
	warnings := func(engine string, split bool) []*logrus.Entry {
		var file bytes.Buffer
		s, err := p.Backup(t.Context(), &file)
		require.NoError(t, err)
		config := founders(t, s.Name("new"), engine, 1)[0]
		log, hook := logtest.NewNullLogger()
		config.SplitCommands, config.Logger = split, log
		_, err = host.Restore(t.Context(), config, &file)
		require.NoError(t, err)
		return hook.AllEntries()
	}
	require.NoError(t, client.Do("ZADD", "small", 1, "a").Err())
	require.Empty(t, warnings(host.DefaultEngine, false))
	for i := range 3 {
		require.NoError(t, client.Do("ZADD", "large", i, fmt.Sprintf("%010000d", i)).Err())
	}
	require.Empty(t, warnings(host.DefaultEngine, true))
	require.Empty(t, warnings(host.OrderedEngine, false))
	for _, engine := range []string{host.DefaultEngine, "generalized"} {
		got := warnings(engine, false)
		require.Len(t, got, 1)
		require.Equal(t, "large", got[0].Data["key"])
		require.Contains(t, got[0].Message, "splitCommands: true")
	}
}
