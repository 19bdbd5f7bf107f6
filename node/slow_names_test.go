package node_test

import (
	"context"
	"errors"
	"net"
	"net/http/httptrace"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/process"
)

// resolveSlowly is a lookup whose first name server is down. It reports itself as package net does.
func resolveSlowly(ctx context.Context) error {
	if trace := httptrace.ContextClientTrace(ctx); trace != nil {
		trace.DNSStart(httptrace.DNSStartInfo{Host: "peer.test"})
		defer trace.DNSDone(httptrace.DNSDoneInfo{})
	}
	return wait.For(ctx, 5*time.Second+time.Millisecond)
}

// slowNames is a network with such lookups. While stale is set, they give an address that swallows packets.
type slowNames struct {
	link.Network
	stale     *atomic.Bool
	swallowed chan time.Duration // Gets how long a dial has waited at such an address.
}

func (s slowNames) Dial(ctx context.Context, address string) (net.Conn, error) {
	if err := resolveSlowly(ctx); err != nil {
		return nil, err
	}
	if !s.stale.Swap(false) {
		return s.Network.Dial(ctx, address)
	}
	began := time.Now()
	<-ctx.Done()
	s.swallowed <- time.Since(began)
	return nil, ctx.Err()
}

func TestLinksConnectWhileTheFirstNameServerIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stale, swallowed := new(atomic.Bool), make(chan time.Duration, 1)
		c := nodetest.New(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Network = slowNames{c.Network, stale, swallowed}
		}})
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := c.Node(1).Broadcast(ctx, []byte("a"))
		require.NoError(t, err)

		stale.Store(true)
		c.Stop(3)
		require.Equal(t, 5*time.Second, <-swallowed)
	})
}

func TestAFounderGetsItsAnswerWhileTheFirstNameServerIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var member *node.Node
		ask := func(ctx context.Context, a node.Applicant) (node.Ticket, error) {
			if member == nil {
				return node.Ticket{}, errors.New("nobody is there")
			}
			if err := resolveSlowly(ctx); err != nil {
				return node.Ticket{}, err
			}
			return member.Admit(ctx, a)
		}
		c, heir := movedOn(t, nodetest.Config{
			Processes: 1, Configure: func(_ process.ID, c *node.Config) { c.Joining.Ask = ask },
		})
		member = c.Node(heir)
		require.ErrorContains(t, c.TryStart(1), "p1 has run before")
	})
}
