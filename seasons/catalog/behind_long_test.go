//go:build long

package catalog_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// p1, the first leader, is isolated while the others deliver some 1,500 instances. It leads again only
// after it has caught up, so a broadcast waits for the change of leaders alone. There is one such change.
// Where one process may lead alone there are three: p1 leads until it has heard how far the others are.
// Followers that doubt depose p1, and then it does not lead again.
func TestOM2NobodyWaitsForWhoIsBehind(t *testing.T) {
	check := func(s *scene, last process.ID) {
		s.world.At(time.Second, func() { s.broadcast(8 * time.Second) })
		s.cut(1, time.Second, 5*time.Second)
		s.run(12 * time.Second)
		s.finished()
		s.t.Logf("a broadcast took %v at most", s.longest)
		require.Less(s.t, s.longest, 300*time.Millisecond)
		require.Equal(s.t, last, s.leaders[len(s.leaders)-1])
		require.LessOrEqual(s.t, len(s.leaders), 4, "leadership went to and fro: %v", s.leaders)
	}
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			undoubting, detector := v.Variant, v.Omega
			undoubting.Omega = func(
				h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
			) omega.Part {
				c.Failover = omega.ByHints
				return detector(h, net, c, hooks)
			}
			check(newScene(t, undoubting), 1)
			if !v.Disks {
				check(newScene(t, v.Variant), 2)
			}
		})
	}
}

// Each process is isolated in turn, the next one as soon as the one before is back and still behind. Two
// seconds after the last one is back, everything is delivered.
func TestOM1AllAreBehindInTurn(t *testing.T) {
	each(t, func(s *scene) {
		s.world.At(time.Second, func() { s.broadcast(8 * time.Second) })
		for i := range 7 {
			from := time.Duration(i+1) * time.Second
			s.cut(process.ID(1+i%3), from, from+time.Second)
		}
		s.run(10 * time.Second)
		s.finished()
	})
}

// When p1 is back, the others have dropped the instances that it lacks. It can never catch up, and they go
// on without it.
func TestOM2NobodyWaitsForWhoCannotCatchUp(t *testing.T) {
	each(t, func(s *scene) {
		s.world.At(time.Second, func() { s.broadcast(6 * time.Second) })
		s.cut(1, time.Second, 3*time.Second)
		s.run(2900 * time.Millisecond)
		for _, p := range []process.ID{2, 3} {
			s.world.Call(p, func() { s.process(p).TOB().Drop(s.process(p).TOB().Next()) })
		}
		s.run(8 * time.Second)
		_, left := s.process(1).TOB().LeftBehind()
		require.True(s.t, left)
		s.world.Crash(1) // So that nothing is demanded of it.
		s.finished()
	})
}

// p1 runs an earlier build, which claims to be fit however far it lags.
func TestOM1BesideAnEarlierBuild(t *testing.T) {
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			of := v.Omega
			v.Omega = func(
				h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
			) omega.Part {
				if h.Net.Self() == 1 {
					c.Lag = 0
				}
				return of(h, net, c, hooks)
			}
			s := newScene(t, v.Variant)
			s.world.At(time.Second, func() { s.broadcast(6 * time.Second) })
			for i := range 4 {
				from := time.Duration(i+1) * time.Second
				s.cut(process.ID(1+i%3), from, from+time.Second)
			}
			s.run(8 * time.Second)
			s.finished()
		})
	}
}
