package replica_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// interval is the time between two heartbeats.
const interval = 10 * time.Millisecond

// cluster is three replicas without faults. Tests may crash p3, and send messages in its name.
type cluster struct {
	*sim.World
	monitor  *sim.Monitor
	replicas [5]*rig.Replica
	commands int
	toThird  []process.Message // All that p1 has sent to p3.
}

func newCluster(config rig.Config) *cluster { return newClusterOf(seasons.Paxos(), 3, config) }

func newClusterOf(v seasons.Variant, processes int, config rig.Config) *cluster {
	c, wrap := &cluster{}, config.Change.Parts
	config.Part.Silence = 10 * interval
	config.Later = func(h seasons.Host, w rig.Work, do func()) {
		h.Clock.After(map[rig.Work]time.Duration{rig.GiveUp: interval}[w], do)
	}
	config.Change.Parts = func(r *rig.Replica, p *rig.Parts) {
		if c.replicas[r.Self()] = r; wrap != nil {
			wrap(r, p)
		}
	}
	o := seasons.DefaultOptions()
	o.Omega.Interval, o.Omega.Timeout, o.Limits.CheckpointBatches = interval, 3*interval, 1
	c.World = sim.NewWorld(processes, c)
	c.monitor = sim.NewMonitor(c.World)
	c.Build = c.monitor.Build(rig.With(v, config), o)
	for _, p := range c.All() {
		c.Start(p)
	}
	c.pass(3)
	return c
}

// judged is a cluster that must violate no property.
func judged(t *testing.T, config rig.Config) *cluster {
	t.Helper()
	c := newCluster(config)
	t.Cleanup(func() { require.Nil(t, c.monitor.Violation()) })
	return c
}

func (c *cluster) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	if from == 1 && to == 3 {
		c.toThird = append(c.toThird, p.Body)
	}
	return []time.Duration{interval / 100}
}

func (*cluster) Disk(process.ID) time.Duration    { return interval / 100 }
func (*cluster) Survives(_ process.ID, n int) int { return n }
func (c *cluster) pass(intervals int)             { c.Until(c.Now() + time.Duration(intervals)*interval) }

// write does one command in each interval, at p1.
func (c *cluster) write(commands int) {
	for range commands {
		c.commands++
		c.Call(1, func() { c.replicas[1].Submit([]state.Entry{{Command: fmt.Append(nil, c.commands)}}, nil) })
		c.pass(1)
	}
}

// kept is the number of instances in the history of a process.
func (c *cluster) kept(p process.ID) int {
	first, next := c.Host(p).History.Bounds()
	return int(next - first)
}

func (c *cluster) first(p process.ID) register.Instance {
	first, _ := c.Host(p).History.Bounds()
	return first
}

func (c *cluster) isolate(p process.ID, broken bool) {
	for _, q := range c.All() {
		c.Cut(p, q, broken && p != q)
		c.Cut(q, p, broken && p != q)
	}
}
