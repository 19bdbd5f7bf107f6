package node_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/omega"
	"paxon/process"
	"paxon/tob"
)

// The times of these tests are virtual, and count round trips and ticks.

// settled returns a cluster that p1 leads, with links of 1 ms. Its processes know each other's distance. They
// doubt their leader, unless config says otherwise.
func settled(t *testing.T, config nodetest.Config) *nodetest.Cluster {
	t.Helper()
	configure := config.Configure
	config.Configure = func(id process.ID, c *node.Config) {
		if c.Timeouts.Failover = "doubt"; configure != nil {
			configure(id, c)
		}
	}
	c := nodetest.New(t, config)
	for _, from := range c.Running() {
		for _, to := range c.Running() {
			if from != to {
				c.Delay(from, to, time.Millisecond)
			}
		}
	}
	require.NoError(t, wait.For(t.Context(), 510*time.Millisecond))
	c.AwaitDelivered(c.Broadcast(3, nil))
	require.EqualValues(t, 1, c.AwaitLeader())
	return c
}

// gap returns how long a broadcast at p3 takes after a fault of p1.
func gap(c *nodetest.Cluster, fault func(some ...process.ID)) time.Duration {
	begun := time.Now()
	fault(1)
	c.Broadcast(3, nil)
	return time.Since(begun)
}

func TestNoBroadcastWaitsForATimeout(t *testing.T) {
	const ms = time.Millisecond
	stop, kill, isolate := (*nodetest.Cluster).Stop, (*nodetest.Cluster).Kill, (*nodetest.Cluster).Isolate
	for _, x := range []struct {
		variant   string
		processes int
		fault     func(c *nodetest.Cluster, some ...process.ID)
		cause     omega.Cause
		most      time.Duration
	}{
		{"fall+spring", 3, stop, omega.Resigned, 10 * ms},
		{"fall+spring", 3, kill, omega.Disconnected, 10 * ms},
		{"fall+spring", 3, isolate, omega.Silent, 32 * ms},
		{"fall+spring", 5, kill, omega.Disconnected, 10 * ms},
		{"fall+spring", 5, isolate, omega.Silent, 32 * ms},
		{"paxos", 3, isolate, omega.Silent, 32 * ms},
		{"multi", 3, kill, omega.Disconnected, 10 * ms},
		{"thrifty", 3, kill, omega.Disconnected, 10 * ms},
		{"thrifty", 3, isolate, omega.Silent, 32 * ms},
		{"winter", 5, kill, omega.Disconnected, 10 * ms},
		{"lease", 3, stop, omega.Resigned, 10 * ms},
		{"lease", 3, kill, omega.Disconnected, 210 * ms},
	} {
		t.Run(x.variant+" "+x.cause.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := settled(t, nodetest.Config{Variant: x.variant, Processes: x.processes})
				require.LessOrEqual(t, gap(c, func(p ...process.ID) { x.fault(c, p...) }), x.most)
				s, err := c.Node(3).Status(t.Context())
				require.NoError(t, err)
				s.LastChange.At = time.Time{}
				require.Equal(t, node.LeaderChange{Former: 1, Cause: x.cause}, s.LastChange)
				require.EqualValues(t, 1, c.Node(3).LeadersReplaced(x.cause))
				c.Heal()
			})
		})
	}
}

func TestWithoutFailoverTheLogNamesTheTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logger, log := test.NewNullLogger()
		c := settled(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Timeouts.Failover, c.Logger = "timeout", logger
		}})
		require.Greater(t, gap(c, c.Stop), 200*time.Millisecond)
		synctest.Wait()
		var causes []any
		for _, e := range log.AllEntries() {
			if e.Message == "leader changed" && e.Data["former"] == "p1" {
				causes = append(causes, e.Data["cause"])
			}
		}
		require.Equal(t, []any{"timeout", "timeout"}, causes)
	})
}

func TestTheClusterOfATestDeposesNoLeaderByDefault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := settled(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Timeouts.Failover = ""
		}})
		require.Greater(t, gap(c, c.Isolate), 200*time.Millisecond)
		require.Zero(t, c.Node(3).LeadersReplaced(omega.Silent))
		c.Heal()
	})
}

// Trap F3.
func TestARollingRestartLeavesNoVacancy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logger, log := test.NewNullLogger()
		c := settled(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) { c.Logger = logger }})
		log.Reset()
		for _, p := range []process.ID{1, 2, 3} {
			c.Stop(p)
			c.Broadcast(p%3+1, nil)
			c.Start(p)
			require.NoError(t, wait.For(t.Context(), 200*time.Millisecond))
		}
		for _, e := range log.AllEntries() {
			require.NotEqual(t, "no leader", e.Message, e.Data)
		}
	})
}

// Trap F10.
func TestAnEditMovesTheLeadershipBackToADeposedProcess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := settled(t, nodetest.Config{})
		mustEdit(t, c.Node(3), node.Edit{Leader: 1})
		require.Less(t, gap(c, c.Isolate), 50*time.Millisecond)
		c.Heal()
		require.NoError(t, wait.For(t.Context(), time.Second))
		require.EqualValues(t, 2, c.AwaitLeader())
		begun := time.Now()
		mustEdit(t, c.Node(3), node.Edit{Leader: 1})
		require.Less(t, time.Since(begun), 100*time.Millisecond)
		require.EqualValues(t, 1, c.AwaitLeader())
	})
}

// At some of these moments p1 has applied the edit, and learns of its deposition afterwards. That edit
// pardons it no more.
func TestAnEditOutlastsTheDepositionOfItsLeader(t *testing.T) {
	for after := 6500 * time.Microsecond; after < 13*time.Millisecond; after += time.Millisecond {
		synctest.Test(t, func(t *testing.T) {
			c := settled(t, nodetest.Config{Processes: 5, Variant: "paxos"})
			ended := make(chan error)
			go func() {
				_, err := c.Node(3).Edit(t.Context(), node.Edit{Leader: 1})
				ended <- err
			}()
			require.NoError(t, wait.For(t.Context(), after))
			gap(c, c.Isolate)
			require.NoError(t, wait.For(t.Context(), 2*time.Second))
			absent, err := c.Node(3).Configuration(t.Context())
			require.NoError(t, err)
			require.LessOrEqual(t, int(absent.Epoch), 2, "no edits pile up for a process that is away")
			c.Heal()
			healed := time.Now()
			require.NoError(t, <-ended)
			require.Less(t, time.Since(healed), time.Second, "isolated after %v", after)
		})
	}
}

func TestCloseWaitsOnlyForAWhileForASuccessorThatHasFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := settled(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Timeouts.Suspect = time.Hour
		}})
		c.Isolate(2)
		begun := time.Now()
		c.Stop(1)
		require.Equal(t, time.Second, time.Since(begun))
		c.Heal()
	})
}

// The successor answers before the majority that still elects p1.
func TestALeaseIsReleasedBeforeItsHolderStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := settled(t, nodetest.Config{Variant: "fall+lease+spring", Processes: 5})
		for _, p := range []process.ID{3, 4, 5} {
			c.Delay(p, 1, 3*time.Millisecond)
		}
		require.Less(t, gap(c, c.Stop), 20*time.Millisecond)
	})
}

// The first call drains in vain, and then waits for a successor in vain.
func TestASecondCloseWaitsForTheFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := settled(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Timeouts.Suspect = time.Hour
		}})
		n, first := c.Node(1), make(chan error, 1)
		c.Isolate(1)
		require.NoError(t, n.Submit(t.Context(), tob.Broadcast{}, func(tob.Outcome) {}))
		go func() { first <- n.Close() }()
		synctest.Wait()
		require.NoError(t, n.Close())
		require.NoError(t, <-first)
		c.Heal()
	})
}
