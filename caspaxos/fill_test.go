package caspaxos_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// sweeping is a cluster of three whose messages are counted, and may be lost or slow.
type sweeping struct {
	*cluster
	prompt
	cut      process.ID    // Neither sends nor receives.
	old      []process.ID  // Of an earlier build: they get no added message, and send none.
	slow     time.Duration // How long a page with values takes.
	messages int           // Of sweeps.
	values   []string      // The keys of the values in pages.
}

func newSweeping(t *testing.T) *sweeping {
	t.Helper()
	s := &sweeping{}
	w := sim.NewWorld(4, s)
	w.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		return caspaxos.Build(seasons.Paxos(), offer, caspaxos.DefaultOptions(), caspaxos.Setting{
			Initial: caspaxos.Initial(w.All()[:3]), Rand: rand.New(rand.NewPCG(1, uint64(offer.Net.Self()))),
		})
	}
	s.cluster = &cluster{t, w}
	for _, p := range w.All() {
		w.Start(p)
	}
	return s
}

func (s *sweeping) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	_, added := p.Body.(interface{ WireTag() uint16 })
	if from == s.cut || to == s.cut || added && (slices.Contains(s.old, from) || slices.Contains(s.old, to)) {
		return nil
	}
	took := time.Millisecond
	page, is := p.Body.(caspaxos.Page)
	if is || added {
		s.messages++
	}
	for _, r := range page.Records {
		if len(r.Value) > 0 {
			s.values, took = append(s.values, r.Key), max(took, s.slow)
		}
	}
	return []time.Duration{took}
}

func (s *sweeping) pass(d time.Duration) { s.world.Until(s.world.Now() + d) }

// set sets the keys from one number up to another at p1, and returns them.
func (s *sweeping) set(from, to int, value string) (keys []string) {
	for n := from; n < to; n++ {
		keys = append(keys, fmt.Sprint(n))
		s.change(1, fmt.Sprint(n), caspaxos.Set{Value: []byte(value)})
	}
	return keys
}

func (s *sweeping) filling(p process.ID) caspaxos.Filling {
	f, ok := s.at(p).Filling()
	require.True(s.t, ok)
	return f
}

// held are the values that a process holds.
func (s *sweeping) held(p process.ID) map[string]string {
	all := map[string]string{}
	s.at(p).Held(func(key string, state caspaxos.State) {
		if state.Exists {
			all[key] = string(state.Value)
		}
	})
	return all
}

// awaitWhole requires that p3 has the values of p1 as soon as it says that it is whole.
func (s *sweeping) awaitWhole(most time.Duration) {
	s.t.Helper()
	require.False(s.t, s.filling(3).Whole)
	s.until(most, func() bool { return s.filling(3).Whole })
	require.Equal(s.t, s.held(1), s.held(3))
}

func TestWholenessCopiesOnlyWhatWasMissed(t *testing.T) {
	s := newSweeping(t)
	s.set(0, 1000, "old")
	s.world.Crash(3)
	missed := s.set(900, 1100, "new")
	s.world.Start(3)
	s.until(time.Minute, func() bool { return s.filling(3).Percent >= 50 })
	require.NotZero(t, s.filling(3).Source)
	require.InDelta(t, 100, s.filling(3).Filled, 30)
	s.awaitWhole(time.Minute)
	require.ElementsMatch(t, missed, s.values)
	want := s.held(3)
	s.world.Crash(3) // The copies are durable by now.
	s.world.Start(3)
	require.Equal(t, want, s.held(3))
}

// No collection runs while p2 is down, so only the sweep brings the deletion to p3.
func TestWholenessAfterACutWithOneSourceDown(t *testing.T) {
	s := newSweeping(t)
	s.set(0, 10, "old")
	s.awaitWhole(time.Minute)
	s.cut = 3
	s.set(5, 15, "new")
	s.change(1, "0", caspaxos.Delete{})
	s.world.Crash(2)
	s.pass(30 * time.Second)
	s.cut = 0
	s.awaitWhole(time.Minute)
	require.EqualValues(t, 11, s.filling(3).Filled)
}

func TestWholenessWaitsForASecondUpgrade(t *testing.T) {
	s := newSweeping(t)
	s.old = []process.ID{1, 2}
	s.world.Crash(3)
	s.set(0, 10, "new")
	s.world.Start(3)
	s.pass(time.Minute)
	s.change(3, "beside", caspaxos.Set{Value: []byte("the links work")})
	require.Zero(t, s.filling(3))
	s.old = s.old[:1]
	s.awaitWhole(time.Minute)
}

// The source comes back as an earlier build, and never gets the request that is in flight.
func TestADowngradedSourceIsGivenUp(t *testing.T) {
	s := newSweeping(t)
	s.world.Crash(3)
	s.set(0, 100, "new")
	s.world.Start(3)
	s.until(time.Minute, func() bool { return s.filling(3).Filled > 0 })
	source := s.filling(3).Source
	s.old = append(s.old, source)
	s.world.Crash(source)
	s.pass(50 * time.Millisecond)
	s.world.Start(source)
	s.awaitWhole(caspaxos.DefaultLimits().Fill)
	s.world.Crash(3 - source)
	s.change(3, "with the source", caspaxos.Set{})
}

func TestWholenessOnLinksThatOutlastTheWait(t *testing.T) {
	s := newSweeping(t)
	s.slow = 5 * caspaxos.DefaultLimits().Fill
	s.world.Crash(3)
	s.set(0, 1, "long")
	s.world.Start(3)
	s.awaitWhole(time.Hour)
}

func TestWholenessAcrossAChangeOfMembers(t *testing.T) {
	s := newSweeping(t)
	_, fills := s.at(4).Filling()
	require.False(t, fills)
	s.world.Crash(3)
	s.set(0, 20, "new")
	s.world.Call(1, func() { s.at(1).Reconfigure(s.world.All(), func(caspaxos.Status) {}) })
	s.pass(time.Minute)
	require.Len(t, s.at(1).Configuration().Prepare.Members(), 4)
	s.world.Start(3)
	s.awaitWhole(time.Minute)
	require.True(t, s.filling(4).Whole)
	s.reconfigure(1, 1, 3, 4)
	_, fills = s.at(2).Filling()
	require.False(t, fills)
}

func TestSweepsOfAHealthyCluster(t *testing.T) {
	s := newSweeping(t)
	var again func(key string)
	busy := true
	again = func(key string) {
		s.at(1).Change(key, caspaxos.Set{}, func(caspaxos.Outcome) {
			if busy {
				again(key)
			}
		})
	}
	s.world.Call(1, func() {
		for n := range 8 {
			again(fmt.Sprint(n))
		}
	})
	s.pass(2 * time.Second)
	busy = false
	require.Greater(t, s.messages, 12, "changes in flight make sums differ")
	require.Empty(t, s.values)
	for p := process.ID(1); p <= 3; p++ {
		require.Equal(t, caspaxos.Filling{Whole: true}, s.filling(p))
	}

	s.messages = 0
	s.pass(caspaxos.DefaultLimits().Fill)
	require.Equal(t, 3*(4+2), s.messages, "each asks both others, and the second one again")
}
