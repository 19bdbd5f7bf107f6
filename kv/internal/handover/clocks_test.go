package handover_test

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/internal/handover"
	"paxon/node/link"
	"paxon/process"
)

// skewed is the peers of a process in a store whose clocks are wrong. Virtual time has only one clock, so
// this process sees the others' errors less its own.
type skewed struct {
	handover.Peers
	self  process.ID
	wrong *atomic.Pointer[[4]time.Duration]
}

func (s skewed) PeerLinks() (map[process.ID]link.PeerStats, <-chan struct{}) {
	links, connected := s.Peers.PeerLinks()
	for id, l := range links {
		if !l.Clock.IsZero() {
			l.Clock = l.Clock.Add(s.wrong.Load()[id] - s.wrong.Load()[s.self])
		}
		links[id] = l
	}
	return links, connected
}

func (s skewed) clocks() kv.Clocks {
	c := handover.Clocks(s)
	own := s.wrong.Load()[s.self]
	c.Earliest, c.Latest = c.Earliest.Add(own), c.Latest.Add(own)
	return c
}

const year = 365 * 24 * time.Hour

// outage has the errors of the clocks before and after all processes crash, and those that start again.
type outage struct {
	before, after [4]time.Duration
	starting      []process.ID
}

// endure crashes the processes before any has saved a lifetime. One key ends during the stop, and one later.
func (o outage) endure(s *store) {
	const stop = time.Hour
	s.wrong.Store(&o.before)
	<-time.After(2 * time.Second)
	s.set("token", kv.Value{TTL: stop / 2, Mark: s.expiry[1].Mark()})
	s.set("lock", kv.Value{TTL: stop + ttl/2, Mark: s.expiry[1].Mark()})
	end := time.Now().Add(stop + ttl/2)
	s.Kill(1, 2, 3)
	<-time.After(stop)
	s.wrong.Store(&o.after)
	s.Start(o.starting...)
	<-time.After(5 * time.Second)
	token, err := s.engines[3].Read(s.t.Context(), "token")
	require.NoError(s.t, err)
	require.False(s.t, token.Exists)
	s.endsAt(end, 3*time.Second)
}

func TestKV9LifetimesPassDuringAStop(t *testing.T) {
	each(t, outage{after: [4]time.Duration{3: year}, starting: []process.ID{3, 2}}.endure)
}

func TestAClockWithoutItsPeersDoesNotCount(t *testing.T) {
	each(t, func(s *store) {
		s.Kill(1, 2)
		s.Eventually(func() error {
			if c := handover.Clocks(s.Node(3)); c.Count != 0 {
				return fmt.Errorf("%d clocks count", c.Count)
			}
			return nil
		})
	})
}
