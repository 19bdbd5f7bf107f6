package failover_test

import (
	"slices"
	"time"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
)

type standing = failover.Standing

// never is the result of a wait in vain.
const never = -1

// solo is one process, whose tick is a millisecond. The test plays its peers, which trust p1.
type solo struct {
	*failover.Part
	net   *fake.Net[omega.Heartbeat]
	clock fake.Clock
	now   time.Duration

	waiting, hangs bool
	next           uint64

	says  map[process.ID]standing // What each peer tells.
	told  map[process.ID]standing // What each peer was told last.
	early int                     // The early heartbeats to p3 so far.
}

// among returns one of n processes at the beginning of an interval. All peers have answered at once so far.
func among(self process.ID, n int) *solo {
	s := &solo{
		net:  fake.NewNet[omega.Heartbeat](self, n),
		says: map[process.ID]standing{}, told: map[process.ID]standing{},
	}
	s.Part = failover.New(s.net, &s.clock, 1, omega.Config{
		Interval: interval, Timeout: timeout, Increase: 100 * ms, MaxTimeout: time.Second, Tick: ms,
		Failover: omega.ByDoubt,
	}, omega.Hooks{
		Progress: func() omega.Progress { return omega.Progress{Next: s.next} },
		Waiting:  func() bool { return s.waiting },
		Healthy:  func() bool { return !s.hangs },
	})
	s.Start()
	s.intervals(8)
	s.early = 0
	return s
}

// hear takes a heartbeat of some peers. Each answers its last probe.
func (s *solo) hear(from ...process.ID) {
	for _, p := range from {
		says, all := s.says[p], s.net.All()
		says.Answer = s.told[p].Probe
		s.Receive(p, omega.Heartbeat{
			Epochs: slices.Repeat([]process.Incarnation{1}, len(all)), Hears: all, Fit: true, Trusts: 1,
			Extras: []omega.Extra{{Of: failover.Extra, Bytes: says.Bytes()}},
		})
		s.turn()
	}
}

// say makes a peer tell something from now on.
func (s *solo) say(p process.ID, what standing) {
	s.says[p] = what
	s.hear(p)
}

func (s *solo) turn() {
	s.Turn()
	for _, m := range s.net.Take() {
		s.told[m.To], _ = failover.ParseStanding(m.Message.Extra(failover.Extra))
		if m.To == 3 && s.told[3].Early {
			s.early++
		}
	}
}

func (s *solo) ticks(n int) {
	for s.turn(); n > 0; n-- {
		s.now += ms
		s.clock.Advance(ms)
		s.turn()
	}
}

// beat lets the time pass up to the next regular heartbeat.
func (s *solo) beat() { s.ticks(int((interval - s.now%interval) / ms)) }

// intervals lets regular heartbeats pass, which all peers answer at once.
func (s *solo) intervals(n int) {
	for range n {
		s.beat()
		for _, p := range s.net.All() {
			if p != s.net.Self() {
				s.hear(p)
			}
		}
	}
}

// until counts the ticks until a condition holds, for less than a time-out.
func (s *solo) until(holds func() bool) int {
	for n := range int((timeout - interval) / ms) {
		if holds() {
			return n
		}
		s.ticks(1)
	}
	return never
}

func (s *solo) doubts() bool    { return s.told[3].Doubts != 0 }
func (s *solo) silent() bool    { return s.told[3].Silent }
func (s *solo) congested() bool { return s.told[3].Congested }

// patience lets a request wait until the process doubts. It counts the ticks before that of the doubt.
func (s *solo) patience() int {
	s.waiting = true
	defer func() { s.waiting = false }()
	return max(s.until(s.doubts)-1, never)
}
