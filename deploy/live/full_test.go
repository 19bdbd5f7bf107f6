//go:build hunt && linux

package live

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// XFS needs a disk of 300 MiB.
const fullDiskBytes, fullMessageBytes = 320 << 20, 512 << 10

// filler is one process on a small file system, and its client.
type filler struct {
	t            *testing.T
	dir          string
	acknowledged int
}

// fillOnce fills a file system with history, and another program takes the last byte. A restart with
// retainBytes must free the room by itself, and keep the newest messages.
func fillOnce(t *testing.T, h hardware) {
	t.Helper()
	f, image := &filler{t: t, dir: t.TempDir()}, filepath.Join(t.TempDir(), "disk")
	require.NoError(t, os.WriteFile(image, nil, 0o600))
	require.NoError(t, os.Truncate(image, fullDiskBytes))
	device, err := attach(image, h.SectorBytes)
	require.NoError(t, err)
	_, err = output(exec.Command(h.Format[0], append(h.Format[1:], device)...))
	require.NoError(t, err)
	require.NoError(t, unix.Mount(device, f.dir, h.System, 0, h.Options))
	defer func() { require.NoError(t, unix.Unmount(f.dir, unix.MNT_DETACH)) }()
	room := f.free()

	log := f.life(func(alive context.Context) {
		require.Error(t, f.send(alive, fullDiskBytes))
		<-alive.Done()
	})
	require.Contains(t, log, "set or lower retainBytes")
	require.Greater(t, f.acknowledged*fullMessageBytes, room*2/3)
	t.Logf("%d MiB of messages have filled %d MiB", f.acknowledged*fullMessageBytes>>20, room>>20)
	_, err = output(exec.Command("dd", "if=/dev/zero", "bs=64k", "of="+filepath.Join(f.dir, "other")))
	require.ErrorContains(t, err, "No space left")

	f.life(func(alive context.Context) {
		require.NoError(t, await(func() (bool, error) { return f.free() > room/2, nil }))
		require.NoError(t, f.send(alive, fullMessageBytes)) // All earlier instances are delivered before it.
		f.requireNewest(alive)
		require.NoError(t, f.send(alive, fullDiskBytes))
		f.requireNewest(alive)
	}, "PAXON_RETAIN_BYTES=10MB")
}

func (f *filler) free() int {
	var system unix.Statfs_t
	require.NoError(f.t, unix.Statfs(f.dir, &system))
	return int(system.Bavail) * int(system.Bsize)
}

// life runs a process while use works with it, and returns its log.
func (f *filler) life(use func(alive context.Context), environment ...string) (log string) {
	var said strings.Builder
	process := exec.Command(paxon(), "node")
	process.Env = append([]string{
		"PAXON_CLUSTER=c", "PAXON_PROCESS=1", "PAXON_PEERS=1=127.0.0.1:7101", "PAXON_API=127.0.0.1:7201",
		"PAXON_DIR=" + f.dir + "/data", "PAXON_AUTO_INIT=true",
	}, environment...)
	process.Stdout, process.Stderr = &said, &said
	require.NoError(f.t, process.Start())
	alive, ended := context.WithCancel(context.Background())
	go func() {
		_ = process.Wait() // It is killed, or its log says why it has ended.
		ended()
	}()
	defer func() {
		_ = process.Process.Kill() // It may have ended.
		<-alive.Done()
		if log = said.String(); f.t.Failed() {
			f.t.Log(log)
		}
	}()
	require.NoError(f.t, await(func() (bool, error) {
		_, err := call(alive, "GET", api+"/readyz", "")
		return err == nil || alive.Err() != nil, err
	}))
	use(alive)
	return ""
}

func fullMessage(number int) string {
	return strings.Repeat(fmt.Sprintf("%7d ", number), fullMessageBytes/8)
}

// send broadcasts so many bytes, in numbered messages.
func (f *filler) send(ctx context.Context, bytes int) error {
	for range bytes / fullMessageBytes {
		if _, err := call(ctx, "POST", api+"/v1/broadcast", fullMessage(f.acknowledged+1)); err != nil {
			return err
		}
		f.acknowledged++
	}
	return nil
}

// requireNewest requires the acknowledged messages of the last 8 MiB.
func (f *filler) requireNewest(ctx context.Context) {
	text, err := call(ctx, "GET", api+"/v1/status", "")
	require.NoError(f.t, err)
	var status struct{ NextBatch int }
	require.NoError(f.t, json.Unmarshal([]byte(text), &status))
	const newest = 8 << 20 / fullMessageBytes
	text, err = call(ctx, "GET", fmt.Sprintf("%s/v1/deliveries?follow=false&from=%d/0", api,
		status.NextBatch-newest-2), "")
	require.NoError(f.t, err)
	delivered := map[string]bool{}
	for line := range strings.Lines(text) {
		var delivery struct{ Payload []byte }
		require.NoError(f.t, json.Unmarshal([]byte(line), &delivery))
		delivered[string(delivery.Payload)] = true
	}
	for number := f.acknowledged - newest + 1; number <= f.acknowledged; number++ {
		require.True(f.t, delivered[fullMessage(number)], "message %d is missing", number)
	}
}
