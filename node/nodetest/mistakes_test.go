package nodetest_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// The messages of a failed test say what has happened.
func TestWhatAFailedTestSays(t *testing.T) {
	wrong := errors.New("the accounts do not add up")
	hurried := nodetest.Config{Patience: 10 * time.Second}
	for name, test := range map[string]struct {
		config nodetest.Config
		run    func(c *nodetest.Cluster)
		says   []string
	}{
		"a process that ends by itself": {
			run: func(c *nodetest.Cluster) { c.Node(2).Fail(wrong) },
			says: []string{
				"nodetest: p2 has ended by itself: node: p2 has stopped: the accounts do not add up",
			},
		},
		"one that ends while another is waited for": {
			run: func(c *nodetest.Cluster) {
				c.Node(2).Fail(wrong)
				c.Eventually(func() error { return errors.New("a message") })
			},
			says: []string{"a message\np2 has ended by itself", "\n  p2 has ended: node: p2 has stopped: "},
		},
		"one that ends and is started": {
			run: func(c *nodetest.Cluster) {
				c.Node(2).Fail(wrong)
				c.Start(2)
			},
			says: []string{"p2 does not start: p2 has ended by itself", "call AwaitEnd before"},
		},
		"a leader that does not come": {
			config: hurried,
			run: func(c *nodetest.Cluster) {
				c.Stop(1)
				c.Kill(2)
				c.Cut(3, 2)
				c.AwaitLeader(3)
			},
			says: []string{
				"waited in vain for 10s: a leader: p3 follows none", "\n  p1 was stopped",
				"\n  p2 has ended: node: p2 has stopped: the test has killed it", "\n  p3 follows no leader",
				"; not connected to p1: ", "\n  cut: p3 to p2",
			},
		},
		"a position that is not reached": {
			config: hurried,
			run:    func(c *nodetest.Cluster) { c.AwaitDelivered(tob.Position{Instance: 9}) },
			says:   []string{"p1 has not delivered 9/0: context deadline exceeded"},
		},
		"a leader of no process": {
			run: func(c *nodetest.Cluster) {
				c.Kill(1, 2, 3)
				c.AwaitLeader()
			},
			says: []string{"no process runs, so none can lead"},
		},
		"a delivery at no process": {
			run: func(c *nodetest.Cluster) {
				c.Kill(1, 2, 3)
				c.AwaitDelivered(tob.Position{Instance: 9})
			},
			says: []string{"no learner runs, so none has delivered 9/0"},
		},
		"a broadcast without a majority": {
			config: hurried,
			run: func(c *nodetest.Cluster) {
				c.Kill(2, 3)
				c.Broadcast(1, []byte("a"))
			},
			says: []string{"a broadcast at p1: node: the message was not sent", "\n  p1 follows no leader"},
		},
		"an end that does not come": {
			config: hurried,
			run:    func(c *nodetest.Cluster) { _ = c.AwaitEnd(1) },
			says:   []string{"p1 has not ended: context deadline exceeded"},
		},
		"no such process": {
			run:  func(c *nodetest.Cluster) { c.Kill(4) },
			says: []string{"there is no p4: expected one of [p1 p2 p3]"},
		},
		"one that is killed twice": {
			run: func(c *nodetest.Cluster) {
				c.Kill(1)
				c.Kill(1)
			},
			says: []string{"p1 does not run: start it before"},
		},
		"one that is started twice": {
			run:  func(c *nodetest.Cluster) { c.Start(1) },
			says: []string{"p1 does not start: it runs: end it before, by Stop, Kill or PowerFailure"},
		},
		"a way from a process to itself": {
			run:  func(c *nodetest.Cluster) { c.Cut(1, 1) },
			says: []string{"from p1 to p1: expected two processes"},
		},
		"a crash-stop process that starts again": {
			config: nodetest.Config{Variant: "crash-stop"},
			run: func(c *nodetest.Cluster) {
				c.Kill(1)
				c.Start(1)
			},
			says: []string{"p1 does not start: node: the storage of p1: "},
		},
		"a variant that there is not": {
			config: nodetest.Config{Variant: "autumn"}, says: []string{`p1 does not start: `, `"autumn"`},
		},
		"too many processes": {
			config: nodetest.Config{Processes: 100}, says: []string{"100 processes: expected 1 to 99"},
		},
		"a log level that there is not": {
			config: nodetest.Config{Configure: func(_ process.ID, c *node.Config) { c.Log = "loud" }},
			says:   []string{`p1 does not start: `, "loud"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var a *attempt
			synctest.Test(t, func(*testing.T) {
				a = attempted(func(t testing.TB) {
					t.Helper()
					test.run(nodetest.New(t, test.config))
				})
			})
			require.True(t, a.Failed())
			for _, words := range test.says {
				require.Contains(t, a.failures[0], words)
			}
			if test.config.Processes == 0 {
				require.Contains(t, a.logged[0], "nodetest: p1 logged last:\n")
			}
		})
	}
}

func TestAwaitEnd(t *testing.T) {
	wrong := errors.New("the accounts do not add up")
	c := nodetest.New(t, nodetest.Config{})
	c.Node(2).Fail(wrong)
	require.ErrorIs(t, c.AwaitEnd(2), wrong)
	c.Start(2)
	c.AwaitDelivered(c.Broadcast(1, []byte("a")))
}
