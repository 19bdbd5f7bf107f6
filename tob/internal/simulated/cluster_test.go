// Package simulated_test tests the broadcast on simulated clusters. Package tob has tests of its unexported
// names, so the same tests beside it would make Go compile the simulator and all seasons once more.
package simulated_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

type ids = []process.ID

// calm is a driver without faults: a message takes a millisecond, and so does an fsync.
type calm struct {
	slower map[[2]process.ID]time.Duration // So much longer it takes on some links.
}

func (c calm) Message(from, to process.ID, _ retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond + c.slower[[2]process.ID{from, to}]}
}
func (calm) Disk(process.ID) time.Duration { return time.Millisecond }
func (calm) Survives(process.ID, int) int  { return 0 }

// changing is a simulated cluster that begins with p1 to p3. Four more processes wait to be added.
type changing struct {
	*sim.World
	calm    calm
	t       *testing.T
	options seasons.Options
	batches map[register.Instance]string // As the first process has delivered them.
	sent    int
	acks    []time.Duration // When each broadcast has ended.
}

func newChanging(t *testing.T, variant string) *changing {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	driver := calm{map[[2]process.ID]time.Duration{}}
	c := &changing{
		World: sim.NewWorld(7, driver), calm: driver, t: t, options: seasons.DefaultOptions(),
		batches: map[register.Instance]string{},
	}
	c.options.Limits.Window, c.options.Limits.CheckpointBatches = 4, 8
	c.options.Limits.Ahead, c.options.Limits.Update = 8, 160
	c.options.Retransmit.Window = seasons.RetransmitWindow(c.options.Limits)
	if v.Disks {
		c.Disks = sim.NewDisks(c.World, 3, func(int) time.Duration { return time.Millisecond })
	}
	c.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		founders := ids{1, 2, 3}
		if !slices.Contains(founders, offer.Net.Self()) {
			founders = nil
		}
		offer.Configurations = tob.Founding(offer.Net.Self(), tob.Homeless(founders), c.options.Limits)
		offer.Deliver = func(l register.Instance, batch register.Value) {
			if first, known := c.batches[l]; known {
				require.Equal(t, first, string(batch), "instance %d at %v", l, offer.Net.Self())
			}
			c.batches[l] = string(batch)
		}
		return v.Build(offer, c.options)
	}
	for _, p := range c.All() {
		c.Start(p)
	}
	c.broadcast(1)
	return c
}

func (c *changing) process(p process.ID) *seasons.Process {
	return c.Host(p).Actor().(*seasons.Process)
}
func (c *changing) at(p process.ID) *tob.TOB { return c.process(p).TOB() }

func (c *changing) leader(p process.ID) process.ID {
	leader, _ := c.process(p).Leader()
	return leader
}

// within runs the cluster until a condition holds, for some virtual time at most.
func (c *changing) within(most time.Duration, holds func() bool) bool {
	for end := c.Now() + most; !holds(); c.Step() {
		if c.Now() > end {
			return false
		}
	}
	return true
}

func (c *changing) await(what string, holds func() bool) {
	c.t.Helper()
	require.True(c.t, c.within(5*time.Second, holds), what)
}

func (c *changing) pass(d time.Duration) { c.within(d, func() bool { return false }) }

// begin broadcasts a message, and calls done at its delivery.
func (c *changing) begin(p process.ID, done func()) {
	c.sent++
	c.Call(p, func() {
		c.at(p).Broadcast(fmt.Appendf(nil, "m%d", c.sent), func(o tob.Outcome) {
			require.Equal(c.t, tob.Delivered, o.Status)
			c.acks = append(c.acks, c.Now())
			done()
		})
	})
}

func (c *changing) broadcast(p process.ID) {
	c.t.Helper()
	done := false
	c.begin(p, func() { done = true })
	c.await(fmt.Sprintf("%v delivers its message", p), func() bool { return done })
}

// load makes a process broadcast a message each millisecond, for ever.
func (c *changing) load(p process.ID) {
	c.begin(p, func() {})
	c.At(time.Millisecond, func() { c.load(p) })
}

// editing is an edit in flight.
type editing struct {
	over   bool
	result tob.Configuration
	err    error
}

func (c *changing) beginEdit(p process.ID, e tob.Edit) *editing {
	r := &editing{}
	c.Call(p, func() {
		c.at(p).Edit(e, func(result tob.Configuration, err error) { *r = editing{true, result, err} })
	})
	return r
}

func (c *changing) tryEdit(p process.ID, e tob.Edit) (tob.Configuration, error) {
	c.t.Helper()
	r := c.beginEdit(p, e)
	c.await(fmt.Sprintf("the edit %+v ends", e), func() bool { return r.over })
	return r.result, r.err
}

func (c *changing) edit(p process.ID, e tob.Edit) tob.Configuration {
	c.t.Helper()
	result, err := c.tryEdit(p, e)
	require.NoError(c.t, err)
	return result
}

func (c *changing) crash(some ...process.ID) {
	for _, p := range some {
		c.Crash(p)
	}
}

func (c *changing) restart(some ...process.ID) {
	c.crash(some...)
	for _, p := range some {
		c.Start(p)
	}
}

// truncate broadcasts until the processes have dropped the beginning of their histories.
func (c *changing) truncate(some ...process.ID) (first register.Instance) {
	for range 30 {
		c.broadcast(some[0])
	}
	c.pass(200 * time.Millisecond)
	for _, p := range some {
		c.Call(p, func() { first = c.at(p).Truncate(12) })
		require.EqualValues(c.t, 12, first)
	}
	return first
}
