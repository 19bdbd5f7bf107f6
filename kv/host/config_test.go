package host_test

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/node"
	"paxon/process"
)

func write(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "kv.yaml")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

const three = "cluster: shop\nprocess: 1\ndir: ./data/1\nredis: 127.0.0.1:6379\n" +
	"peers: {1: a:1, 2: b:1, 3: c:1}\n"

func TestReadConfig(t *testing.T) {
	c, err := host.ReadConfig(write(t, "\ufeff"+three+
		"listen: 0.0.0.0:7101\nfsync: no\nprepare: 2\naccept: [[2, 1], [1, 3], [2, 3]]\nlog: warn\n"))
	require.NoError(t, err)
	require.Equal(t, host.Config{
		Cluster: "shop", Process: 1, Dir: "./data/1", Redis: "127.0.0.1:6379", Listen: "0.0.0.0:7101",
		Peers: map[process.ID]string{1: "a:1", 2: "b:1", 3: "c:1"}, Fsync: new(false), Log: "warn",
		Prepare: host.Quorums{Least: 2}, Accept: host.Quorums{Sets: [][]process.ID{{1, 2}, {1, 3}, {2, 3}}},
	}, c)
}

func TestMistakesInAConfig(t *testing.T) {
	for text, says := range map[string]string{
		"cluster: shop":                   "kv.yaml: redis: missing: expected host:port",
		three + "prepare: 0":              `:6: prepare: "0": expected a number of processes, 1 or more`,
		three + "accept: [1, 2]":          `kv.yaml:6: accept: "[1, 2]": expected a number of processes`,
		three + "prepare: 1":              "quorums",
		three + "api: 127.0.0.1:80":       ":6: api: an unknown key: expected one of cluster, process",
		three + "metrics: a:1":            "kv.yaml:6: metrics: a:1: expected an address of its own",
		three + "metrics: 9100":           `kv.yaml:6: metrics: "9100": expected host:port`,
		three + "redisTLS: {ca: a}":       "kv.yaml:6: redisTLS: cert: missing",
		three + "limits: {window: 4}":     "kv.yaml:6: limits: the engine registers: expected no limits",
		three + "timeouts: {suspect: 1s}": "kv.yaml:6: timeouts: suspect: 1s: expected none",
		three + "redisConnections: -1":    "kv.yaml:6: redisConnections: -1: expected more than 0",
		three + splitOrdered:              "kv.yaml:6: splitCommands: true with the engine ordered",
		three + "listen: a":               `kv.yaml:6: listen: "a": expected host:port`,
	} {
		_, err := host.ReadConfig(write(t, text))
		var wrong *node.ConfigError
		require.ErrorAs(t, err, &wrong)
		require.ErrorContains(t, err, says)
	}
}

const splitOrdered = "splitCommands: true\nengine: ordered"

func TestExplainedConfigsAreReadTheSame(t *testing.T) {
	explain := func(text string) string {
		loaded, err := node.Load[host.Config](node.Source{File: write(t, text)}, "a kv.yaml")
		require.NoError(t, err)
		return loaded.Explain()
	}
	text := explain(three + "accept: [[1, 2], [1, 3], [2, 3]]\n")
	require.Equal(t, `cluster: shop
process: 1
peers:
  1: a:1
  2: b:1
  3: c:1
listen: a:1  # default
join: false  # default
autoInit: false  # default
dir: ./data/1
redis: 127.0.0.1:6379
redisConnections: 10000  # default
engine: registers  # default
splitCommands: false  # default
prepare: 2  # default
accept: [[1, 2], [1, 3], [2, 3]]
fsync: true  # default
log: info  # default
logFormat: text  # default
preset: lan  # default
timeouts:
  retransmit: 200ms  # default
  retransmitMax: 2s  # default
  ack: 50ms  # default
commandTimeout: 2s  # default
`, text)
	require.Contains(t, explain(text), "prepare: 2\n")
}

// TestListen shows that a process can listen on this machine while the others dial an address elsewhere.
func TestListen(t *testing.T) {
	log := logrus.New()
	log.SetOutput(io.Discard)
	p, err := host.Open(host.Config{
		Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "192.0.2.1:7101"}, Listen: "127.0.0.1:0",
		Dir: filepath.Join(t.TempDir(), "d"), Redis: "127.0.0.1:0", Logger: log, Engine: host.DefaultEngine,
	})
	require.NoError(t, err)
	require.NoError(t, p.Close())
}

func TestCheckDirectoryKnowsTheEngine(t *testing.T) {
	engines := []string{host.DefaultEngine, host.OrderedEngine, "generalized", "generalized=unique"}
	for _, wrote := range engines {
		c := host.Config{
			Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Engine: wrote,
			Dir: filepath.Join(t.TempDir(), "d"), Redis: "127.0.0.1:0", Log: "error",
		}
		require.NoError(t, c.CheckDirectory())
		p, err := host.Open(c)
		require.NoError(t, err)
		for _, c.Engine = range engines {
			err := c.CheckDirectory()
			require.Equal(t, c.Engine == wrote, err == nil, "%s after %s: %v", c.Engine, wrote, err)
		}
		require.NoError(t, p.Close())
	}
}

func TestOnlyANewFounderMustNameItsEngine(t *testing.T) {
	c := host.Config{
		Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"},
		Dir: filepath.Join(t.TempDir(), "d"), Redis: "127.0.0.1:0", Log: "error", AutoInit: true,
	}
	const advice = "expected ordered for an application that was written for Redis, because"
	require.NoError(t, c.Check(), "the keys alone do not show that the directory is new")
	require.ErrorContains(t, c.CheckDirectory(), advice)
	_, err := host.Open(c)
	require.ErrorContains(t, err, advice)
	require.NoDirExists(t, c.Dir)

	newcomer := c
	newcomer.Join, newcomer.Peers = true, map[process.ID]string{1: "127.0.0.1:1", 2: "127.0.0.1:2"}
	require.NoError(t, newcomer.CheckDirectory())

	named := c
	named.Engine = host.DefaultEngine
	p, err := host.Open(named)
	require.NoError(t, err)
	var file bytes.Buffer
	summary, err := p.Backup(t.Context(), &file)
	require.NoError(t, err)
	require.NoError(t, p.Close())

	p, err = host.Open(c)
	require.NoError(t, err, "a used directory needs no engine")
	require.NoError(t, p.Close())

	c.Cluster, c.Dir = summary.Name(c.Cluster), t.TempDir()
	_, err = host.Restore(t.Context(), c, &file)
	require.ErrorContains(t, err, `engine: missing, for a backup of the engine "registers": `+advice)
}
