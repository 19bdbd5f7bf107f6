//go:build hunt && linux

package live

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"paxon/client"
	"paxon/process"
	"paxon/tob"
)

const documented = "hard,noac,lookupcache=none,nosharecache" // The manual's options of a mount.

// TestTakeoversOnNFS lets leaders decide alone and die. Only the shared disks tell the successors of those
// decisions. It also cuts the power of machines. Four seeds in a row have all variants.
func TestTakeoversOnNFS(t *testing.T) {
	if os.Getenv(roleVariable) != "guest" {
		runInGuest(t)
		return
	}
	variant := []string{"fall+spring+summer", "summer", "fall+summer", "spring+summer"}[*seed%4]
	t.Run(variant+" with default options", func(t *testing.T) {
		c := newNFSCluster(t, variant, "defaults")
		require.Empty(t, c.takeOver(1), "p2 has lost acknowledged messages")
		if !strings.Contains(variant, "spring") { // Spring elects only with a majority.
			require.Empty(t, c.takeOver(2), "p3 has lost acknowledged messages")
		}
		c.start(1)
		c.send(1, 1)
		require.Empty(t, c.lost(1), "p1 has lost acknowledged messages")
	})
	t.Run(variant+" with the documented options", func(t *testing.T) {
		c := newNFSCluster(t, variant, documented) // Each step takes several times as long.
		require.Empty(t, c.takeOver(1), "p2 has lost acknowledged messages")
	})
	for victim, role := range []string{"the leader", "a follower"} {
		t.Run(variant+" with a power cut of "+role, func(t *testing.T) {
			options := []string{"defaults", documented}[(int(*seed/4%2)+victim)%2]
			c := newNFSCluster(t, variant, options, "limits: {checkpointBatches: 2, window: 2}")
			c.cutPower(1+victim, 2-victim)
		})
	}
	t.Run("summer with two processes on one machine", func(t *testing.T) {
		c := newNFSCluster(t, "summer", "defaults")
		for _, options := range []string{"nosharecache", "defaults"} {
			c.kill(2)
			require.NoError(t, unix.Unmount(c.path(2, "mount"), 0))
			c.mount(2, 1, options)
			c.start(2)
			c.send(2, 1)
			logs := read(t, c.path(1, "log")) + read(t, c.path(2, "log"))
			require.Equal(t, options == "defaults", strings.Contains(logs, "the same NFS cache"), options)
		}
	})
	t.Run("summer with nocto", func(t *testing.T) {
		lost := newNFSCluster(t, "summer", "nocto,actimeo=900").takeOver(1) // No cache expires meanwhile.
		require.NotEmpty(t, lost, "the test does not notice a stale cache")
		t.Logf("lost, as expected: %v", lost)
	})
}

// nfsCluster is three processes on three shared disks. Each process is an NFS client with its own caches.
type nfsCluster struct {
	t            *testing.T
	dir, share   string
	running      map[int]*exec.Cmd
	clients      map[int]*client.Client
	acknowledged map[string]tob.Position // By payload.
}

func newNFSCluster(t *testing.T, variant, options string, settings ...string) *nfsCluster {
	t.Helper()
	c := &nfsCluster{
		t, t.TempDir(), shell(t, "mktemp -d -p /srv"),
		map[int]*exec.Cmd{},
		map[int]*client.Client{},
		map[string]tob.Position{},
	}
	shell(t, `paxon disks format --cluster nfs $1/1 $1/2 $1/3`, c.share)
	for p := 1; p <= 3; p++ {
		c.mount(p, p, options)
		config := fmt.Sprintf(`cluster: nfs
process: %d
api: 10.9.%[1]d.2:7201
peers: {1: "10.9.1.2:7101", 2: "10.9.2.2:7101", 3: "10.9.3.2:7101"}
variant: %s
dir: %q
disks: ["%[4]s/1", "%[4]s/2", "%[4]s/3"]
`, p, variant, c.path(p, "data"), c.path(p, "mount"))
		config += strings.Join(settings, "\n") + "\n"
		suspect := "400ms"
		if p == 1 {
			suspect = "1m" // It goes on leading when it is cut off, also with spring.
		}
		write(t, c.path(p, "yaml"), config+"timeouts: {failover: timeout, suspect: "+suspect+"}\n")
		var err error
		c.clients[p], err = client.New(fmt.Sprintf("http://10.9.%d.2:7201", p))
		require.NoError(t, err)
		t.Cleanup(func() {
			c.kill(p)
			assert.NoError(t, unix.Unmount(c.path(p, "mount"), 0))
			if t.Failed() {
				t.Logf("the log of p%d:\n%s", p, read(t, c.path(p, "log")))
			}
		})
	}
	c.start(1, 2, 3)
	return c
}

func (c *nfsCluster) path(p int, kind string) string { return fmt.Sprintf("%s/p%d.%s", c.dir, p, kind) }

// mount mounts the disks of p at the NFS client of a machine. The server tells clients apart by host name.
func (c *nfsCluster) mount(p, machine int, options string) {
	shell(c.t, `mkdir -p "$2"; nsenter -n/run/netns/n$1 unshare -u sh -ec "hostname client$1
		mount -t nfs4 -o vers=4.2,addr=10.9.0.1,clientaddr=10.9.$1.2,$3 10.9.0.1:/$4 '$2'"`,
		fmt.Sprint(machine), c.path(p, "mount"), options, filepath.Base(c.share))
}

// start starts processes, and waits until they are ready.
func (c *nfsCluster) start(processes ...int) {
	for _, p := range processes {
		c.forward(p, "1")
		const script = `exec nsenter -F -n/run/netns/n$0 paxon node --config "$1" 2>> "$2"`
		node := exec.Command("sh", "-c", script, fmt.Sprint(p), c.path(p, "yaml"), c.path(p, "log"))
		require.NoError(c.t, node.Start())
		c.running[p] = node
	}
	for _, p := range processes {
		c.awaitStatus(p, func(s client.Status) bool { return s.Ready })
	}
}

func (c *nfsCluster) awaitStatus(p int, holds func(client.Status) bool) {
	require.NoError(c.t, await(func() (bool, error) {
		status, err := c.clients[p].Status(c.t.Context())
		return err == nil && holds(status), err
	}), "the status of p%d", p)
}

func (c *nfsCluster) kill(p int) {
	if node := c.running[p]; node != nil {
		delete(c.running, p)
		assert.NoError(c.t, node.Process.Kill())
		assert.EqualError(c.t, node.Wait(), "signal: killed", "p%d has ended by itself", p)
		c.clients[p].Close()
	}
}

// forward sets whether the packets of a process reach its peers. They always reach the server and the test.
func (c *nfsCluster) forward(p int, value string) {
	write(c.t, fmt.Sprintf("/proc/sys/net/ipv4/conf/v%d/forwarding", p), value)
}

// takeOver lets a process decide while those after it are frozen, and kills it. The next one then decides.
// The result has the messages that this successor has lost.
func (c *nfsCluster) takeOver(leader int) map[string]tob.Position {
	const count = 2
	last := c.send(leader, 1)
	for p := leader; p <= 3; p++ {
		c.awaitStatus(p, func(s client.Status) bool {
			return int(s.Leader) == leader && s.NextBatch > last.Instance
		})
		for disk := 1; disk <= 3; disk++ {
			c.cacheOwners(p, disk)
		}
	}
	c.forward(leader, "0")
	for p := leader + 1; p <= 3; p++ {
		require.NoError(c.t, c.running[p].Process.Signal(unix.SIGSTOP))
		c.cacheAbsence(p, leader, int(last.Instance)+count)
	}
	c.send(leader, count)
	c.kill(leader)
	for _, node := range c.running {
		require.NoError(c.t, node.Process.Signal(unix.SIGCONT))
	}
	c.send(leader+1, count)
	return c.lost(leader + 1)
}

// cutPower cuts the link of a machine and kills its process, so its kernel returns nothing to the server. The
// others must replace floors, blocks, fences and disk.json before the lease of that machine ends.
func (c *nfsCluster) cutPower(victim, survivor int) {
	c.send(1, 5)
	shell(c.t, "/tools/ip link set v$1 down", fmt.Sprint(victim))
	defer shell(c.t, "/tools/ip link set v$1 up", fmt.Sprint(victim)) // The unmount needs the server.
	require.NoError(c.t, c.running[victim].Process.Kill())
	info := shell(c.t, `grep -lF "10.9.$1.2:" /proc/fs/nfsd/clients/*/info`, fmt.Sprint(victim))
	states := read(c.t, filepath.Dir(info)+"/states")
	require.Contains(c.t, states, "type: lock")
	require.NotContains(c.t, states, "type: deleg")

	c.send(survivor, 3)
	_, err := c.clients[survivor].Edit(c.t.Context(), client.Edit{Remove: []process.ID{process.ID(victim)}})
	require.NoError(c.t, err)
	c.send(survivor, 3)
	require.Contains(c.t, read(c.t, info), "status: confirmed", "the lease has ended")
	require.Empty(c.t, c.lost(survivor), "acknowledged messages are lost")
}

// cacheAbsence looks for an owner's blocks up to a key, through the mount of p. That NFS client then
// remembers the missing ones, as it does after a poll. So the scene does not depend on when a process polls.
func (c *nfsCluster) cacheAbsence(p, owner, last int) {
	for disk := 1; disk <= 3; disk++ {
		for key := 1; key <= last; key++ {
			block := fmt.Sprintf("%s/%d/p%d/%d", c.path(p, "mount"), disk, owner, key)
			if _, err := os.Stat(block); err != nil {
				require.ErrorIs(c.t, err, fs.ErrNotExist)
			}
		}
	}
}

// cacheOwners waits until the NFS client of p has the final listing of a disk. A later listing from the
// server would show that the directories have changed, and so end the cached absences.
func (c *nfsCluster) cacheOwners(p, disk int) {
	root := fmt.Sprintf("%s/%d", c.path(p, "mount"), disk)
	require.NoError(c.t, await(func() (bool, error) {
		err := unix.Statx(unix.AT_FDCWD, root, unix.AT_STATX_FORCE_SYNC, unix.STATX_ALL, &unix.Statx_t{})
		if err != nil {
			return false, err
		}
		owners, err := filepath.Glob(root + "/p?")
		return len(owners) == 3, err
	}), root)
}

// send broadcasts messages one after the other, and returns the last position.
func (c *nfsCluster) send(p, count int) (position tob.Position) {
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	for range count {
		payload := fmt.Sprintf("message %d, at p%d", len(c.acknowledged)+1, p)
		var err error
		position, err = c.clients[p].Broadcast(ctx, []byte(payload))
		require.NoError(c.t, err, payload)
		c.acknowledged[payload] = position
		c.t.Logf("%s has the position %v", payload, position)
	}
	return position
}

// lost returns the acknowledged messages that a process has not delivered at their positions.
func (c *nfsCluster) lost(p int) map[string]tob.Position {
	lost := maps.Clone(c.acknowledged)
	for d, err := range c.clients[p].Deliveries(c.t.Context(), tob.Position{}, false) {
		require.NoError(c.t, err)
		if lost[string(d.Payload)] == d.Position {
			delete(lost, string(d.Payload))
		}
	}
	return lost
}
