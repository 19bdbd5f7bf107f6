package traffictest

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/tob"
	"paxon/wire"
)

// Runs does random runs with faults. Each run gets a new watcher, which must return true for an event of
// some run.
func Runs(t *testing.T, name string, processes int, watcher func() func(e sim.TraceEvent) bool) {
	t.Helper()
	v, seen := seasontest.Variant(t, name), 0
	require.NoError(t, v.Check(processes))
	for seed := range uint64(20) {
		watch := watcher()
		r := sim.Run(sim.DefaultConfig(v, processes), seed, sim.TraceTo(func(e sim.TraceEvent) {
			if watch(e) {
				seen++
			}
		}))
		require.Nil(t, r.Violation, "%s, seed %d", name, seed)
	}
	require.Positive(t, seen, name)
	t.Logf("%s with %d processes: %d events", name, processes, seen)
}

// Step is the virtual time that a message takes in a Cluster. An fsync takes none.
const Step = time.Millisecond

// Cluster is a simulated cluster without faults of its own.
type Cluster struct {
	*sim.World
	Lose  func(to process.ID, m process.Message) bool // Nil for no loss.
	Bytes int                                         // Of all encoded messages but heartbeats.
	Puts  map[process.ID]int                          // The records that each process has stored.

	t          *testing.T
	monitor    *sim.Monitor
	codec      *wire.Codec
	broadcasts int
}

// Start runs a cluster until it has a leader.
func Start(t *testing.T, name string, processes int, o seasons.Options) *Cluster {
	t.Helper()
	v := seasontest.Variant(t, name)
	var types []any
	for _, m := range append(v.Messages(), seasons.Added()...) {
		types = append(types, m)
	}
	codec, err := wire.New(wire.Vmihailenco, types...)
	require.NoError(t, err)
	c := &Cluster{t: t, codec: codec, Puts: map[process.ID]int{}}
	c.World = sim.NewWorld(processes, driver{c})
	if v.Disks {
		c.Disks = sim.NewDisks(c.World, 3, func(int) time.Duration { return Step })
	}
	c.Trace = sim.TraceTo(func(e sim.TraceEvent) {
		if e.Event == "put" {
			c.Puts[e.Process]++
		}
	})
	c.monitor = sim.NewMonitor(c.World)
	c.Build = c.monitor.Build(v, o)
	for _, p := range c.All() {
		c.Start(p)
	}
	c.Pass(time.Second + 5*Step)
	return c
}

// Pass lets virtual time pass.
func (c *Cluster) Pass(d time.Duration) {
	passed := false
	c.At(d, func() { passed = true })
	for !passed {
		c.Step()
	}
	require.Nil(c.t, c.monitor.Violation())
}

// Process is the running incarnation of p.
func (c *Cluster) Process(p process.ID) *seasons.Process {
	running, ok := c.Host(p).Actor().(*seasons.Process)
	require.True(c.t, ok, "%v is down", p)
	return running
}

// Send has p broadcast 1,000 bytes, and does not wait for the outcome.
func (c *Cluster) Send(p process.ID) { c.send(p, func() {}) }

func (c *Cluster) send(p process.ID, done func()) {
	c.broadcasts++
	payload := fmt.Sprintf("%-1000d", c.broadcasts)
	c.Call(p, func() {
		note := c.monitor.Broadcast(p, payload, false)
		c.Process(p).TOB().Broadcast([]byte(payload), func(o tob.Outcome) {
			note(o)
			done()
		})
	})
}

// Broadcast has p broadcast 1,000 bytes, and returns the virtual time until the outcome.
func (c *Cluster) Broadcast(p process.ID) (took time.Duration) {
	begin, ended := c.Now(), false
	c.send(p, func() { took, ended = c.Now()-begin, true })
	for !ended {
		require.Less(c.t, c.Now()-begin, time.Minute, "the broadcast does not end")
		c.Step()
	}
	c.Pass(2 * Step)
	return took
}

type driver struct{ *Cluster }

func (driver) Disk(process.ID) time.Duration { return 0 }
func (driver) Survives(process.ID, int) int  { return 0 }

func (d driver) Message(_, to process.ID, p retransmit.Packet) []time.Duration {
	if _, beat := p.Body.(omega.Heartbeat); !beat && p.Body != nil {
		encoded, err := d.codec.AppendPacket(nil, p)
		require.NoError(d.t, err)
		d.Bytes += len(encoded)
	}
	if d.Lose != nil && d.Lose(to, p.Body) {
		return nil
	}
	return []time.Duration{Step}
}
