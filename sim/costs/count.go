package costs

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"paxon/internal/traced"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/sim"
)

// counter is what the events so far come to, while one process broadcasts. It is also the driver of the run.
type counter struct {
	prompt
	unstable         error // The first sign that the period is not stable.
	messages, forced int
	lives            []life
	broadcaster      process.ID
	stable, ended    int // So many of the lives are stable, and so many have an outcome.
	instances        map[register.Instance]*instance
}

// instance is when what happened last in one instance.
type instance struct {
	proposed, decided, everywhere int64
	delivers                      bool // It has a message.
}

// life is when what happened to one message. Messages of one process are decided in the order
// in which they are broadcast, here each in an instance of its own.
type life struct {
	broadcast, stable, delivered int64
	instance
}

func (c *counter) reset() {
	*c = counter{prompt: c.prompt, instances: map[register.Instance]*instance{}}
}

// Message counts a packet between two processes, unless it is sent because of time.
func (c *counter) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	if !periodic(p) {
		c.messages++
	}
	return c.prompt.Message(from, to, p)
}

// periodic says whether a packet is sent because of time.
func periodic(p retransmit.Packet) bool {
	switch p.Body.(type) {
	case nil, omega.Heartbeat, interface{ Periodic() }:
		return true
	}
	return false
}

func (c *counter) event(e sim.TraceEvent) {
	switch e.Event {
	case "put", "write":
		c.forced++
	case "broadcast":
		c.lives = append(c.lives, life{broadcast: e.Nanoseconds})
		c.broadcaster = e.Process
	case "stable":
		if e.Process == c.broadcaster && c.stable < len(c.lives) {
			c.lives[c.stable].stable = e.Nanoseconds
			c.stable++
		}
	case "outcome":
		if c.ended == len(c.lives) {
			c.unstable = cmp.Or(c.unstable,
				fmt.Errorf("the outcome %s of an earlier message: expected a stable period", e.Text))
			return
		}
		c.lives[c.ended].delivered = e.Nanoseconds
		c.ended++
	case "invoke", "return", "deliver":
		c.progress(e)
	}
}

// progress notes an event of an instance.
func (c *counter) progress(e sim.TraceEvent) {
	if e.Event != "deliver" && traced.Name(e.Text) != "propose" {
		return // An operation of the register.
	}
	l := c.instances[e.Instance]
	if l == nil {
		l = &instance{}
		c.instances[e.Instance] = l
	}
	switch e.Event {
	case "invoke":
		l.proposed = e.Nanoseconds
	case "return":
		l.decided = e.Nanoseconds
	default:
		l.everywhere, l.delivers = e.Nanoseconds, e.Text != "[]"
	}
}

// match gives each message the instance that has delivered it.
func (c *counter) match() error {
	if c.unstable != nil {
		return c.unstable
	}
	if len(c.lives) != counted {
		return fmt.Errorf("%d messages were broadcast: expected %d", len(c.lives), counted)
	}
	var full []instance
	for _, l := range slices.Sorted(maps.Keys(c.instances)) {
		if c.instances[l].delivers {
			full = append(full, *c.instances[l])
		}
	}
	if len(full) != len(c.lives) {
		return fmt.Errorf("%d instances deliver messages: expected the %d messages in instances of their own",
			len(full), len(c.lives))
	}
	for i := range c.lives {
		c.lives[i].instance = full[i]
	}
	return nil
}

// costs are the averages, and the paths, which must be the same for all. The forced logs of a path are from
// the quickest message of a run with slow disks, because others may wait for an earlier message's.
func (c *counter) costs(slow *counter) (Costs, error) {
	costs := c.lives[0].costs()
	for i, l := range c.lives {
		if other := l.costs(); other != costs {
			return Costs{}, fmt.Errorf("message %d costs %v, the first one %v: expected a stable period",
				i+1, other, costs)
		}
	}
	for i, p := range costs.paths() {
		least := math.MaxInt
		for _, l := range slow.lives {
			least = min(least, new(l.costs()).paths()[i].Steps) // The units are swapped.
		}
		if *p != (Path{}) {
			p.Forced = max(p.Forced, least)
		}
	}
	costs.Messages = float64(c.messages) / counted
	costs.Forced = float64(c.forced) / counted
	return costs, nil
}

func (c *Costs) paths() []*Path { return []*Path{&c.Decision, &c.Delivery, &c.Elsewhere, &c.Stable} }

func (l life) costs() Costs {
	c := Costs{
		Delivery:  path(l.delivered - l.broadcast),
		Elsewhere: path(l.everywhere - l.broadcast),
	}
	if l.decided > 0 {
		c.Decision = path(l.decided - l.proposed)
	}
	if 0 < l.stable && l.stable < l.delivered {
		c.Stable = path(l.stable - l.broadcast)
	}
	return c
}

func path(nanoseconds int64) Path {
	d := time.Duration(nanoseconds)
	return Path{Steps: int(d / step), Forced: int(d % step / force), Reads: int(d % force / read)}
}
