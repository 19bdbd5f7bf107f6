package handover

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/lookup"
	"paxon/kv"
	"paxon/node/link"
	"paxon/process"
)

const (
	// period is the least pause after a transfer, and pauseFactor how many times its duration.
	period      = 10 * time.Second
	pauseFactor = 100
	// The pause after a failure doubles from the first of these to the second.
	firstRetry = 250 * time.Millisecond
	lastRetry  = 5 * time.Minute
)

// Server answers the peers. The zero Server knows no lifetimes.
type Server struct{ expiry atomic.Pointer[kv.Expiry] }

// Offer makes the server tell the lifetimes that x knows.
func (s *Server) Offer(x *kv.Expiry) { s.expiry.Store(x) }

// Serve is node.Config.Stream. The peer that asks logs a failure.
func (s *Server) Serve(_ process.ID, conn net.Conn) {
	all := func(func(kv.Lifetime) bool) {}
	if x := s.expiry.Load(); x != nil {
		all = x.Lifetimes()
	}
	if readHeader(line{conn}, requestBytes) == nil {
		_ = writeAnswer(line{conn}, all)
	}
}

// Peers is a node.Node or a node.Registers.
type Peers interface {
	Dial(ctx context.Context, to process.ID) (net.Conn, error)
	PeerLinks() (peers map[process.ID]link.PeerStats, connected <-chan struct{})
}

// Run teaches x the lifetimes that the peers know, until ctx ends. It calls asked once, when each peer has
// answered for the first time, or has failed to.
func Run(ctx context.Context, peers Peers, x *kv.Expiry, log logrus.FieldLogger, asked func()) {
	var all, first sync.WaitGroup
	defer all.Wait()
	known := map[process.ID]bool{}
	for {
		links, connected := peers.PeerLinks()
		starting := asked != nil
		for id := range links {
			if known[id] {
				continue
			}
			known[id] = true
			a := &asker{peers: peers, peer: id, expiry: x, log: log.WithField("peer", id.String())}
			if starting {
				first.Add(1)
			}
			all.Go(func() {
				if a.ask(ctx); starting {
					first.Done()
				}
				for a.await(ctx) {
					a.ask(ctx)
				}
			})
		}
		if starting {
			first.Wait()
			asked()
			asked = nil
		}
		select {
		case <-connected:
		case <-ctx.Done():
			return
		}
	}
}

// asker asks one peer.
type asker struct {
	peers  Peers
	peer   process.ID
	expiry *kv.Expiry
	log    logrus.FieldLogger

	connects uint64        // link.PeerStats.Connects before the last attempt.
	retry    time.Duration // The last pause after a failure on this connection.
	pause    time.Duration
}

// ask makes one attempt, and sets the pause after it.
func (a *asker) ask(ctx context.Context) {
	links, _ := a.peers.PeerLinks()
	if connects := links[a.peer].Connects; connects != a.connects {
		a.connects, a.retry = connects, 0
	}
	began := time.Now()
	if err := a.transfer(ctx); err != nil {
		a.log.WithError(err).Debug("a peer has not told the lifetimes of keys")
		a.retry = min(max(2*a.retry, firstRetry), lastRetry)
		a.pause = a.retry
		return
	}
	a.retry, a.pause = 0, max(period, pauseFactor*time.Since(began))
}

func (a *asker) transfer(ctx context.Context) error {
	dialing, cancel := lookup.WithTimeout(ctx, silence)
	defer cancel()
	conn, err := a.peers.Dial(dialing, a.peer)
	if err != nil {
		return err
	}
	defer conn.Close() //nolint:errcheck // The answer is read by then.
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if err := writeRequest(line{conn}); err != nil {
		return err
	}
	return readAnswer(line{conn}, a.expiry.Learn)
}

// await waits until the peer is connected, and the connection is new or the pause is over. It returns false
// if ctx ends first.
func (a *asker) await(ctx context.Context) bool {
	for over := time.After(a.pause); ctx.Err() == nil; {
		links, connected := a.peers.PeerLinks()
		if l := links[a.peer]; l.Connected && (over == nil || l.Connects != a.connects) {
			return true
		}
		select {
		case <-over:
			over = nil
		case <-connected:
		case <-ctx.Done():
		}
	}
	return false
}
