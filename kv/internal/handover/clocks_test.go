package handover_test

import (
	"fmt"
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
	wrong *[4]time.Duration
}

func (s skewed) PeerLinks() (map[process.ID]link.PeerStats, <-chan struct{}) {
	links, connected := s.Peers.PeerLinks()
	for id, l := range links {
		if !l.Clock.IsZero() {
			l.Clock = l.Clock.Add(s.wrong[id] - s.wrong[s.self])
		}
		links[id] = l
	}
	return links, connected
}

func (s skewed) clocks() kv.Clocks {
	c := handover.Clocks(s)
	c.Earliest, c.Latest = c.Earliest.Add(s.wrong[s.self]), c.Latest.Add(s.wrong[s.self])
	return c
}

// All processes crash before any has saved a lifetime. One clock is wrong, before or after that.
func TestKV9LifetimesPassDuringAStop(t *testing.T) {
	const stop, year = time.Hour, 365 * 24 * time.Hour
	for name, x := range map[string]struct {
		before, after [4]time.Duration
		starting      []process.ID
	}{
		"right clocks":             {starting: []process.ID{2, 3}},
		"the setter's is behind":   {before: [4]time.Duration{1: -year / 2}, starting: []process.ID{1, 2, 3}},
		"the setter's is ahead":    {before: [4]time.Duration{1: year}, starting: []process.ID{1, 2, 3}},
		"one of two jumps ahead":   {after: [4]time.Duration{3: year}, starting: []process.ID{3, 2}},
		"one of three jumps ahead": {after: [4]time.Duration{3: year}, starting: []process.ID{3, 2, 1}},
		"one of three falls back":  {after: [4]time.Duration{3: -year}, starting: []process.ID{3, 2, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			each(t, func(s *store) {
				s.wrong = x.before
				<-time.After(2 * time.Second)
				for key, left := range map[string]time.Duration{"token": stop / 2, "lock": stop + ttl} {
					s.set(key, kv.Value{TTL: left, Mark: s.expiry[1].Mark()})
				}
				end := time.Now().Add(stop + ttl)
				s.Kill(1, 2, 3)
				<-time.After(stop)
				s.wrong = x.after
				s.Start(x.starting...)
				<-time.After(5 * time.Second)
				token, err := s.engines[3].Read(s.t.Context(), "token")
				require.NoError(s.t, err)
				require.False(s.t, token.Exists)
				s.endsAt(end, 3*time.Second)
			})
		})
	}
}

func TestKV1ClocksThatJumpTogetherEndNoKeyOfARunningStore(t *testing.T) {
	each(t, func(s *store) {
		<-time.After(2 * time.Second)
		s.set("lock", kv.Value{TTL: ttl, Mark: s.expiry[1].Mark()})
		s.wrong = [4]time.Duration{0, time.Hour, time.Hour, time.Hour}
		s.endsAt(time.Now().Add(ttl), 2*time.Second)
	})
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
