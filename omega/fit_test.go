package omega_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
)

// hooked starts p1 of n processes.
func hooked(n int, hooks omega.Hooks) *omega.Detector {
	hooks.Progress = func() omega.Progress { return omega.Progress{} }
	d := omega.New(fake.NewNet[omega.Heartbeat](1, n), &fake.Clock{}, 1, config(), hooks)
	d.Start()
	return d
}

func hearing(fit bool, some ...process.ID) omega.Heartbeat {
	return omega.Heartbeat{Fit: fit, Hears: some}
}

func TestOM2AProcessThatTrailsLeadsOnlyIfNoOtherCan(t *testing.T) {
	trails := false
	d := hooked(3, omega.Hooks{Trails: func(process.ID) bool { return trails }, DefaultLag: config().Lag})
	d.Receive(2, at(99))
	require.True(t, d.Fit(), "Config.Lag does not count")
	trails = true
	require.False(t, d.Fit())
	d.Receive(2, hearing(false, 1, 2))
	require.True(t, d.Fit())
	d.Receive(2, omega.Heartbeat{Hears: []process.ID{1, 2, 3}, Trusts: 3})
	require.False(t, d.Fit(), "p2 has a leader")
}

func TestALagOfTheProgramStays(t *testing.T) {
	d := hooked(3, omega.Hooks{Trails: func(process.ID) bool { return false }, DefaultLag: 1000})
	d.Receive(2, at(99))
	require.False(t, d.Fit())
}

func TestEachDirectionOfATouchIsTold(t *testing.T) {
	met := 0
	d := hooked(3, omega.Hooks{Met: func(process.ID, omega.Progress) { met++ }})
	for i, h := range []omega.Heartbeat{hearing(true, 2), hearing(true, 1, 2)} {
		d.Receive(2, h)
		d.Receive(2, h)
		require.Equal(t, i+1, met)
	}
	d.Suspect(2)
	d.Receive(2, hearing(true, 2))
	require.Equal(t, 3, met)
}

// Of five processes, p1 reaches only p2 and p3.
func TestALeaderWhoseQuorumCatchesUpYieldsToAnotherQuorum(t *testing.T) {
	for name, c := range map[string]struct {
		behind, fit bool
		third       omega.Heartbeat
	}{
		"p3 reaches all":   {true, false, hearing(true, 1, 2, 3, 4, 5)},
		"p2 has caught up": {false, true, hearing(true, 1, 2, 3, 4, 5)},
		"p5 is down":       {true, true, hearing(true, 1, 2, 3, 4)},
		"p3 cannot lead":   {true, true, hearing(false, 1, 2, 3, 4, 5)},
	} {
		d := hooked(5, omega.Hooks{Behind: func(p process.ID) bool { return p == 2 && c.behind }})
		d.Receive(2, hearing(false, 1, 2, 3))
		d.Receive(3, c.third)
		require.Equal(t, c.fit, d.Fit(), name)
	}
}

// With Config.Alone, p1 is fit although it hears nobody. It would never get what p2 forwards.
func TestOM1AProcessThatDoesNotHearThisOneIsPassedOver(t *testing.T) {
	c, healthy, clock := config(), true, &fake.Clock{}
	c.Alone = true
	d := omega.New(fake.NewNet[omega.Heartbeat](2, 3), clock, 1, c, omega.Hooks{
		Healthy: func() bool { return healthy },
	})
	d.Start()
	trustedAfter := func(intervals int, hears ...process.ID) process.ID {
		for range intervals {
			clock.Advance(c.Interval)
			d.Receive(1, hearing(true, hears...))
		}
		p, _ := d.Trusted()
		return p
	}
	require.Equal(t, process.ID(1), trustedAfter(4, 1), "the first heartbeats of p1 list nobody")
	require.Equal(t, process.ID(2), trustedAfter(1, 1))
	require.Equal(t, process.ID(1), trustedAfter(1, 1, 2))
	require.Equal(t, process.ID(1), trustedAfter(3, 1), "each time has the whole time-out")
	healthy = false
	require.Equal(t, process.ID(1), trustedAfter(20, 1), "p2 sends nothing that p1 could hear")
}

// The first heartbeat of p1 does not list p2 yet, and the next ones wait behind a feed.
func TestOM1AProcessWhoseHeartbeatsWaitInAFullLinkIsNotDeaf(t *testing.T) {
	c, clock := config(), &fake.Clock{}
	c.Alone = true
	d := omega.New(fake.NewNet[omega.Heartbeat](2, 3), clock, 1, c, omega.Hooks{})
	d.Start()
	d.Receive(1, hearing(true, 1))
	for range 20 {
		clock.Advance(c.Interval)
		d.Arriving(1)
	}
	p, _ := d.Trusted()
	require.Equal(t, process.ID(1), p)
}
