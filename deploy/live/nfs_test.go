//go:build hunt && linux

package live

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"paxon/client"
	"paxon/process"
	"paxon/tob"
)

const documented = "hard,lookupcache=none" // The manual's options of a mount.

// frequentRemovals makes a few decisions replace floors and fences.
const frequentRemovals = "limits: {checkpointBatches: 2, window: 2}"

// TestTakeoversOnNFS lets leaders decide alone and die. Only the shared disks tell the successors of those
// decisions. It also keeps files open, cuts the power of machines, and crashes the server. Four seeds in a
// row have all variants.
func TestTakeoversOnNFS(t *testing.T) {
	if os.Getenv(roleVariable) != "guest" {
		runInGuest(t)
		return
	}
	variant := []string{"fall+spring+summer", "summer", "fall+summer", "spring+summer"}[*seed%4]
	t.Run(variant+" with takeovers", func(t *testing.T) {
		c := newNFSCluster(t, variant, documented)
		require.Empty(t, c.takeOver(1), "p2 has lost acknowledged messages")
		if !strings.Contains(variant, "spring") { // Spring elects only with a majority.
			require.Empty(t, c.takeOver(2), "p3 has lost acknowledged messages")
		}
		c.start(1)
		c.send(1, 1)
		require.Empty(t, c.lost(1), "p1 has lost acknowledged messages")
	})
	for victim, role := range []string{"the leader", "a follower"} {
		t.Run(variant+" with a power cut of "+role, func(t *testing.T) {
			c := newNFSCluster(t, variant, documented, frequentRemovals)
			c.cutPower(1+victim, 2-victim)
		})
	}
	for options, flaw := range map[string]string{"nocto": "with nocto", "defaults": "without lookupcache"} {
		t.Run("summer with "+options, func(t *testing.T) {
			c := prepareNFSCluster(t, 1, "summer", options)
			c.launch(1)
			c.awaitStatus(1, func(s client.Status) bool {
				return !s.Ready && strings.Contains(read(t, c.path(1, "log")), "is mounted "+flaw)
			})
			require.NoDirExists(t, c.share+"/1/p1")
		})
	}
	t.Run("summer with a removed mark", func(t *testing.T) {
		r := newRelay(t)
		c := prepareNFSCluster(t, 1, "summer", fmt.Sprint(documented, ",port=", r.port))
		c.start(1, 2, 3)
		require.NoError(t, os.Remove(c.killBetweenRenames(r)))
		c.start(2)
		c.send(2, 1)
		require.NotEmpty(t, c.lost(2), "the test does not notice a forgotten vote")
	})
	runOnOneDisk(t, variant)
}

// runOnOneDisk has the scenes in which further disks would only hide a forgotten vote.
func runOnOneDisk(t *testing.T, variant string) {
	t.Helper()
	t.Run("summer with a kill between two renames", func(t *testing.T) {
		r := newRelay(t)
		c := prepareNFSCluster(t, 1, "summer", fmt.Sprint(documented, ",port=", r.port))
		c.start(1, 2, 3)
		c.killBetweenRenames(r)
		for _, p := range []int{2, 1} {
			c.start(p)
			c.send(p, 1)
			require.Empty(t, c.lost(p), "p%d has lost acknowledged messages", p)
		}
	})
	t.Run(variant+" with two processes and open files on one mount", func(t *testing.T) {
		c := prepareNFSCluster(t, 1, variant, documented, frequentRemovals)
		require.NoError(t, unix.Unmount(c.path(2, "mount"), 0))
		require.NoError(t, unix.Mount(c.path(1, "mount"), c.path(2, "mount"), "", unix.MS_BIND, ""))
		c.start(1, 2, 3)
		renamed := c.keepFilesOpen(1)
		c.send(1, 2)
		c.compete()
		c.kill(1)
		c.send(2, 1)
		_, err := c.clients[2].Edit(t.Context(), client.Edit{Remove: []process.ID{1}})
		require.NoError(t, err)
		for _, p := range []int{2, 3} {
			c.send(p, 2)
			require.Empty(t, c.lost(p), "p%d has lost acknowledged messages", p)
		}
		require.True(t, renamed(), "no open file was replaced")
	})
	t.Run(variant+" with a crash of the server", func(t *testing.T) {
		c := prepareNFSCluster(t, 1, variant, documented)
		c.start(1, 2, 3)
		c.send(1, 1)
		c.crashServer()
		c.send(2, 2)
		require.Empty(t, c.lost(2), "p2 has lost acknowledged messages")
	})
}

// nfsCluster is three processes on shared disks. Each process is an NFS client with its own caches.
type nfsCluster struct {
	t          *testing.T
	dir, share string
	running    map[int]*exec.Cmd
	clients    map[int]*client.Client
	sent       atomic.Int32

	mu           sync.Mutex              // Of concurrent broadcasts.
	acknowledged map[string]tob.Position // By payload.
}

// newNFSCluster starts a cluster on three disks.
func newNFSCluster(t *testing.T, variant, options string, settings ...string) *nfsCluster {
	t.Helper()
	c := prepareNFSCluster(t, 3, variant, options, settings...)
	c.start(1, 2, 3)
	return c
}

// prepareNFSCluster formats and mounts the disks, and starts no process.
func prepareNFSCluster(t *testing.T, disks int, variant, options string, settings ...string) *nfsCluster {
	t.Helper()
	c := &nfsCluster{
		t: t, dir: t.TempDir(), share: shell(t, "mktemp -d -p /srv"),
		running:      map[int]*exec.Cmd{},
		clients:      map[int]*client.Client{},
		acknowledged: map[string]tob.Position{},
	}
	disksIn := func(dir string) (paths []string) {
		for disk := 1; disk <= disks; disk++ {
			paths = append(paths, fmt.Sprint(dir, "/", disk))
		}
		return paths
	}
	shell(t, `paxon disks format --cluster nfs "$@"`, disksIn(c.share)...)
	for p := 1; p <= 3; p++ {
		c.mount(p, options)
		config := fmt.Sprintf(`cluster: nfs
process: %d
api: 10.9.%[1]d.2:7201
trustedNetwork: [links, clients]
peers: {1: "10.9.1.2:7101", 2: "10.9.2.2:7101", 3: "10.9.3.2:7101"}
variant: %s
dir: %q
disks: ["%s"]
`, p, variant, c.path(p, "data"), strings.Join(disksIn(c.path(p, "mount")), `", "`))
		config += strings.Join(settings, "\n") + "\n"
		suspect := "400ms"
		if p == 1 {
			suspect = "1m" // It goes on leading when it is cut off, also with spring.
		}
		write(t, c.path(p, "yaml"), config+"timeouts: {failover: timeout, suspect: "+suspect+"}\n")
		write(t, c.path(p, "log"), "")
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
	return c
}

func (c *nfsCluster) path(p int, kind string) string { return fmt.Sprintf("%s/p%d.%s", c.dir, p, kind) }

// mount mounts the disks of p at its own NFS client. The server tells clients apart by host name.
func (c *nfsCluster) mount(p int, options string) {
	shell(c.t, `mkdir -p "$2"; nsenter -n/run/netns/n$1 unshare -u sh -ec "hostname client$1
		mount -t nfs4 -o vers=4.2,addr=10.9.0.1,clientaddr=10.9.$1.2,$3 10.9.0.1:/$4 '$2'"`,
		fmt.Sprint(p), c.path(p, "mount"), options, filepath.Base(c.share))
}

// start starts processes, and waits until they are ready.
func (c *nfsCluster) start(processes ...int) {
	for _, p := range processes {
		c.launch(p)
	}
	for _, p := range processes {
		c.awaitStatus(p, func(s client.Status) bool { return s.Ready })
	}
}

func (c *nfsCluster) launch(p int) {
	c.forward(p, "1")
	const script = `exec nsenter -F -n/run/netns/n$0 paxon node --config "$1" 2>> "$2"`
	node := exec.Command("sh", "-c", script, fmt.Sprint(p), c.path(p, "yaml"), c.path(p, "log"))
	require.NoError(c.t, node.Start())
	c.running[p] = node
}

func (c *nfsCluster) signal(signal os.Signal, processes ...int) {
	for _, p := range processes {
		require.NoError(c.t, c.running[p].Process.Signal(signal))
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
	}
	c.forward(leader, "0")
	for p := leader + 1; p <= 3; p++ {
		c.signal(unix.SIGSTOP, p)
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

// send broadcasts messages one after the other, and returns the last position.
func (c *nfsCluster) send(p, count int) (position tob.Position) {
	for range count {
		var err error
		position, err = c.broadcast(c.t.Context(), p)
		require.NoError(c.t, err)
	}
	return position
}

// broadcast sends one message, and notes its position. It is safe for concurrent use.
func (c *nfsCluster) broadcast(ctx context.Context, p int) (tob.Position, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	payload := fmt.Sprintf("message %d, at p%d", c.sent.Add(1), p)
	position, err := c.clients[p].Broadcast(ctx, []byte(payload))
	if err != nil {
		return position, fmt.Errorf("%s: %w", payload, err)
	}
	c.t.Logf("%s has the position %v", payload, position)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.acknowledged[payload] = position
	return position, nil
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
