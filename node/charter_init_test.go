package node_test

import (
	"bytes"
	"context"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/node/secure"
	"paxon/process"
)

// longWait outlasts the listening of a founder, several calls of a member, and an election.
const longWait = 20 * time.Second

// outer is a network in memory whose listeners seem to be beyond loopback.
type outer struct{ link.Network }

func (o outer) Listen(address string) (net.Listener, error) {
	l, err := o.Network.Listen(address)
	return elsewhere{l}, err
}

// beyondLoopback returns a cluster whose founders have never run. Each start from then on calls change, which
// may be nil.
func beyondLoopback(
	t *testing.T, config nodetest.Config, change func(id process.ID, c *node.Config),
) *nodetest.Cluster {
	t.Helper()
	emptied := false
	config.Configure = func(id process.ID, c *node.Config) {
		if emptied {
			c.Network, c.AutoInit = outer{c.Network}, false
		}
		if emptied && change != nil {
			change(id, c)
		}
	}
	c := unfounded(t, config)
	emptied = true
	return c
}

func TestNewFoundersWaitForInitAtOneOfThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := beyondLoopback(t, nodetest.Config{}, nil)
		c.Start()
		<-time.After(longWait)
		for _, id := range c.Processes() {
			require.True(t, c.Node(id).AwaitsInit())
			err := c.Node(id).Ready(t.Context())
			require.ErrorContains(t, err, `run "paxon init" once`)
			require.ErrorContains(t, err, "look for the missing directories")
		}
		require.NoError(t, c.Node(2).Init())
		c.AwaitDelivered(c.Broadcast(1, []byte("first")))
		require.False(t, c.Node(3).AwaitsInit())
		require.NoError(t, c.Node(3).Init(), "a second Init does no harm")

		c.PowerFailure()
		c.Start(1, 3)
		c.Broadcast(3, []byte("a majority needs no Init"))
	})
}

func TestThePermissionEndsWithItsProcess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := beyondLoopback(t, nodetest.Config{}, nil)
		c.Start(1, 2)
		require.NoError(t, c.Node(1).Init())
		<-time.After(longWait)
		require.False(t, c.Node(1).AwaitsInit())
		require.ErrorContains(t, c.Node(1).Founding(), "it is not connected to p3")
		c.Stop(1)
		c.Start(1, 3)
		<-time.After(longWait)
		for _, id := range c.Processes() {
			require.ErrorContains(t, c.Node(id).Founding(), "paxon init")
		}
	})
}

func TestInitDoesNotShortenTheListening(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := beyondLoopback(t, nodetest.Config{Processes: 1}, nil)
		c.Start()
		require.NoError(t, c.Node(1).Init())
		<-time.After(4 * time.Second)
		require.ErrorContains(t, c.Node(1).Founding(), "it listens for 5s")
		c.Broadcast(1, []byte("first"))
	})
}

// The network of nodetest is a program's own, and says nothing about where its processes run.
func TestFoundersWaitOnAnyNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logger, lines := logtest.NewNullLogger()
		first := true
		c := unfounded(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.AutoInit, c.Logger = first, logger
		}})
		first = false
		c.Start()
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		_, err := c.Node(1).Broadcast(ctx, []byte("early"))
		require.ErrorIs(t, err, node.ErrNotSent)
		require.ErrorContains(t, err, `run "paxon init"`)
		require.True(t, slices.ContainsFunc(lines.AllEntries(), func(e *logrus.Entry) bool {
			return strings.Contains(e.Message, `run "paxon init"`)
		}), "a call without a deadline has only the log")

		<-time.After(longWait)
		require.True(t, c.Node(1).AwaitsInit())
		require.NoError(t, c.Node(1).Init())
		c.Broadcast(1, []byte("first"))
	})
}

func TestAutoInitFoundsWithoutAsking(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := beyondLoopback(t, nodetest.Config{}, func(_ process.ID, c *node.Config) { c.AutoInit = true })
		c.Start()
		require.False(t, c.Node(1).AwaitsInit())
		c.Broadcast(1, []byte("first"))
	})
}

func TestARestoredClusterNeedsNoInit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := nodetest.New(t, nodetest.Config{Processes: 1})
		old.Broadcast(1, []byte("old"))
		var file bytes.Buffer
		summary, err := old.Node(1).Backup(t.Context(), &file, node.BackupOptions{})
		require.NoError(t, err)
		c := beyondLoopback(t, nodetest.Config{}, func(_ process.ID, c *node.Config) {
			c.Cluster = summary.Header.Name("test")
			_, err := node.Restore(t.Context(), *c, bytes.NewReader(file.Bytes()))
			require.NoError(t, err)
		})
		c.Start(1, 2)
		<-time.After(longWait)
		require.ErrorContains(t, c.Node(1).Founding(), "p1 is on a restored directory")
		require.ErrorContains(t, c.Node(1).Founding(), "not connected to p3: if p1 has run in the restored")
		c.Start(3)
		c.Broadcast(1, []byte("new"))
	})
}

func TestANewcomerRefusesInit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1, Spares: 1})
		c.Start(2)
		require.False(t, c.Node(2).AwaitsInit())
		require.ErrorContains(t, c.Node(2).Init(), "p2 joins a cluster, and founds none")
	})
}

// A restart renames a directory without a charter, so no charter may name it before.
func TestTheLastFounderMayRestartWhileItListens(t *testing.T) {
	for _, variant := range []string{"fall+spring", "winter", "crash-stop"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := beyondLoopback(t, nodetest.Config{Variant: variant}, nil)
				c.Start(1, 2)
				require.NoError(t, c.Node(1).Init())
				<-time.After(longWait)
				c.Start(3)
				<-time.After(2 * time.Second)
				require.ErrorContains(t, c.Node(1).Founding(), "p3 still listens")
				c.Stop(3)
				c.Start(3)
				c.Broadcast(3, []byte("first"))
			})
		})
	}
}

func newSecret(t *testing.T) secure.Files {
	t.Helper()
	content, err := secure.NewSecret()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "cluster.pem")
	require.NoError(t, os.WriteFile(path, content, 0o600))
	return secure.Files{Secret: path}
}

// mismatch is a setting in which p1 differs from p2, so that the two cannot compare their directories.
type mismatch struct {
	secret bool // Both have one before.
	change func(t *testing.T, c *node.Config)
}

func mismatches() map[string]mismatch {
	anotherSecret := func(t *testing.T, c *node.Config) {
		t.Helper()
		c.TLS = newSecret(t)
	}
	return map[string]mismatch{
		"another secret":  {true, anotherSecret},
		"a first secret":  {false, anotherSecret},
		"no secret":       {true, func(_ *testing.T, c *node.Config) { c.TLS = secure.Files{} }},
		"another variant": {false, func(_ *testing.T, c *node.Config) { c.Variant = "paxos" }},
	}
}

// differing returns a cluster with the unfounded p1 and the newcomer p2. While *differs, p1 has a mismatch.
func differing(t *testing.T, m mismatch, differs *bool) *nodetest.Cluster {
	t.Helper()
	var shared secure.Files
	if m.secret {
		shared = newSecret(t)
	}
	return beyondLoopback(t, nodetest.Config{Processes: 1, Spares: 1}, func(id process.ID, c *node.Config) {
		c.TLS = shared
		if id == 1 && *differs {
			m.change(t, c)
		}
	})
}

func TestInitIsRefusedOnceAMemberHasCalled(t *testing.T) {
	for name, m := range mismatches() {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				reinstalled := false
				c := differing(t, m, &reinstalled)
				c.Start(1, 2)
				<-time.After(longWait)
				require.NoError(t, c.Node(1).Init(), "a newcomer that calls is no member")
				second := map[process.ID]string{2: nodetest.Address(2)}
				_, err := c.Node(1).Edit(t.Context(), node.Edit{Add: []process.ID{2}, Addresses: second})
				require.NoError(t, err)
				c.Broadcast(2, []byte("precious"))

				c.Kill(1)
				require.NoError(t, c.Files(1).RemoveAll("p1"))
				reinstalled = true
				c.Isolate(2)
				c.Start(1)
				require.NoError(t, c.Node(1).Init(), "nobody has called yet")
				c.Heal()
				<-time.After(longWait)
				c.Stop(2)
				<-time.After(longWait)
				require.True(t, c.Node(1).AwaitsInit())
				require.ErrorContains(t, c.Node(1).Founding(), "calls of p2 to p1 have failed")
				require.ErrorContains(t, c.Node(1).Init(), "the cluster seems to exist already")
			})
		})
	}
}

func TestACorrectedNewcomerNoLongerHoldsUpTheFounding(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		right, wrong := newSecret(t), newSecret(t)
		c := beyondLoopback(t, nodetest.Config{Processes: 1, Spares: 1}, func(id process.ID, c *node.Config) {
			c.TLS = map[process.ID]secure.Files{1: right, 2: wrong}[id]
		})
		c.Start(1, 2)
		<-time.After(longWait)
		require.ErrorContains(t, c.Node(1).Init(), "correct the secret or the file of each caller")
		c.Stop(2)
		wrong = right
		c.Start(2)
		<-time.After(longWait)
		require.NoError(t, c.Node(1).Init())
		c.Broadcast(1, []byte("first"))
	})
}

// A member of another cluster still dials the address.
func TestACallForAnotherClusterDoesNotCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := beyondLoopback(t, nodetest.Config{Processes: 1, Spares: 1}, func(id process.ID, c *node.Config) {
			c.Cluster, c.TLS = "of "+id.String(), newSecret(t)
		})
		c.Start(1, 2)
		<-time.After(longWait)
		require.NoError(t, c.Node(1).Init())
		c.Broadcast(1, []byte("first"))
	})
}
