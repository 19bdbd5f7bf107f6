//go:build long

package comeback_test

import (
	"cmp"
	"context"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

const (
	// The roles of the processes. All are founders, and Ω prefers the lowest.
	leader, steady, late process.ID = 1, 2, 3

	fewCallers   = 8
	messageBytes = 100_000
	takenAtOnce  = 16 << 20
)

// setting is a cluster whose callers fill its links or its disks.
type setting struct {
	variant   string
	processes int           // 0 for three.
	link      int64         // In bits a second, in each direction.
	disk      int64         // In bytes a second, 0 for no limit.
	roundTrip time.Duration // At least a millisecond.
	message   int           // In bytes, 0 for messageBytes.
	callers   int           // 0 for fewCallers.
	// snapshot is the bytes of the state of a machine, which keeps little history. It is 0 for a broadcast.
	snapshot int
	// unthrottled takes the clock from the broadcast, without which it has no throttle.
	unthrottled bool
}

// scene is a running setting.
type scene struct {
	*nodetest.Cluster
	t        *testing.T
	setting  setting
	replicas map[process.ID]*machine.Replica[*ballast]
	logged   logtest.Hook // The lines of all processes.

	answers atomic.Int64
	usual   float64 // Answers a second, while all processes run.
}

// ballast is a machine with a state of a fixed size.
type ballast struct{ size int }

func (*ballast) Apply(machine.Command) []byte { return nil }

func (b *ballast) Snapshot() (machine.Image, error) {
	return func(w io.Writer) error {
		_, err := w.Write(make([]byte, b.size))
		return err
	}, nil
}

func (*ballast) Restore(r io.Reader) error {
	_, err := io.Copy(io.Discard, r)
	return err
}

// play runs a test once the load is steady.
func (s setting) play(t *testing.T, test func(c *scene)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := &scene{t: t, setting: s, replicas: map[process.ID]*machine.Replica[*ballast]{}}
		c.Cluster = nodetest.New(t, nodetest.Config{
			Processes: s.processes, Spares: 1, Composition: s.composition(t), Open: c.open,
			Bandwidth: func(process.ID) (up, down int64) { return s.link, s.link },
		})
		for _, p := range c.Processes() {
			c.LimitDisk(p, s.disk)
			for _, q := range c.Processes() {
				if p != q {
					c.Delay(p, q, max(s.roundTrip, time.Millisecond)/2)
				}
			}
		}
		c.pass(2 * time.Second)
		require.Equal(t, leader, c.AwaitLeader())
		defer c.load()()
		c.pass(2 * time.Second)
		c.usual = c.rate(func() { c.pass(4 * time.Second) })
		test(c)
	})
}

func (s setting) composition(t *testing.T) *seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(s.variant)
	require.NoError(t, err)
	if broadcast := v.Broadcast; s.unthrottled {
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			parts.Pacing = nil
			return broadcast(h, parts)
		}
	}
	return &v
}

func (c *scene) open(config node.Config) (*node.Node, error) {
	config.Logger.(*logrus.Logger).AddHook(&c.logged)
	if c.setting.snapshot == 0 {
		return node.Open(config)
	}
	config.RetainBytes = 2 << 20
	r, err := machine.Open(machine.Config{Node: config, ImageBytes: 4 << 20}, &ballast{c.setting.snapshot})
	if err != nil {
		return nil, err
	}
	c.t.Cleanup(func() { _ = r.Close() }) // A killed replica has an error.
	c.replicas[config.Process] = r
	return r.Node(), nil
}

// load starts the callers. Each waits for its answer. They are at the leader, unless shared disks decide:
// those have no limit here, so only a follower's callers wait for a link.
func (c *scene) load() (stop func()) {
	at := leader
	if c.setting.composition(c.t).Disks {
		at = steady
	}
	n, replica, payload := c.Node(at), c.replicas[at], make([]byte, cmp.Or(c.setting.message, messageBytes))
	ctx, cancel := context.WithCancel(c.t.Context())
	call := func() (err error) {
		if replica != nil {
			_, err = replica.Do(ctx, payload)
		} else {
			_, err = n.Broadcast(ctx, payload)
		}
		return err
	}
	var group sync.WaitGroup
	for range cmp.Or(c.setting.callers, fewCallers) {
		group.Go(func() {
			err := call()
			for ; err == nil; err = call() {
				c.answers.Add(1)
			}
			assert.Error(c.t, ctx.Err(), "a caller has failed: %v", err)
		})
	}
	return func() {
		cancel()
		group.Wait()
	}
}

// pass lets virtual time pass.
func (c *scene) pass(d time.Duration) { require.NoError(c.t, wait.For(c.t.Context(), d)) }

// rate returns the answers a second during a call.
func (c *scene) rate(during func()) float64 {
	begun, before := time.Now(), c.answers.Load()
	during()
	return float64(c.answers.Load()-before) / time.Since(begun).Seconds()
}

// restart kills the late follower, starts it again, and returns its downtime. Replicas drop the history that
// it lacks, which may take longer than the least downtime.
func (c *scene) restart(least time.Duration) time.Duration {
	begun := time.Now()
	c.Kill(late)
	c.pass(least)
	var group sync.WaitGroup
	for _, p := range c.Running() {
		if r := c.replicas[p]; r != nil {
			group.Go(func() {
				_, err := r.Truncate(c.t.Context())
				assert.NoError(c.t, err)
			})
		}
	}
	group.Wait()
	c.Start(late)
	return time.Since(begun)
}

// readyWithin reports whether the late follower becomes ready in time, and then stays so. On a full disk it
// must stay ready for longer than that disk needs for the most that a process takes at once.
func (c *scene) readyWithin(limit time.Duration) bool {
	stays := 2 * time.Second
	if c.setting.disk > 0 {
		stays += takenAtOnce * time.Second / time.Duration(c.setting.disk)
	}
	begun := time.Now()
	for unready := begun; unready.Sub(begun) < limit; c.pass(50 * time.Millisecond) {
		if c.Node(late).Ready(c.t.Context()) != nil {
			unready = time.Now()
		} else if time.Since(unready) > stays {
			c.t.Logf("ready after %v", unready.Sub(begun))
			return true
		}
	}
	return false
}
