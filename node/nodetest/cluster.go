package nodetest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node"
	"paxon/node/secure/credentials"
	"paxon/process"
	"paxon/tob"
)

// Cluster is a cluster that runs within a test.
type Cluster struct {
	t       testing.TB
	config  Config
	ids     []process.ID
	members map[process.ID]*member
	network *network
	disks   func() ([]string, error) // The shared disks.
	memory  string                   // The directory of a table.
	keyring keyring

	changing sync.Mutex // Held while processes start or end.
}

// member is a process over all its starts.
type member struct {
	id    process.ID
	said  tail
	drive *drive
	files *vfs.MemFS // Guarded by Cluster.changing.
	now   atomic.Pointer[incarnation]
}

// incarnation is a process from a start to its end.
type incarnation struct {
	node host
	disk *disk
	// awaited says that the test expects it to end.
	awaited atomic.Bool
}

// New starts a cluster, and waits until it is founded. It ends with the test.
func New(t testing.TB, config Config) *Cluster {
	t.Helper()
	config = config.complete()
	if config.Processes < 1 || config.Processes > node.MaxProcesses {
		t.Fatalf("nodetest: %d processes: expected 1 to %d", config.Processes, node.MaxProcesses)
	}
	c := &Cluster{t: t, config: config, members: map[process.ID]*member{}}
	// Cleanups run in reverse order. So the directories outlast close, which ends the processes.
	disks := t.TempDir()
	c.memory, c.keyring.dir = t.TempDir(), credentials.Dir(t.TempDir())
	c.disks = sync.OnceValues(func() ([]string, error) { return formatDisks(disks) })
	for i := range config.Processes + config.Spares {
		id := process.ID(i + 1)
		c.ids = append(c.ids, id)
		c.members[id] = &member{id: id, drive: newDrive(), files: vfs.NewCrashableMem()}
	}
	c.network = newNetwork(c.ids, config.Bandwidth)
	t.Cleanup(c.close)
	c.Start(c.ids[:config.Processes]...)
	c.awaitFounding()
	return c
}

// foundingTime is how long New waits for the founding.
const foundingTime = 10 * time.Second

// awaitFounding lets the founders agree, so that a test may stop one at once. Founders whose configurations
// differ never agree, which a test may intend.
func (c *Cluster) awaitFounding() {
	ctx, cancel := context.WithTimeout(c.t.Context(), foundingTime)
	defer cancel()
	for _, id := range c.Running() {
		_ = c.members[id].now.Load().node.AwaitFounding(ctx)
	}
}

// close ends all processes. It fails the test if one has ended by itself.
func (c *Cluster) close() {
	c.t.Helper()
	if err := c.lost(); err != nil {
		c.t.Errorf("nodetest: %v", err)
	}
	if c.t.Failed() {
		c.t.Log(c.lastWords())
	}
	c.changing.Lock()
	defer c.changing.Unlock()
	kill(c.thatRun(nil))
	for _, m := range c.members { // One that has stopped by itself may still be closing its files.
		if now := m.now.Load(); now != nil {
			now.end()
		}
	}
	c.network.links.Close()
}

// Processes returns all processes, whether they run or not.
func (c *Cluster) Processes() []process.ID { return slices.Clone(c.ids) }

// Running returns the processes that run.
func (c *Cluster) Running() []process.ID {
	return slices.DeleteFunc(c.Processes(), func(id process.ID) bool { return !c.members[id].runs() })
}

// Node returns the Node of a process since its last start. Once the process has ended, its methods return
// errors.
func (c *Cluster) Node(id process.ID) *node.Node {
	c.t.Helper()
	now := c.member(id).now.Load()
	if now == nil {
		c.t.Fatalf("nodetest: %v is a spare that has never run: call Start", id)
	}
	n, ok := now.node.(*node.Node)
	if !ok {
		c.t.Fatalf("nodetest: %v runs registers, and has no Node: use the result of OpenRegisters", id)
	}
	return n
}

// Carried returns the bytes that a process has sent and received, over all its starts. They are counted only
// with Config.Bandwidth.
func (c *Cluster) Carried(id process.ID) (up, down int64) { return c.network.links.Carried(int(id)) }

// Written returns the bytes that a process has written to its disk, over all its starts. The zeros in a new
// segment of the log do not count.
func (c *Cluster) Written(id process.ID) int64 {
	c.t.Helper()
	return c.member(id).drive.written.Load()
}

// member finds a process.
func (c *Cluster) member(id process.ID) *member {
	c.t.Helper()
	m := c.members[id]
	if m == nil {
		c.t.Fatalf("nodetest: there is no %v: expected one of %v", id, c.ids)
	}
	return m
}

// chosen returns the given processes or, if none are given, those that run.
func (c *Cluster) chosen(ids []process.ID) []process.ID {
	if len(ids) > 0 {
		return ids
	}
	return c.Running()
}

// Broadcast broadcasts a message at a process, waits until it is delivered there, and returns its position.
func (c *Cluster) Broadcast(id process.ID, payload []byte) tob.Position {
	c.t.Helper()
	n := c.Node(id)
	ctx, cancel := c.patience()
	defer cancel()
	at, err := n.Broadcast(ctx, payload)
	if err != nil {
		c.fatal(fmt.Errorf("a broadcast at %v: %w", id, err))
	}
	c.settle()
	return at
}

// runs says whether the process runs.
func (m *member) runs() bool {
	now := m.now.Load()
	return now != nil && now.node.Err() == nil
}

// lost returns why processes have ended by themselves, or nil. It ignores those that the test expects to end.
func (c *Cluster) lost() (all error) {
	for _, id := range c.ids {
		all = errors.Join(all, c.members[id].lost())
	}
	return all
}

// lost returns why the process has ended by itself, or nil.
func (m *member) lost() error {
	now := m.now.Load()
	if now == nil || now.awaited.Load() {
		return nil
	}
	err := now.node.Err()
	if err != nil && !errors.Is(err, node.ErrClosed) && !errors.Is(err, node.ErrRemoved) {
		return fmt.Errorf("%v has ended by itself: %w", m.id, err)
	}
	return nil
}

// patience returns the context of a wait.
func (c *Cluster) patience() (context.Context, context.CancelFunc) {
	return context.WithTimeout(c.t.Context(), c.config.Patience)
}
