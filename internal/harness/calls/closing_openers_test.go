package calls_test

import (
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"

	"paxon/bench"
	"paxon/client"
	"paxon/client/clienttest"
	local "paxon/cmd/paxon/cluster"
	"paxon/internal/journal"
	"paxon/internal/rows"
	"paxon/internal/tooling/links"
	"paxon/internal/tooling/torture"
	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/host"
	"paxon/kv/kvtest"
	"paxon/kv/ordered"
	"paxon/kv/redis"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/disks"
	"paxon/node/link"
	"paxon/node/memory"
	"paxon/node/storage"
	"paxon/node/stream"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons/generalized"
	"paxon/wire"
)

// openers has each public type by its folder and its name.
var openers = map[string]opener{
	"bench.BandwidthProber":            closableBandwidthProber,
	"bench.Prober":                     closableProber,
	"internal/tooling/links.Links":     closableRelays,
	"client.Client":                    closableClient,
	"client.Quorum":                    closableQuorum,
	"client.Stream":                    closableClientStream,
	"client/clienttest.Cluster":        closableFakeCluster,
	"cmd/paxon/cluster.Input":          closableInput,
	"internal/tooling/torture.Proxies": closableProxies,
	"internal/journal.Server":          closableJournal,
	"kv/commuting.Engine":              closableCommuting,
	"kv/host.Process":                  closableStore,
	"kv/ordered.Engine":                closableOrdered,
	"kv/redis.Server":                  closableRedis,
	"machine.Follower":                 closableFollower,
	"machine.Replica":                  closableReplica,
	"machine/image.Store":              closableImages,
	"node.Node":                        closableNode,
	"node.Registers":                   closableRegisters,
	"node.Survivor":                    closableSurvivor,
	"node/api.Server":                  closableAPI,
	"node/disks.Disks":                 closableDisks,
	"node/link.Links":                  closableLinks,
	"node/memory.Set":                  closableSet,
	"internal/rows.Watched":            closableWatched,
	"node/storage.Stopped":             closableStopped,
	"node/storage.Storage":             closableStorage,
	"node/stream.Stream":               closableStream,
}

const (
	name     = "closing"
	anywhere = "127.0.0.1:0"
)

func quiet() *logrus.Logger {
	log := logrus.New()
	log.SetOutput(io.Discard)
	return log
}

func alone(t *testing.T) node.Config {
	t.Helper()
	return node.Config{
		Cluster: name, Process: 1, Dir: filepath.Join(t.TempDir(), "p1"), Logger: quiet(), AutoInit: true,
		Peers: map[process.ID]string{1: anywhere}, Storage: storage.Options{SegmentBytes: 1 << 20},
	}
}

// stopped returns the directory of a process that has run.
func stopped(t *testing.T) string {
	t.Helper()
	c := alone(t)
	n := must(node.Open(c))
	must(n.Broadcast(t.Context(), []byte("a")))
	must(0, n.Close())
	return c.Dir
}

type idle struct{ machine.Machine }

func closableNode(t *testing.T) func() error {
	t.Helper()
	return must(node.Open(alone(t))).Close
}

func closableRegisters(t *testing.T) func() error {
	t.Helper()
	c := alone(t)
	return must(node.OpenRegisters(node.RegistersConfig{
		Cluster: name, Process: 1, Dir: c.Dir, Peers: c.Peers, Logger: c.Logger, Storage: c.Storage,
		AutoInit: true,
	})).Close
}

func closableSurvivor(t *testing.T) func() error {
	t.Helper()
	return must(node.OpenSurvivor(stopped(t), storage.Options{})).Close
}

func closableStopped(t *testing.T) func() error {
	t.Helper()
	return must(storage.OpenStopped(stopped(t), storage.Options{})).Close
}

func closableStorage(t *testing.T) func() error {
	t.Helper()
	c := alone(t)
	return must(storage.Open(c.Dir, storage.Identity{Cluster: name, Process: 1}, c.Storage)).Close
}

func closableAPI(t *testing.T) func() error {
	t.Helper()
	n := must(node.Open(alone(t)))
	server := api.Serve(n, must(api.Listen(anywhere)))
	must(0, n.Close())
	return func() error { return server.Close(t.Context()) }
}

func closableLinks(*testing.T) func() error {
	return errorless(must(link.Listen(link.Config{
		Self: 1, Incarnation: 1, Cluster: name, Listen: anywhere, Log: quiet(),
		Codec: must(wire.New(wire.Vmihailenco)), Receive: func(process.ID, []retransmit.Packet) {},
		Connected: func(process.ID) {},
	})).Close)
}

func closableDisks(t *testing.T) func() error {
	t.Helper()
	paths := []string{t.TempDir()}
	must(0, disks.Format(name, paths))
	d := must(disks.Open(disks.Config[string]{
		Cluster: name, Process: 1, Processes: []process.ID{1}, Paths: paths,
		Encode: func(dst []byte, b string) ([]byte, error) { return append(dst, b...), nil },
		Decode: func(encoded []byte) (string, error) { return string(encoded), nil },
		Post:   func(func()) bool { return false },
		Report: func(int, string, error) {},
	}))
	return errorless(func() { d.Close(time.Minute) })
}

func mapped(t *testing.T) *memory.Set {
	t.Helper()
	dir, all := t.TempDir(), []process.ID{1}
	must(0, memory.Format(dir, must(rows.Layout(name, all, rows.MinRing))))
	c := memory.Config{Dir: dir, Cluster: name, Content: rows.Content, Processes: all, Process: 1}
	return must(memory.Open(c))
}

func closableSet(t *testing.T) func() error {
	t.Helper()
	return mapped(t).Close
}

// The second call comes after the set is unmapped, as it does from a deferred Close.
func closableWatched(t *testing.T) func() error {
	t.Helper()
	set := mapped(t)
	watched := must(rows.New(set, 1)).Watching(func(func()) bool { return false })
	watched.Watch(func() {})
	return func() error {
		watched.Close()
		return set.Close()
	}
}

func closableStream(t *testing.T) func() error {
	t.Helper()
	dir := t.TempDir()
	must(0, stream.Format(dir, 1, rows.MinRing))
	return must(stream.Open(stream.Config{Dir: dir, Processes: 1, Process: 1})).Close
}

func closableReplica(t *testing.T) func() error {
	t.Helper()
	return must(machine.Open(machine.Config{Node: alone(t)}, idle{})).Close
}

func closableFollower(t *testing.T) func() error {
	t.Helper()
	return must(machine.Follow(machine.Config{Node: alone(t)}, idle{})).Close
}

func closableImages(*testing.T) func() error {
	return errorless(must(image.Open(vfs.NewMem(), "images", image.Options{Cluster: name})).Close)
}

func closableOrdered(t *testing.T) func() error {
	t.Helper()
	return must(ordered.Open(machine.Config{Node: alone(t)})).Close
}

func closableCommuting(t *testing.T) func() error {
	t.Helper()
	return must(commuting.Open(alone(t), generalized.TwoRoundTrips)).Close
}

func closableStore(t *testing.T) func() error {
	t.Helper()
	c := alone(t)
	return must(host.Open(host.Config{
		Cluster: name, Process: 1, Dir: c.Dir, Peers: c.Peers, Logger: c.Logger,
		Redis: anywhere, Metrics: anywhere, Engine: host.DefaultEngine, AutoInit: true,
	})).Close
}

func closableRedis(t *testing.T) func() error {
	t.Helper()
	c := redis.Config{Address: anywhere, Engine: kvtest.NewMemory(), Logger: quiet()}
	c.Expiry = kv.NewExpiry(c.Engine, time.Second, c.Logger)
	server := must(redis.Listen(c))
	return func() error { return server.Close(t.Context()) }
}

func closableFakeCluster(*testing.T) func() error {
	c := clienttest.New()
	c.Start(1)
	return errorless(c.Close)
}

// connected returns a client that has talked to a member.
func connected(t *testing.T) *client.Client {
	t.Helper()
	members := clienttest.New()
	t.Cleanup(members.Close)
	c := must(client.New(members.Start(1).URL()))
	must(c.NewClient(t.Context()))
	return c
}

func closableClient(t *testing.T) func() error {
	t.Helper()
	return errorless(connected(t).Close)
}

func closableQuorum(t *testing.T) func() error {
	t.Helper()
	return errorless(must(client.NewQuorum([]*client.Client{connected(t)}, 0, nil)).Close)
}

func closableClientStream(t *testing.T) func() error {
	t.Helper()
	c := connected(t)
	return errorless(must(c.Stream(t.Context(), must(c.NewClient(t.Context())))).Close)
}

func closableProber(t *testing.T) func() error {
	t.Helper()
	return must(bench.NewProber(t.TempDir(), 128)).Close
}

func closableBandwidthProber(t *testing.T) func() error {
	t.Helper()
	return must(bench.NewBandwidthProber(t.TempDir(), 1)).Close
}

func closableInput(*testing.T) func() error {
	in := must(local.OpenInput(nil, strings.NewReader("a\nb\n")))
	must(in.Next())
	return in.Close
}

func closableJournal(t *testing.T) func() error {
	t.Helper()
	return must(journal.Open(alone(t), journal.Durable, false)).Close
}

func closableProxies(*testing.T) func() error { return errorless(torture.NewProxies().Close) }

func closableRelays(*testing.T) func() error { return errorless(links.New().Close) }
