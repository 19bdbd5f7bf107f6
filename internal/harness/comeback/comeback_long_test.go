//go:build long

package comeback_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons/catalog"
)

const (
	fullLink, freeLink = 20e6, 1e9 // In bits a second.
	fullDisk           = 2e6       // In bytes a second.
)

func fullLinks(variant string) setting { return setting{variant: variant, link: fullLink} }

func fullDisks(variant string) setting {
	return setting{variant: variant, link: freeLink, disk: fullDisk}
}

// bySnapshot has so long a snapshot that the leader drops further history while the follower fetches it.
func bySnapshot() setting {
	return setting{variant: catalog.Default, link: fullLink, snapshot: 16 << 20}
}

// downtime is how long the follower is away. With full disks, it must miss more than it can take at once.
// With a full window, it also loses the seconds for which the open instances have waited in its link.
func (s setting) downtime() time.Duration {
	switch {
	case s.disk > 0:
		return 15 * time.Second
	case s.callers > 0:
		return 10 * time.Second
	}
	return 5 * time.Second
}

// catchUp restarts the follower, and returns the violation of CU1, or nil.
func (c *scene) catchUp() error {
	_, lacks := c.Node(late).Bounds()
	away := c.restart(c.setting.downtime())
	if c.setting.snapshot > 0 {
		first, _ := c.Node(leader).Bounds()
		require.Greater(c.t, first, lacks, "it needs a snapshot")
		away += time.Duration(8*c.setting.snapshot) * time.Second / time.Duration(c.setting.link)
	}
	var ready bool
	share := c.rate(func() { ready = c.readyWithin(5 * away) }) / c.usual
	c.t.Logf("away for %v; the clients keep %.2f of their rate", away, share)
	switch {
	case !ready:
		return fmt.Errorf("CU1 Catch-up: %v was away for %v, and is not ready after %v", late, away, 5*away)
	case share < 0.5:
		return fmt.Errorf("CU1 Catch-up: the clients keep only %.2f of their rate", share)
	}
	return nil
}

func (s setting) check(t *testing.T, name string) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		s.play(t, func(c *scene) { require.NoError(c.t, c.catchUp()) })
	})
}

// A variant with shared disks is not checked on full disks. Its decisions wait only for the shared ones,
// which package nodetest cannot limit.
func TestCU1HoldsInEachProductionVariant(t *testing.T) {
	var known *catalog.Catalog
	var checked []string
	for _, e := range known.All() {
		if known.Grade(e.Name).Grade != catalog.Production {
			continue
		}
		checked = append(checked, e.Name)
		fullLinks(e.Name).check(t, e.Name+"/links")
		if s := fullDisks(e.Name); !s.composition(t).Disks {
			s.check(t, e.Name+"/disks")
		}
	}
	require.Subset(t, checked, []string{"paxos", "summer", catalog.Default})
}

func TestCU1HoldsInOtherClusters(t *testing.T) {
	const v = catalog.Default
	setting{variant: v, link: fullLink, processes: 5}.check(t, "five processes")
	setting{variant: v, link: fullLink, roundTrip: 40 * time.Millisecond}.check(t, "far apart")
	bySnapshot().check(t, "a snapshot on full links")
	s := fullDisks(v)
	s.snapshot = 8 << 20
	s.check(t, "a snapshot on full disks")
}

// The second restart comes before the first UPDATE has arrived, or in the middle of the catch-up.
func TestCU1HoldsAfterASecondRestart(t *testing.T) {
	for s, ups := range map[setting][]time.Duration{
		fullLinks(catalog.Default): {time.Second / 2, 7 * time.Second},
		fullDisks(catalog.Default): {7 * time.Second},
	} {
		for _, up := range ups {
			s.play(t, func(c *scene) {
				away := c.restart(s.downtime())
				c.pass(up)
				away += c.restart(time.Second)
				var ready bool
				share := c.rate(func() { ready = c.readyWithin(5 * away) }) / c.usual
				require.True(c.t, ready, "CU1 Catch-up, after %v", up)
				require.Greater(c.t, share, 0.5, "CU1 Catch-up, after %v", up)
			})
		}
	}
}

func TestTheLeaderShowsForWhomItRests(t *testing.T) {
	fullLinks(catalog.Default).play(t, func(c *scene) {
		get := func(path string) string {
			w := httptest.NewRecorder()
			api.New(c.Node(leader)).ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
			return w.Body.String()
		}
		away := c.restart(c.setting.downtime())
		c.pass(3 * time.Second)
		require.Contains(c.t, get("/v1/status"), `"restsFor":[3]`)
		require.Contains(c.t, get("/metrics"), `paxon_leader_rests{peer="p3",process="p1"} 1`)
		require.Contains(c.t, get("/metrics"), `paxon_leader_rests{peer="p2",process="p1"} 0`)

		require.True(c.t, c.readyWithin(5*away))
		require.NotContains(c.t, get("/v1/status"), "restsFor")
		require.Contains(c.t, get("/metrics"), `paxon_leader_rests{peer="p3",process="p1"} 0`)
		var lines []string
		for _, e := range c.logged.AllEntries() {
			if strings.Contains(e.Message, " rests ") {
				lines = append(lines, fmt.Sprintf("%v %.20s", e.Data["peer"], e.Message))
			}
		}
		require.Equal(c.t, []string{"p3 the leader rests so ", "p3 the leader no longer"}, lines)
	})
}

// The leader has 16 MB open, which take five seconds on its link.
func TestCU1HoldsWithAFullWindow(t *testing.T) {
	const v, link = catalog.Default, 50e6
	setting{variant: v, link: link, callers: 160}.check(t, "many callers")
	setting{variant: v, link: link, callers: 16, message: 1e6}.check(t, "long messages")
}

// The open WRITEs would take five seconds on its link. On real TCP, whose young connection gets a twentieth
// of a full link, even a few of them would keep the feed waiting for that long.
func TestNoWritesPrecedeTheFeedOfARestartedVoter(t *testing.T) {
	setting{variant: catalog.Default, link: 50e6, callers: 160}.play(t, func(c *scene) {
		c.restart(2 * time.Second)
		_, before := c.Node(late).Bounds()
		c.pass(time.Second)
		_, after := c.Node(late).Bounds()
		require.Greater(c.t, after, before)
	})
}

func TestCU1FailsWithoutTheThrottle(t *testing.T) {
	const v = catalog.Default
	for _, s := range []setting{fullLinks(v), fullDisks(v), bySnapshot()} {
		s.unthrottled = true
		s.play(t, func(c *scene) { require.ErrorContains(c.t, c.catchUp(), "is not ready") })
	}
}

// requireOwnPace holds the clients to the rate that the throttle would take from them.
func (c *scene) requireOwnPace(free float64) {
	rate := c.rate(func() { c.pass(10 * time.Second) })
	require.Greater(c.t, rate, 0.9*free, "CU2 Own pace")
}

// The leader's link has room for what the thin line does not take. The leader tries the rests, and gives
// them up.
func TestCU2AThinLineSetsNoPace(t *testing.T) {
	fullLinks(catalog.Default).play(t, func(c *scene) {
		c.Limit(late, fullLink, fullLink/5)
		c.restart(2 * time.Second)
		withTheTry := c.rate(func() { c.pass(8 * time.Second) })
		require.Greater(c.t, withTheTry, c.usual, "CU2 Own pace")
		c.requireOwnPace(1.6 * c.usual)
	})
}

// requireFourFifths lets 35 s pass, and calls each with the number of each second. The clients must keep
// four fifths of a rate in any 20 s.
func (c *scene) requireFourFifths(rate float64, each func(second int)) {
	const window = 20
	var answers []int64
	for second := range 35 {
		each(second)
		answers = append(answers, c.answers.Load())
		if second >= window {
			kept := float64(answers[second]-answers[second-window]) / window / rate
			require.Greater(c.t, kept, 0.8, "CU2 Own pace, until second %d", second)
		}
		c.pass(time.Second)
	}
}

// The voter gains during the rests, but could not keep up with the usual rate.
func TestCU2AThirdOfTheLinkSetsNoPace(t *testing.T) {
	for _, down := range []time.Duration{time.Second, 5 * time.Second} {
		fullLinks(catalog.Default).play(t, func(c *scene) {
			c.Limit(late, fullLink, 7e6)
			c.restart(down)
			c.requireFourFifths(c.usual, func(int) {})
		})
	}
}

func TestCU2ACrashLoopSetsNoPace(t *testing.T) {
	for _, line := range []int64{fullLink / 5, 7e6} {
		fullLinks(catalog.Default).play(t, func(c *scene) {
			c.Limit(late, fullLink, line)
			c.restart(3 * time.Second)
			c.requireFourFifths(c.usual, func(second int) {
				switch second % 7 {
				case 6:
					c.Kill(late)
				case 0:
					if second > 0 {
						c.Start(late)
					}
				}
			})
		})
	}
}

// The callers wait for round trips, and fill only the thin line. A try of the rests would take minutes.
func TestCU2AThinLineSetsNoPaceForShortMessages(t *testing.T) {
	s := setting{variant: catalog.Default, link: freeLink, roundTrip: 40 * time.Millisecond, message: 200}
	s.play(t, func(c *scene) {
		c.Limit(late, freeLink, 80_000)
		c.restart(30 * time.Second)
		for range 4 {
			c.requireOwnPace(c.usual)
		}
	})
}

// The follower is quick enough for the throttle, but has not been away.
func TestCU2ASlightlyThinnerLineSetsNoPace(t *testing.T) {
	setting{variant: catalog.Default, link: fullLink}.play(t, func(c *scene) {
		c.Limit(leader, freeLink, freeLink)
		c.Limit(late, fullLink, fullLink*0.85)
		c.pass(5 * time.Second)
		c.requireOwnPace(2 * c.usual)
	})
}

// A slower disk makes the follower lose touch again and again, so it always seems to return. The leader may
// rest for it at first.
func TestCU2ASlowerDiskSetsNoPace(t *testing.T) {
	fullDisks(catalog.Default).play(t, func(c *scene) {
		c.LimitDisk(late, fullDisk*0.6)
		c.restart(2 * time.Second)
		c.pass(40 * time.Second)
		// The feed reads from the leader's disk, which costs nearly a tenth of the rate.
		require.Greater(c.t, c.rate(func() { c.pass(40 * time.Second) }), 0.8*c.usual, "CU2 Own pace")
	})
}

// The heartbeats of a distant follower are always out of date, and so never show that it has caught up.
func TestCU2ADistantFollowerSetsNoPace(t *testing.T) {
	const oneWay = 150 * time.Millisecond
	s := setting{variant: catalog.Default, link: freeLink, roundTrip: 40 * time.Millisecond, message: 5000}
	s.play(t, func(c *scene) {
		for _, p := range []process.ID{leader, steady} {
			c.Delay(p, late, oneWay)
			c.Delay(late, p, oneWay)
		}
		require.True(c.t, c.readyWithin(5*c.restart(c.setting.downtime())))
		c.pass(2 * time.Second)
		c.requireOwnPace(c.usual)
	})
}

// To the leader, a hung disk first looks like a busy one, whose next lump of deliveries is still to come. So
// the rests go on for about one lump, and cost the clients no more than any others.
func TestCU2AHungDiskSetsNoPace(t *testing.T) {
	fullDisks(catalog.Default).play(t, func(c *scene) {
		c.restart(c.setting.downtime())
		require.Less(c.t, c.rate(func() { c.pass(5 * time.Second) }), 0.8*c.usual, "the leader rests")
		c.StallDisk(late)
		defer c.ResumeDisk(late)
		require.Greater(c.t, c.rate(func() { c.pass(15 * time.Second) }), c.usual/2, "CU2 Own pace")
		c.requireOwnPace(c.usual)
	})
}

// The newcomer takes a third of the leader's link, as any follower would.
func TestCU2ANonVoterSetsNoPace(t *testing.T) {
	const newcomer process.ID = 4
	fullLinks(catalog.Default).play(t, func(c *scene) {
		c.Start(newcomer)
		addresses := map[process.ID]string{newcomer: nodetest.Address(newcomer)}
		_, err := c.Node(leader).Edit(c.t.Context(),
			node.Edit{Learn: []process.ID{newcomer}, Addresses: addresses})
		require.NoError(c.t, err)
		c.pass(5 * time.Second)
		c.requireOwnPace(c.usual * 2 / 3)
	})
}
