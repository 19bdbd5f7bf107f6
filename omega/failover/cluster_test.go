package failover_test

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
)

const (
	ms       = time.Millisecond
	step     = 100 * time.Microsecond
	interval = 50 * ms
	timeout  = 300 * ms
)

type ids = []process.ID

// cluster is processes with the default times. Each has a clock of its own, which stands during its pauses.
type cluster struct {
	now     time.Duration
	ends    []*end
	flights []flight
	delay   func(from, to process.ID) time.Duration
	adjust  func(p process.ID, c *omega.Config, h *omega.Hooks)
	roster  omega.Roster
	waiting bool // Requests wait at all processes.

	early      int // The early heartbeats so far.
	firstEarly time.Duration
}

type end struct {
	part     omega.Part
	net      *fake.Net[omega.Heartbeat]
	clock    *fake.Clock
	paused   bool
	next     uint64
	changes  ids
	notified func()
}

type flight struct {
	at       time.Duration
	from, to process.ID
	beat     omega.Heartbeat
}

// started returns n processes that trust p1, and know each other's distance.
func started(t *testing.T, n int, prepare ...func(c *cluster)) *cluster {
	t.Helper()
	c := &cluster{
		ends: make([]*end, n), delay: func(_, _ process.ID) time.Duration { return step },
		adjust: func(process.ID, *omega.Config, *omega.Hooks) {},
		roster: omega.Roster{Voters: fake.NewNet[int](1, n).All(), Leads: true},
	}
	for _, f := range prepare {
		f(c)
	}
	for _, p := range c.roster.Voters {
		c.start(p, 1)
	}
	c.run(time.Second + 5*ms) // No heartbeat is in flight.
	require.Equal(t, slices.Repeat(ids{1}, n), c.trusted(c.roster.Voters...))
	for _, e := range c.ends {
		e.changes = nil
	}
	return c
}

func (c *cluster) start(p process.ID, incarnation process.Incarnation) {
	e := &end{net: fake.NewNet[omega.Heartbeat](p, len(c.ends)), clock: &fake.Clock{}}
	config := omega.Config{
		Interval: interval, Timeout: timeout, Increase: 100 * ms, MaxTimeout: 5 * time.Second, Lag: 4,
		Failover: omega.ByDoubt,
	}
	hooks := omega.Hooks{
		Progress:  func() omega.Progress { return omega.Progress{Next: e.next} },
		Waiting:   func() bool { return c.waiting },
		Changed:   func() { e.changes = append(e.changes, c.trusted(p)...) },
		Roster:    func() omega.Roster { return c.roster },
		Subscribe: func(changed func()) { e.notified = changed },
	}
	if c.adjust(p, &config, &hooks); config.Failover == omega.ByTimeout {
		e.part = omega.New(e.net, e.clock, incarnation, config, hooks)
	} else {
		e.part = failover.New(e.net, e.clock, incarnation, config, hooks)
	}
	c.ends[p-1] = e
	e.part.Start()
}

func (c *cluster) at(p process.ID) *failover.Part { return c.ends[p-1].part.(*failover.Part) }

func (c *cluster) pause(paused bool, some ...process.ID) {
	for _, p := range some {
		c.ends[p-1].paused = paused
	}
}

// freeze pauses a process for a time while requests wait, and lets it read its mail.
func (c *cluster) freeze(p process.ID, d time.Duration) {
	c.waiting = true
	c.pause(true, p)
	c.run(d)
	c.pause(false, p)
	c.waiting = false
	c.run(interval + 10*ms)
}

func (c *cluster) run(d time.Duration) {
	for end := c.now + d; c.now < end; {
		c.now += step
		for i, e := range c.ends {
			if !e.paused {
				c.turn(process.ID(i+1), e)
			}
		}
	}
}

func (c *cluster) turn(p process.ID, e *end) {
	e.clock.Advance(step)
	c.flights = slices.DeleteFunc(c.flights, func(f flight) bool {
		due := f.to == p && f.at <= c.now
		if due {
			e.part.Receive(f.from, f.beat)
		}
		return due
	})
	if f, has := e.part.(*failover.Part); has {
		f.Turn()
	}
	for _, s := range e.net.Take() {
		if standing, _ := failover.ParseStanding(s.Message.Extra(failover.Extra)); standing.Early {
			c.early, c.firstEarly = c.early+1, cmp.Or(c.firstEarly, c.now)
		}
		c.flights = append(c.flights, flight{c.now + c.delay(p, s.To), p, s.To, s.Message})
	}
}

func (c *cluster) trusted(some ...process.ID) (all ids) {
	for _, p := range some {
		trusted, _ := c.ends[p-1].part.Trusted()
		all = append(all, trusted)
	}
	return all
}

// prefer changes the roster at all processes.
func (c *cluster) prefer(p process.ID) {
	c.roster.Preferred, c.roster.PreferredEpoch = p, 1
	for _, e := range c.ends {
		e.notified()
	}
}

// level gives one process another level of failover.
func level(of process.ID, l omega.Failover) func(c *cluster) {
	return func(c *cluster) {
		c.adjust = func(p process.ID, config *omega.Config, _ *omega.Hooks) {
			if p == of {
				config.Failover = l
			}
		}
	}
}
