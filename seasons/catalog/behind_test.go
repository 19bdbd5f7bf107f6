package catalog_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// scene is three processes of a variant, of which some may be cut off, while p2 and p3 broadcast. A message
// takes 10 ms, a disk one, and a process that missed something gets 32 KiB of it at a time.
type scene struct {
	t       *testing.T
	world   *sim.World
	monitor *sim.Monitor
	away    map[process.ID]*away
	// drops says which messages are lost besides, nil for none.
	drops func(from process.ID, m process.Message) bool

	back    time.Duration // When the last process came back.
	longest time.Duration // That a message took which was broadcast after that.
	leaders []process.ID  // Of p3, one after the other, since then.
}

func newScene(t *testing.T, v seasons.Variant) *scene {
	t.Helper()
	s := &scene{t: t, away: map[process.ID]*away{}}
	s.world = sim.NewWorld(3, s)
	s.monitor = sim.NewMonitor(s.world)
	if v.Disks {
		s.world.Disks = sim.NewDisks(s.world, 3, func(int) time.Duration { return time.Millisecond })
		registers := v.Registers
		v.Registers = func(
			h seasons.Host, net retransmit.Net[register.Message], c register.Config,
		) register.Array {
			h.Disks = remote{h.Disks, s.away[h.Net.Self()]}
			return registers(h, net, c)
		}
	}
	o := seasons.DefaultOptions()
	o.Limits.Update, o.Limits.CheckpointBatches = 32<<10, 64
	s.world.Build = s.monitor.Build(v, o)
	for _, p := range s.world.All() {
		s.away[p] = &away{}
		s.world.Start(p)
	}
	return s
}

func (s *scene) Message(from, _ process.ID, packet retransmit.Packet) []time.Duration {
	if s.drops != nil && s.drops(from, packet.Body) {
		return nil
	}
	return []time.Duration{10 * time.Millisecond}
}
func (*scene) Disk(process.ID) time.Duration           { return time.Millisecond }
func (*scene) Survives(_ process.ID, underWay int) int { return underWay }

// cut isolates a process from the others and from the shared disks for a while.
func (s *scene) cut(p process.ID, from, to time.Duration) {
	set := func(cut bool) {
		for _, q := range s.world.All() {
			if q != p {
				s.world.Cut(p, q, cut)
				s.world.Cut(q, p, cut)
			}
		}
		s.away[p].set(cut)
	}
	s.world.At(from-s.world.Now(), func() { set(true) })
	s.world.At(to-s.world.Now(), func() {
		set(false)
		s.back, s.longest, s.leaders = s.world.Now(), 0, nil
	})
}

func (s *scene) process(p process.ID) *seasons.Process {
	of, ok := s.world.Host(p).Actor().(*seasons.Process)
	require.True(s.t, ok)
	return of
}

// broadcast makes p2 and p3 broadcast a kilobyte each every 4 ms from now on.
func (s *scene) broadcast(until time.Duration) {
	for _, p := range s.world.All()[1:] {
		if !s.world.Host(p).Up() {
			continue
		}
		begun, payload := s.world.Now(), fmt.Sprintf("%v at %v %01000d", p, s.world.Now(), 0)
		tell := s.monitor.Broadcast(p, payload, false)
		s.world.Call(p, func() {
			outcome := s.process(p).TOB().Broadcast([]byte(payload), func(o tob.Outcome) {
				tell(o)
				if s.back > 0 && begun > s.back {
					s.longest = max(s.longest, s.world.Now()-begun)
				}
			})
			require.Equal(s.t, tob.Pending, outcome.Status)
		})
	}
	if s.world.Now() < until {
		s.world.At(4*time.Millisecond, func() { s.broadcast(until) })
	}
}

// run lets time pass, and notes the leaders that p3 follows.
func (s *scene) run(until time.Duration) {
	for s.world.Now() < until && s.world.Step() {
		if now, ok := s.process(3).Leader(); ok && s.back > 0 &&
			(len(s.leaders) == 0 || s.leaders[len(s.leaders)-1] != now) {
			s.leaders = append(s.leaders, now)
		}
	}
	require.Nil(s.t, s.monitor.Violation())
}

// finished demands that all processes that are up have delivered all messages.
func (s *scene) finished() {
	s.monitor.Demand()
	require.Nil(s.t, s.monitor.Violation())
}

// away holds the requests of an isolated process to the shared disks.
type away struct {
	cut   bool
	waits []func()
}

func (a *away) set(cut bool) {
	a.cut = cut
	if !cut {
		for _, ask := range a.waits {
			ask()
		}
		a.waits = nil
	}
}

// remote is the shared disks as a process sees them that may be isolated.
type remote struct {
	process.Disks[register.Copy]
	away *away
}

func (r remote) Write(disk int, key uint64, b register.Copy, done func()) func() {
	return r.ask(func() func() { return r.Disks.Write(disk, key, b, done) })
}

func (r remote) Read(disk int, key uint64, done func([]process.Block[register.Copy])) func() {
	return r.ask(func() func() { return r.Disks.Read(disk, key, done) })
}

func (r remote) ask(begin func() (cancel func())) (cancel func()) {
	if !r.away.cut {
		return begin()
	}
	stop, cancelled := func() {}, false
	r.away.waits = append(r.away.waits, func() {
		if !cancelled {
			stop = begin()
		}
	})
	return func() {
		cancelled = true
		stop()
	}
}

func each(t *testing.T, test func(s *scene)) {
	t.Helper()
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) { test(newScene(t, v.Variant)) })
	}
}

// p2 leads while its decisions get lost, until it is ahead of both others by more than a window. Then it
// crashes for good.
func TestOM1WhoWasAheadIsGone(t *testing.T) {
	each(t, func(s *scene) {
		s.cut(1, time.Second, 2*time.Second)
		s.world.At(1500*time.Millisecond, func() {
			s.drops = func(from process.ID, m process.Message) bool {
				switch m.(type) {
				case tob.Decision, tob.Update:
					return from == 2
				}
				return false
			}
			s.broadcast(4 * time.Second)
		})
		s.run(3 * time.Second)
		window := register.Instance(seasons.DefaultOptions().Limits.Window)
		for _, p := range []process.ID{1, 3} {
			require.Greater(s.t, s.process(2).TOB().Next(), s.process(p).TOB().Next()+window)
		}
		s.world.Crash(2)
		s.drops = nil
		s.run(8 * time.Second)
		s.finished()
	})
}
