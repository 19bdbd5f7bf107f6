//go:build hunt && linux

package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"

	"paxon/client"
)

// relay passes the traffic of NFS clients to the server. It can hold the answers back.
type relay struct {
	port    int
	mu      sync.Mutex
	watched string // Answers wait while this file is missing at the server.
}

func newRelay(t *testing.T) *relay {
	t.Helper()
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.ParseIP("10.9.0.1")})
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	r := &relay{port: listener.Addr().(*net.TCPAddr).Port, watched: "/"}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go r.serve(conn)
		}
	}()
	return r
}

func (r *relay) watch(file string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.watched = file
}

func (r *relay) holds() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, err := os.Stat(r.watched)
	return err != nil
}

// serve relays one connection. Any error ends it, and the client connects again.
func (r *relay) serve(conn net.Conn) {
	defer conn.Close()
	server, err := net.Dial("tcp", "10.9.0.1:2049")
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, conn)
		server.Close()
	}()
	answer := make([]byte, 1<<16)
	for {
		n, err := server.Read(answer)
		if err == nil && r.holds() {
			err = await(func() (bool, error) { return !r.holds(), nil })
		}
		if err == nil {
			_, err = conn.Write(answer[:n])
		}
		if err != nil {
			return
		}
	}
}

// killBetweenRenames lets p1 decide alone, and restarts it while its block on disk 1 is open. p1 is killed
// when its NFS client has renamed that block away. The result is the server's path of the block's mark.
func (c *nfsCluster) killBetweenRenames(r *relay) (mark string) {
	c.send(1, 1)
	c.kill(2)
	c.kill(3)
	key := c.send(1, 1).Instance
	c.kill(1)
	block := fmt.Sprintf("/1/p1/%d", key)
	reader, err := os.Open(c.path(1, "mount") + block)
	require.NoError(c.t, err)
	defer reader.Close()

	r.watch(c.share + block)
	c.launch(1)
	err = await(func() (bool, error) { return r.holds(), nil })
	assert.NoError(c.t, c.running[1].Process.Kill())
	// A thread that the signal has not yet woken would take the answer, and send the second rename.
	assert.NoError(c.t, await(func() (bool, error) { return c.threadsOf(1) <= 2, nil }))
	r.watch("/")
	c.kill(1)
	require.NoError(c.t, err, "p1 has not replaced its block by two renames")
	require.NoFileExists(c.t, c.share+block)
	return fmt.Sprintf("%s/1/p1/0%d", c.share, key)
}

// threadsOf counts the threads of a process. A killed one keeps its first, and one that closes its files.
func (c *nfsCluster) threadsOf(p int) int {
	threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", c.running[p].Process.Pid))
	require.NoError(c.t, err)
	return len(threads)
}

// keepFilesOpen opens each file of the disks through the mount of p, like a backup that never ends. The
// result reports whether that NFS client has renamed one of the files away.
func (c *nfsCluster) keepFilesOpen(p int) (renamed func() bool) {
	const pause = 10 * time.Millisecond // A decision takes longer.
	var keeper sync.WaitGroup
	c.t.Cleanup(keeper.Wait)
	keeper.Go(func() {
		open := map[uint64]bool{} // By the inode at the server.
		for tick := time.Tick(pause); c.t.Context().Err() == nil; <-tick {
			identities, _ := filepath.Glob(c.share + "/*/disk.json") // The patterns are valid.
			others, _ := filepath.Glob(c.share + "/*/p?/*")
			for _, name := range append(identities, others...) {
				var info unix.Stat_t
				if unix.Stat(name, &info) != nil || open[info.Ino] {
					continue
				}
				if f, err := os.Open(c.path(p, "mount") + name[len(c.share):]); err == nil {
					open[info.Ino] = true
					defer f.Close() //nolint:gocritic // All files stay open until the end.
				}
			}
		}
	})
	return func() bool {
		hidden, _ := filepath.Glob(c.share + "/*/p?/.nfs*")
		return len(hidden) > 0
	}
}

// compete cuts p1 off from its peers, so that p2 leads too. Both then decide at once.
func (c *nfsCluster) compete() {
	c.forward(1, "0")
	c.awaitStatus(2, func(s client.Status) bool { return s.Leader == 2 })
	for range 2 {
		var both errgroup.Group
		for _, p := range []int{1, 2} {
			both.Go(func() error {
				_, err := c.broadcast(c.t.Context(), p)
				return err
			})
		}
		require.NoError(c.t, both.Wait())
	}
	c.forward(1, "1")
}

// crashServer lets p1 decide alone, and crashes the server meanwhile. The server's file system loses all that
// is not durable. p1 is killed, so it repeats no write. The server then starts again.
func (c *nfsCluster) crashServer() {
	const (
		shutdown     = 0x8004587d // EXT4_IOC_SHUTDOWN
		withoutFlush = 2          // EXT4_GOING_FLAGS_NOLOGFLUSH
	)
	c.forward(1, "0")
	c.signal(unix.SIGSTOP, 2, 3)
	ctx, stopLoad := context.WithCancel(c.t.Context())
	defer stopLoad()
	var load errgroup.Group
	load.Go(func() (err error) {
		for err == nil {
			_, err = c.broadcast(ctx, 1)
		}
		return err
	})
	c.send(1, 2)

	shell(c.t, "/tools/ip address del 10.9.0.1/32 dev lo") // A server without power sends no errors.
	volatile := c.share + "/volatile"
	write(c.t, volatile, "never flushed")
	export, err := os.Open("/srv")
	require.NoError(c.t, err)
	err = unix.IoctlSetPointerInt(int(export.Fd()), shutdown, withoutFlush)
	require.NoError(c.t, errors.Join(err, export.Close()))
	stopLoad()
	require.ErrorIs(c.t, load.Wait(), context.Canceled)
	c.signal(unix.SIGKILL, 1)

	shell(c.t, "echo 0 > /proc/fs/nfsd/threads; exportfs -ua")
	require.NoError(c.t, await(func() (bool, error) {
		err := unix.Unmount("/srv", 0)
		return !errors.Is(err, unix.EBUSY), err // The kernel closes the server's files a little later.
	}))
	shell(c.t, `mount -t ext4 /dev/vda /srv; exportfs -r; cd /proc/fs/nfsd
		echo 'tcp 2049' > portlist; echo 8 > threads; /tools/ip address add 10.9.0.1/32 dev lo`)
	kept, _ := os.ReadFile(volatile) // It is missing or empty.
	require.Empty(c.t, kept, "the crash has lost nothing")
	c.kill(1)
	c.signal(unix.SIGCONT, 2, 3)
}
