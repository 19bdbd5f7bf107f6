package command_test

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/node"
	"paxon/process"
)

// engine is a value of host.Config.Engine.
type engine string

const generalized engine = "generalized"

// store is a cluster of an engine, on sockets and files. It has two founders, so each quorum has p1.
type store struct {
	t            *testing.T
	engine       engine
	configs      []host.Config // By number − 1, as the next two.
	processes    []*host.Process
	clients      []*redistest.Client
	acknowledged map[string]string
}

func (e engine) start(t *testing.T) cluster {
	t.Helper()
	return e.found(t, "old", map[string]string{}, func(founder) string {
		return filepath.Join(t.TempDir(), "data")
	})
}

// found starts the founders, each on the directory that prepare returns.
func (e engine) found(
	t *testing.T, name string, owed map[string]string, prepare func(founder) string,
) *store {
	t.Helper()
	s := &store{t: t, engine: e, acknowledged: maps.Clone(owed)}
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	peers := map[process.ID]string{1: addresses[0], 2: addresses[1]}
	for _, id := range []process.ID{1, 2} {
		dir := prepare(founder{name, id, peers})
		s.add(host.Config{Cluster: name, Process: id, Peers: peers, Dir: dir, AutoInit: true})
	}
	return s
}

func (s *store) add(c host.Config) {
	c.Engine, c.Redis, c.Log = string(s.engine), "127.0.0.1:0", "fatal"
	c.Metrics, c.CommandTimeout, c.Fsync = "127.0.0.1:0", patience, new(false)
	p, client := s.open(c)
	s.configs = append(s.configs, c)
	s.processes = append(s.processes, p)
	s.clients = append(s.clients, client)
}

func (s *store) open(c host.Config) (*host.Process, *redistest.Client) {
	p, err := host.Open(c)
	require.NoError(s.t, err)
	s.t.Cleanup(func() { require.NoError(s.t, p.Close()) })
	return p, redistest.Dial(s.t, p.Clients().String())
}

// write sets new keys, changes an old one, and deletes another.
func (s *store) write(c *redistest.Client) {
	prefix := fmt.Sprint("key", len(s.acknowledged), "-")
	for i := range 10 {
		key := fmt.Sprint(prefix, i)
		require.NoError(s.t, c.Do("SET", key, "value of "+key).Err())
		s.acknowledged[key] = "value of " + key
	}
	require.NoError(s.t, c.Do("SET", "changed", prefix).Err())
	s.acknowledged["changed"] = prefix
	require.NoError(s.t, c.Do("DEL", prefix+"0").Err())
	delete(s.acknowledged, prefix+"0")
}

func (s *store) fill() {
	s.write(s.clients[0])
	if s.engine == host.OrderedEngine {
		// A store truncates only after 64 MiB. A restore leaves this engine in the same condition, with a
		// snapshot and without the history before it.
		file := filepath.Join(s.t.TempDir(), "backup")
		require.NoError(s.t, fetch(s.t, file, false, s.url()))
		*s = *s.continued(file)
	}
	s.write(s.clients[0])
	if s.engine == generalized { // It acknowledges a change before the delivery, for which a backup waits.
		_, err := s.processes[0].Backup(s.t.Context(), io.Discard)
		require.NoError(s.t, err)
	}
}

func (s *store) url() string { return fmt.Sprint("redis://", s.processes[0].Clients()) }

func (s *store) loseMajority() { require.NoError(s.t, s.processes[1].Close()) }

func (s *store) stop() string {
	require.NoError(s.t, s.processes[0].Close())
	return s.configs[0].Dir
}

// crash is stop, because package host takes no file system that can crash.
func (s *store) crash() string { return s.stop() }

func (s *store) restart() { s.processes[0], s.clients[0] = s.open(s.configs[0]) }

func (s *store) salvage(survivor *node.Survivor, f *os.File) error {
	_, err := host.Salvage(s.t.Context(), survivor, f)
	return err
}

// bareHistory asks the only HTTP server of a store, which is that of its metrics.
func (s *store) bareHistory(file string) error {
	return fetch(s.t, file, false, fmt.Sprint("http://", s.processes[0].Metrics()))
}

func (s *store) restore(file string) cluster { return s.continued(file) }

func (s *store) continued(file string) *store {
	for _, p := range s.processes {
		require.NoError(s.t, p.Close())
	}
	return s.engine.found(s.t, restoredName(s.t, file), s.acknowledged, func(f founder) string {
		return f.restore(s.t, file, "PAXON_REDIS=127.0.0.1:0", "PAXON_ENGINE="+string(s.engine))
	})
}

func (s *store) join() {
	if s.engine == generalized {
		return
	}
	addresses, err := ports.Free(1)
	require.NoError(s.t, err)
	first := s.configs[0]
	s.add(host.Config{
		Cluster: first.Cluster, Process: 3, Join: true, Dir: filepath.Join(s.t.TempDir(), "data"),
		Peers: map[process.ID]string{1: first.Peers[1], 3: addresses[0]},
	})
	require.NoError(s.t, s.clients[0].Do("PAXON.MEMBERS", "ADD", 3, addresses[0]).Err())
	serves := func() bool { return s.clients[2].Do("EXISTS", "changed").Err() == nil }
	require.Eventually(s.t, serves, patience, time.Millisecond, "the newcomer does not learn of the change")
}

func (s *store) compare() {
	s.write(s.clients[len(s.clients)-1])
	for i, c := range s.clients {
		keys, err := c.Do("KEYS", "*").Texts()
		require.NoError(s.t, err)
		found := map[string]string{}
		for _, key := range keys {
			found[key] = c.Do("GET", key).Text()
		}
		require.Equal(s.t, s.acknowledged, found, "at p%d", i+1)
	}
}
