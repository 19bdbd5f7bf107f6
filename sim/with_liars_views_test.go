package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// The leader p1 is busy from 100 to 200 ms, and p4 lies. A client of p2 waits for 300 ms.
func TestOnlyAFloodExcusesTheBoundOfBT(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		flooded bool
		sender  process.ID // Of the messages that keep the leader busy.
		begins  time.Duration
		excused bool
	}{
		"a flood":                            {true, 4, 50 * ms, true},
		"a flood that was over":              {true, 4, 250 * ms, false},
		"correct clients":                    {false, 3, 50 * ms, false},
		"correct clients beside a flood":     {true, 3, 50 * ms, false},
		"a liar's clients that do not flood": {false, 4, 50 * ms, false},
	} {
		w := NewWorld(4, nil)
		w.liars, w.flooded = bitsOf([]process.ID{4}), c.flooded
		m := NewMonitor(w)
		m.config = &Config{}
		m.watchViews(seasons.Variant{}, options(tob.Limits{}))
		batch := tob.AppendFrame(nil, tob.Broadcast{Client: tob.Client{Process: c.sender}, Sequence: 1})
		for w.now = 0; w.now < c.begins+300*ms; w.now += ms {
			if w.now == c.begins {
				m.views.see(Observation{Kind: Broadcast, Process: 2})
			}
			if 100*ms <= w.now && w.now <= 200*ms {
				m.views.see(Observation{Kind: Deliver, Process: 1, Value: batch})
			}
		}
		m.views.see(Observation{Kind: BroadcastEnds, Process: 2, Outcome: tob.Outcome{Status: tob.Delivered}})
		if c.excused {
			require.Nil(t, m.Violation(), name)
		} else {
			require.ErrorContains(t, m.Violation(), ByzantineTermination, name)
		}
	}
}

// A process proposes without a pause for 100 ms, and delivers nothing. Then p2 leaves the view of p1.
func TestOnlyDecidedMessagesOfTheLeaderAreABacklogForBL(t *testing.T) {
	batch := tob.AppendFrame(nil, tob.Broadcast{Client: tob.Client{Process: 3}, Sequence: 1})
	for name, c := range map[string]struct {
		proposer         process.ID
		value            register.Value
		decided, excused bool
	}{
		"messages of expired clients": {1, batch, true, true},
		"no-ops":                      {1, tob.Noop(), true, false},
		"aborts":                      {1, batch, false, false},
		"another proposer":            {2, batch, true, false},
	} {
		w := NewWorld(4, nil)
		for _, h := range w.hosts {
			h.up = true
		}
		m := NewMonitor(w)
		m.config = &Config{}
		m.watchViews(seasons.Variant{}, options(tob.Limits{}))
		for w.now = 0; w.now < 100*time.Millisecond; w.now += time.Millisecond {
			m.views.see(Observation{Kind: ReturnPropose, Process: c.proposer, Value: c.value, OK: c.decided})
		}
		if m.views.entered(2, 2); c.excused {
			require.Nil(t, m.Violation(), name)
		} else {
			require.ErrorContains(t, m.Violation(), Tenure, name)
		}
	}
}

// A fault ends at 1 ms. One process then delivers 20 instances, one in 10 ms, and view 2 begins. At the end
// only p4 lags.
func TestOnlyANeededCatchUpExtendsAFaultForBL(t *testing.T) {
	const ms = time.Millisecond
	type scene struct {
		fault, begins time.Duration
		lag, gain     register.Instance // That of p4 at the end, and by how much it shrinks in a step.
		liars         []process.ID
		delivers      process.ID
	}
	judge := func(change func(*scene)) *Violation {
		c := scene{fault: ms, lag: 5, gain: 1, liars: []process.ID{3}, delivers: 4}
		change(&c)
		w := NewWorld(4, nil)
		for _, h := range w.hosts {
			h.up = true
		}
		m := NewMonitor(w)
		m.config, m.seen.byzantine.tolerated, w.liars, w.disturbed = &Config{}, 1, bitsOf(c.liars), c.fault
		m.watchViews(seasons.Variant{}, options(tob.Limits{Window: 1}))
		w.now = c.begins
		for l := range register.Instance(20) {
			top := 100 + l
			w.now, m.seen.byzantine.decided = w.now+10*ms, top
			for _, p := range []process.ID{1, 2, 3} {
				m.views.latest[p] = Observation{Instance: top}
			}
			m.views.latest[4] = Observation{Instance: top - c.lag - c.gain*(19-l)}
			at := m.views.latest[c.delivers].Instance
			m.views.see(Observation{Kind: Deliver, Process: c.delivers, Instance: at})
		}
		m.views.view = 2
		m.views.since = w.now + m.views.timeout() - ms // Only the last step can excuse it.
		m.views.entered(1, 3)
		return m.Violation()
	}
	require.Nil(t, judge(func(*scene) {}))
	for name, change := range map[string]func(*scene){
		"three others are enough": func(c *scene) { c.liars = nil },
		"p4 is near":              func(c *scene) { c.lag = 4 },
		"p4 gains no ground":      func(c *scene) { c.gain = 0 },
		"only p1 delivers":        func(c *scene) { c.delivers = 1 },
		"the lag is no fault's":   func(c *scene) { c.begins = 100 * ms },
		"liars alone":             func(c *scene) { c.fault = 0 },
	} {
		require.ErrorContains(t, judge(change), Tenure, name)
	}
}

// A client of p2 waits from 50 ms on, and ClientIdle is 8. The bound is 80 ms. Instance 10 has the message.
func TestOnlyTheTimeBetweenTwoNamesIsOutsideTheBoundOfBT(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		liar              process.ID
		born              register.Instance
		half, named, ends time.Duration // When instances 1 to 5, 6 to 9, and 10 are delivered.
		excused           bool
	}{
		"a new name":                     {1, 10, 100 * ms, 300 * ms, 350 * ms, true},
		"the first name":                 {1, 1, 100 * ms, 300 * ms, 350 * ms, false},
		"a new name before the half":     {1, 5, 100 * ms, 100 * ms, 150 * ms, false},
		"too long until the half":        {1, 10, 200 * ms, 300 * ms, 350 * ms, false},
		"too long under the last name":   {1, 10, 100 * ms, 200 * ms, 350 * ms, false},
		"a new name, no leader who lies": {4, 10, 100 * ms, 300 * ms, 350 * ms, false},
	} {
		w := NewWorld(4, nil)
		w.liars, w.now = bitsOf([]process.ID{c.liar}), 50*ms
		m := NewMonitor(w)
		m.config = &Config{}
		m.watchViews(seasons.Variant{}, options(tob.Limits{ClientIdle: 8}))
		m.views.see(Observation{Kind: Broadcast, Process: 2})
		for l := register.Instance(1); l < 10; l++ {
			if w.now = c.half; l > 5 {
				w.now = c.named
			}
			m.views.see(Observation{Kind: Deliver, Process: 2, Instance: l})
		}
		w.now = c.ends
		batch := tob.AppendFrame(nil, tob.Broadcast{Client: tob.Client{Process: 3, Born: 10}, Sequence: 1})
		own := tob.Client{Process: 2, Born: c.born}
		batch = tob.AppendFrame(batch, tob.Broadcast{Client: own, Sequence: 1})
		m.views.see(Observation{Kind: Deliver, Process: 2, Instance: 10, Value: batch})
		outcome := tob.Outcome{Status: tob.Delivered, Position: tob.Position{Instance: 10, Offset: 1}}
		m.views.see(Observation{Kind: BroadcastEnds, Process: 2, Outcome: outcome})
		if c.excused {
			require.Nil(t, m.Violation(), name)
		} else {
			require.ErrorContains(t, m.Violation(), ByzantineTermination, name)
		}
	}
}
