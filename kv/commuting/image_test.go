package commuting

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons/generalized"
	"paxon/tob"
)

const retained = 8 << 10

// rig is three processes in virtual time, which keep little history.
type rig struct {
	*nodetest.Cluster
	t       *testing.T
	engines [4]atomic.Pointer[Engine]
	configs [4]node.Config
	earlier process.ID // This one runs the broadcast alone, as a build without snapshots does.
	dialled sync.Map   // The two addresses of each connection.
	restore bool       // The first starts restore a backup.
}

// noting is a network that notes its connections.
type noting struct {
	link.Network
	self    process.ID
	dialled *sync.Map
}

func (n noting) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := n.Network.Dial(ctx, address)
	if err == nil {
		n.dialled.Store(conn, []string{nodetest.Address(n.self), address})
	}
	return conn, err
}

// deafen makes a process lose all that is sent to it until Heal. A cut alone only delays it.
func (r *rig) deafen(p process.ID) {
	r.Cut(p%3+1, p)
	r.Cut((p+1)%3+1, p)
	for conn, ends := range r.dialled.Range {
		if slices.Contains(ends.([]string), nodetest.Address(p)) {
			_ = conn.(net.Conn).Close() // It may be closed already.
		}
	}
}

func (r *rig) start(recovery generalized.Recovery) *rig {
	r.Cluster = nodetest.New(r.t, nodetest.Config{Open: func(c node.Config) (*node.Node, error) {
		c.Options.Limits.CheckpointBytes, c.Network = retained, noting{c.Network, c.Process, &r.dialled}
		if r.restore && r.configs[c.Process].Dir == "" {
			item := func(yield func(backup.Item, error) bool) {
				yield(backup.Item{Key: "restored", Version: 7, Value: []byte("v")}, nil)
			}
			if err := Restore(c, recovery, item); err != nil {
				return nil, err
			}
		}
		if r.configs[c.Process] = c; c.Process == r.earlier {
			v, err := compose(recovery)
			require.NoError(r.t, err)
			c.Composition = &v
			return node.Open(c)
		}
		c.RetainBytes = retained
		e, err := Open(c, recovery)
		if err != nil {
			return nil, err
		}
		r.t.Cleanup(func() { _ = e.Close() }) // The error says that the test has killed it.
		r.engines[c.Process].Store(e)
		return e.Node(), nil
	}})
	r.AwaitLeader()
	return r
}

func (r *rig) at(p process.ID) *Engine { return r.engines[p].Load() }

func (r *rig) put(p process.ID, key string, item kv.Item) {
	r.t.Helper()
	_, _, err := r.at(p).Change(r.t.Context(), key, func(kv.Item) (kv.Item, any) { return item, nil })
	require.NoError(r.t, err)
}

// fill writes so many KiB to one key.
func (r *rig) fill(p process.ID, kib int) {
	r.t.Helper()
	for range kib {
		r.put(p, "filler", kv.Item{Exists: true, Value: make([]byte, 1<<10)})
		<-time.After(20 * time.Millisecond)
	}
}

func (r *rig) read(p process.ID, key string) kv.Item {
	r.t.Helper()
	item, err := r.at(p).Read(r.t.Context(), key)
	require.NoError(r.t, err)
	return item
}

func (r *rig) status(p process.ID) machine.Status {
	r.t.Helper()
	s, err := r.at(p).Status(r.t.Context())
	require.NoError(r.t, err)
	return s
}

// fetches waits until a process has fetched more than so many images.
func (r *rig) fetches(p process.ID, before uint64) {
	r.t.Helper()
	r.Eventually(func() error {
		if s := r.status(p); s.Fetched <= before || s.NeedsImage {
			return fmt.Errorf("%v has the status %+v", p, s)
		}
		return nil
	})
}

// bytesBelow is the size of all files in a directory.
func bytesBelow(t *testing.T, fs vfs.FS, dir string) (total int64) {
	t.Helper()
	names, err := fs.List(dir)
	require.NoError(t, err)
	for _, name := range names {
		switch info, err := fs.Stat(fs.PathJoin(dir, name)); {
		case err != nil: // It was removed meanwhile.
		case info.IsDir():
			total += bytesBelow(t, fs, fs.PathJoin(dir, name))
		default:
			total += info.Size()
		}
	}
	return total
}

// TestDiskIsBounded writes 16 MiB to one key while p3 is down. Then p3 comes back, and all restart.
func TestDiskIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := (&rig{t: t}).start(generalized.TwoRoundTrips)
		r.put(3, "kept", kv.Item{Exists: true, Value: []byte("v")})
		r.put(3, "deleted", kv.Item{Exists: true})
		r.Kill(3)
		r.put(1, "deleted", kv.Item{})
		for range 512 {
			r.put(1, "filler", kv.Item{Exists: true, Value: make([]byte, 32<<10)})
			<-time.After(20 * time.Millisecond)
		}
		for _, c := range r.configs[1:3] {
			assert.Less(t, bytesBelow(t, c.Storage.FS, c.Dir), int64(4<<20))
		}
		check := func(p process.ID) {
			assert.Equal(t, kv.Item{Exists: true, Version: 1, Value: []byte("v")}, r.read(p, "kept"))
			assert.Equal(t, kv.Item{Version: 2}, r.read(p, "deleted"))
			assert.EqualValues(t, 512, r.read(p, "filler").Version)
			assert.Equal(t, 2, r.at(p).replica.count())
		}
		r.Start(3)
		check(3)
		r.fetches(3, 0)
		r.PowerFailure()
		r.Start()
		for _, p := range r.Processes() {
			check(p)
		}

		fs := r.configs[1].Storage
		r.Stop(1)
		s, err := node.OpenSurvivor(r.configs[1].Dir, fs)
		require.NoError(t, err)
		defer s.Close()
		require.Greater(t, s.First, r.status(2).Next/2)
		versions := map[string]uint64{}
		require.NoError(t, Salvage(s, func(key string, item kv.Item) error {
			versions[key] = item.Version
			return nil
		}))
		assert.Equal(t, map[string]uint64{"kept": 1, "filler": 512}, versions)
	})
}

func (r *rig) appendWords(ctx context.Context, p process.ID) (acknowledged []string) {
	for i := 0; ctx.Err() == nil; i++ {
		word := fmt.Sprint(uint64(p), ".", i)
		_, _, err := r.at(p).Change(ctx, "words", func(item kv.Item) (kv.Item, any) {
			return kv.Item{Exists: true, Value: []byte(string(item.Value) + " " + word)}, nil
		})
		if err == nil {
			acknowledged = append(acknowledged, word)
		}
		<-time.After(200 * time.Millisecond)
	}
	return acknowledged
}

// TestSkippedChange lets the others decide a change of p3, which hears nothing until an image has it.
func TestSkippedChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := (&rig{t: t}).start(generalized.Unique)
		r.put(3, "n", kv.Item{Exists: true})
		<-time.After(time.Second)
		r.Cut(1, 3)
		r.Cut(2, 3)
		end := r.at(3).Begin(t.Context(), "n", func(item kv.Item) (kv.Item, any) {
			return kv.Item{Exists: true, Value: []byte(string(item.Value) + "x")}, nil
		})
		<-time.After(100 * time.Millisecond)
		r.deafen(3)
		<-time.After(time.Second)
		r.Isolate(3)
		for range 1024 { // The epoch ends. Otherwise p3 would learn the change from the votes.
			r.read(1, "n")
		}
		r.fill(1, 60)
		require.Equal(t, "x", string(r.read(1, "n").Value))
		r.Heal()
		_, _, err := end()
		require.ErrorIs(t, err, errSkipped)
		require.Equal(t, "x", string(r.read(3, "n").Value))
	})
}

// TestBesideEarlierBuild shows that the history waits for a process that cannot fetch an image.
func TestBesideEarlierBuild(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := (&rig{t: t, earlier: 3}).start(generalized.Unique)
		r.fill(1, 60)
		require.Greater(t, int(r.status(1).First), 1)
		r.Kill(3)
		r.fill(1, 60)
		next := r.status(1).Next
		r.Start(3)
		r.AwaitDelivered(tob.Position{Instance: next - 1}, 3)

		r.Stop(3)
		r.earlier = 0
		r.Start(3)
		require.EqualValues(t, 120, r.read(3, "filler").Version)
		r.fill(3, 10)
		r.Kill(3)
		next = r.status(1).Next
		r.fill(1, 60)
		require.Greater(t, r.status(1).First, next)
	})
}

// TestImageOfRestoredCluster shows that an image has the table of clients that the broadcast has. The
// restored history does not tell its horizon.
func TestImageOfRestoredCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := (&rig{t: t, restore: true}).start(generalized.Unique)
		r.Kill(3)
		r.fill(1, 60)
		r.Start(3)
		require.EqualValues(t, 7, r.read(3, "restored").Version)
		r.fetches(3, 0)
		r.Stop(3)
		c := r.configs[3]
		images, err := image.Open(c.Storage.FS, c.Dir+"/machine", image.Options{Cluster: c.Cluster})
		require.NoError(t, err)
		defer images.Close()
		table, err := state.CheckpointOf(images, images.Newest())
		require.NoError(t, err)
		require.EqualValues(t, 3, table.Horizon)
	})
}

// imageFormat1 has the key k at version 2 with the value v, and the deleted key d at version 3.
const imageFormat1 = "paxon commuting\x01" +
	"\x00\x00\x00\x23s" + zero + zero + "\x00\x00\x00\x00\x00\x00\x00\x02" + one + "kv" +
	"\x00\x00\x00\x22d" + zero + zero + "\x00\x00\x00\x00\x00\x00\x00\x03" + one + "d"

const zero, one = "\x00\x00\x00\x00\x00\x00\x00\x00", "\x00\x00\x00\x00\x00\x00\x00\x01"

func TestImageFormat(t *testing.T) {
	items := map[string]kv.Item{"k": {Exists: true, Version: 2, Value: []byte("v")}, "d": {Version: 3}}
	r := newReplica()
	require.NoError(t, r.Restore(strings.NewReader(imageFormat1)))
	require.Equal(t, items, r.all())

	r.stable(swap("k", items["k"], kv.Item{Version: 3}))
	write, err := r.Snapshot()
	require.NoError(t, err)
	var b bytes.Buffer
	require.NoError(t, write(&b))
	r = newReplica()
	require.NoError(t, r.Restore(&b))
	require.Equal(t, items, r.all(), "an image has no command that is only stable")

	for i, at := range []int{15, 16, 20} { // The format, a length and a kind.
		wrong := []byte(imageFormat1)
		wrong[at] = 0xff
		require.ErrorContains(t, r.Restore(bytes.NewReader(wrong)), "expected", strconv.Itoa(i))
	}
	require.Error(t, r.Restore(strings.NewReader(imageFormat1[:len(imageFormat1)-1])))
	require.Equal(t, items, r.all())
}
