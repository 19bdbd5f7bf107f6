package released_test

// The script write compiles this file in a clone of a release. Each test writes an archive into $INTO.

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/machine"
	"paxon/node"
	shared "paxon/node/disks"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

func TestWriteMachines(t *testing.T) {
	for _, kind := range kindsOfMachine() {
		ctx, dir := t.Context(), filepath.Join(os.Getenv("INTO"), kind)
		all := replicas(t, machine.Config{Clock: noon}, dir)
		session, err := all[0].Session(ctx)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "ticket"), session.Ticket(), 0o600))
		_, err = session.Do(ctx, []byte("session"))
		require.NoError(t, err)
		inTerm(ctx, t, all[1], "first term")
		for _, r := range all {
			require.NoError(t, r.CatchUp(ctx))
			_, err := r.Truncate(ctx)
			require.NoError(t, err)
		}
		for _, r := range all {
			require.NoError(t, r.Close())
		}

		later := func() time.Time { return noon().Add(time.Hour) }
		all = replicas(t, machine.Config{Version: 2, Clock: later, DigestEvery: 200 * time.Millisecond}, dir)
		status := func() machine.Status {
			s, err := all[0].Status(ctx)
			require.NoError(t, err)
			return s
		}
		require.Eventually(t, func() bool { return status().Version == 2 }, patience, time.Millisecond)
		inTerm(ctx, t, all[2], "second term")
		_, err = all[0].Do(ctx, []byte("last"))
		require.NoError(t, err)
		require.Eventually(t, func() bool {
			var history []byte
			deliveries, err := all[0].Node().Cursor(tob.Position{Instance: status().First}).Next()
			require.NoError(t, err)
			for _, d := range deliveries {
				history = append(history, d.Payload...)
			}
			kinds := 0
			for k := range byte(5) {
				kinds += min(1, bytes.Count(history, []byte{0x80, 0, k + 1}))
			}
			return kinds == 5
		}, patience, 10*time.Millisecond, "the history has entries of all kinds")
		var backup bytes.Buffer
		_, err = all[0].Backup(ctx, &backup)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "backup"), backup.Bytes(), 0o600))
		for _, r := range all {
			require.NoError(t, r.CatchUp(ctx))
		}
		t.Logf("%+v", status())
		for _, r := range all {
			require.NoError(t, r.Close())
		}
	}
}

func TestWriteCommuting(t *testing.T) {
	ctx, all := t.Context(), engines(t, os.Getenv("INTO"), 1)
	put(ctx, t, all[0], "gone", "not for long")
	put(ctx, t, all[1], "gone", "")
	for i := range 20 {
		put(ctx, t, all[i%3], fmt.Sprint("key ", i), fmt.Sprint("value ", i))
	}
	last, err := all[1].Status(ctx)
	require.NoError(t, err)
	for i, e := range all {
		for n := 0; ; n++ {
			s, err := e.Status(ctx)
			require.NoError(t, err)
			if s.First > last.Next {
				t.Logf("%+v", s)
				break
			}
			put(ctx, t, all[i], "filler", fmt.Sprint(n, i))
			time.Sleep(20 * time.Millisecond)
		}
	}
}

func TestWriteRewound(t *testing.T) {
	must := func(_ any, err error) { require.NoError(t, err) }
	for _, kind := range kindsOfMachine() {
		ctx, dir := t.Context(), filepath.Join(os.Getenv("INTO"), kind)
		all := replicas(t, machine.Config{Clock: func() time.Time { return noon().Add(time.Hour) }}, dir)
		must(all[0].Do(ctx, []byte("ahead")))
		for _, r := range all {
			require.NoError(t, r.CatchUp(ctx))
			must(r.Truncate(ctx))
		}
		for _, r := range all {
			require.NoError(t, r.Close())
		}

		all = replicas(t, machine.Config{Clock: noon}, dir)
		require.Eventually(t, func() bool { // All replicas must have reported.
			by, _ := all[0].RewindTime(ctx)
			return by > 0
		}, patience, 10*time.Millisecond)
		must(all[0].Do(ctx, []byte("rewound")))
		for _, r := range all {
			require.NoError(t, r.CatchUp(ctx))
		}
		for _, r := range all {
			require.NoError(t, r.Close())
		}
	}
}

func TestWriteDiverged(t *testing.T) {
	c, dir := node.Config{Cluster: "released", Peers: peers(t), Logger: quiet()}, os.Getenv("INTO")
	c.Storage.SegmentBytes = 1 << 20 // The digests are saved after so many bytes.
	for id := process.ID(1); id <= processes; id++ {
		c.Process, c.Dir = id, filepath.Join(dir, id.String())
		require.NoError(t, node.RestoreHistory(c, 1, func(yield func(register.Value, error) bool) {
			for l := uint64(1); l <= 20; l++ {
				payload := make([]byte, 64<<10)
				if id == 1 && l == 7 {
					payload[0] = 1
				}
				if !yield(tob.AppendRun(nil, tob.Client{Process: 1}, l, [][]byte{payload}), nil) {
					return
				}
			}
		}))
	}
	odd := open(t, c, dir, "p", 1, 2, 3)[0]
	require.Eventually(t, func() bool { return odd.Err() != nil }, patience, time.Millisecond)
	t.Log(odd.Err())
}

func TestWriteReserve(t *testing.T) {
	c := node.Config{
		Cluster: "released", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Logger: quiet(),
		Dir: filepath.Join(os.Getenv("INTO"), "p1"),
	}
	for range 2 {
		c.Storage.FS = smalldisk.New(vfs.Default, c.Dir, 4<<20)
		n, err := node.Open(c)
		require.NoError(t, err)
		for err == nil {
			_, err = n.Broadcast(t.Context(), make([]byte, 16<<10))
		}
		t.Log(err, n.Close())
	}
	require.FileExists(t, filepath.Join(c.Dir, "full.json"))
}

func TestWriteLineage(t *testing.T) {
	ctx, dir, free := t.Context(), os.Getenv("INTO"), peers(t)
	first := restoredConfig(t.TempDir(), 1, map[process.ID]string{1: free[1]})
	beginOn(t, first, "plain")
	founder := replicate(t, first, dir)
	second := restoredConfig(dir, 4, map[process.ID]string{1: free[1], 4: free[2]})
	second.Node.Join = true
	newcomer := replicate(t, second, dir)

	add := node.Edit{Add: []process.ID{4}, Addresses: map[process.ID]string{4: free[2]}}
	_, err := founder.Node().Edit(ctx, add)
	require.NoError(t, err)
	_, err = newcomer.Do(ctx, []byte("restored"))
	require.NoError(t, err)
	_, err = newcomer.Node().Edit(ctx, node.Edit{Remove: []process.ID{1}})
	require.NoError(t, err)
	require.FileExists(t, filepath.Join(second.Node.Dir, "lineage.json"))
}

func TestWriteClaimed(t *testing.T) {
	dir, addresses := os.Getenv("INTO"), peers(t)
	require.NoError(t, shared.Format(restoredName, disks(dir)))
	var all []*machine.Replica[noting]
	for id := process.ID(1); id <= 2; id++ {
		config := restoredOnDisks(dir, id, addresses)
		beginOn(t, config, "plain")
		all = append(all, replicate(t, config, dir))
	}
	_, err := all[0].Do(t.Context(), []byte("restored"))
	require.NoError(t, err)
	require.NoError(t, all[1].CatchUp(t.Context()))
	require.DirExists(t, filepath.Join(dir, "a", "origin"))
}

func TestWriteStructs(t *testing.T) {
	must := func(_ any, err error) { require.NoError(t, err) }
	ctx, dir := t.Context(), os.Getenv("INTO")
	require.NoError(t, shared.Format("released", disks(dir)))
	all := agendas(t, dir)
	must(all[0].Do(ctx, []byte("a")))
	must(all[1].Do(ctx, []byte("b")))
	for _, r := range all {
		require.NoError(t, r.CatchUp(ctx))
		must(r.Truncate(ctx))
	}
	must(all[2].Do(ctx, []byte("c")))
	for _, r := range all {
		require.NoError(t, r.CatchUp(ctx))
	}
	var backup bytes.Buffer
	must(all[0].Backup(ctx, &backup))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "backup"), backup.Bytes(), 0o600))
	require.DirExists(t, filepath.Join(dir, "a", "origin"))
}
