package sim_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// calm is short runs of three processes without faults.
func calm(v seasons.Variant) sim.Config {
	c := sim.DefaultConfig(v, 3)
	c.Faults, c.Broadcasts, c.Duration, c.Bound = sim.Faults{}, 3, 50*time.Millisecond, 500*time.Millisecond
	return c
}

type unsent struct{}

// turner is a part that does nothing but take turns.
type turner func()

func (turner) Receive(process.ID, unsent) bool { return true }
func (turner) Restarted(process.ID)            {}
func (t turner) Turn()                         { t() }

// turning is plain Paxos with a part that calls turn in each of its turns.
func turning(turn func(h seasons.Host)) seasons.Variant {
	v := seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[unsent]{
		Name: "turning", Messages: []unsent{{}},
		New: func(h seasons.Host, _ retransmit.Net[unsent]) seasons.Receiver[unsent] {
			return turner(func() { turn(h) })
		},
	}}
	return v
}

// Each incarnation has numbers of its own. They follow from the seed, and change no choice of the driver.
func TestRandomness(t *testing.T) {
	type draws = map[[2]uint64]uint64 // The first of each incarnation.
	var drawn draws
	v := turning(func(h seasons.Host) {
		n, by := h.Rand.Uint64(), [2]uint64{uint64(h.Net.Self()), uint64(h.Incarnation)}
		if drawn[by] == 0 {
			drawn[by] = n
		}
	})
	during := func(run func()) draws {
		drawn = draws{}
		run()
		return drawn
	}
	seen := map[uint64]bool{}
	for seed := range uint64(4) {
		var s sim.Schedule
		var r sim.Result
		first := during(func() { s, r = sim.Record(sim.DefaultConfig(v, 3), seed) })
		require.Equal(t, sim.Run(sim.DefaultConfig(seasons.Paxos(), 3), seed, nil), r)
		require.Equal(t, first, during(func() { s.Play(v, nil) }))
		for _, n := range first {
			require.False(t, seen[n])
			seen[n] = true
		}
	}
	require.Greater(t, len(seen), 4*3, "no process has restarted")
}

// Below the leader election, a process suspects those that are down, and its own parts have turns.
func TestSuspicionsWithoutOmega(t *testing.T) {
	suspects := map[process.ID]bool{}
	s := open(turning(func(h seasons.Host) { suspects[h.Net.Self()] = h.Suspects(1) }), sim.LevelConsensus)
	require.False(t, suspects[2])
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActCut, Links: []sim.Link{{From: 1, To: 3}}}))
	require.Equal(t, map[process.ID]bool{1: false, 2: false, 3: true}, suspects)
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActCrash, Process: 1}))
	require.True(t, suspects[2])
}

// fragile panics after a restart, with a random number.
func fragile() seasons.Variant {
	return turning(func(h seasons.Host) {
		if h.Incarnation > 1 {
			panic(fmt.Sprint("restarted, and drew ", h.Rand.Uint64()))
		}
	})
}

func TestPanicIsAViolation(t *testing.T) {
	c, found := sim.DefaultConfig(fragile(), 3), 0
	c.Until = func(*sim.Violation) bool { return false }
	for seed := range uint64(4) {
		s, r := sim.Record(c, seed)
		if r.Violation == nil {
			continue
		}
		found++
		require.Equal(t, sim.NoPanic, r.Violation.Property)
		require.Equal(t, r.Violation, r.Last)
		require.Regexp(t, `^paxon/sim_test\..*fragile.*\n\t.*outsider_test.go:\d+\n`, r.Violation.Stack)
		trace := traceOf(func(trace *sim.Trace) {
			require.Equal(t, r.Violation, s.Play(c.Variant, trace).Violation)
		})
		require.Contains(t, trace, r.Violation.Detail)
		require.NotContains(t, trace, ".go")

		minimal, _, err := s.Minimal(c.Variant, 200, nil)
		require.NoError(t, err)
		require.Len(t, minimal.Interventions, 1)
		require.Equal(t, r.Violation.Stack, minimal.Play(c.Variant, nil).Violation.Stack)
	}
	require.Positive(t, found)
}

func TestPanicUnderALayer(t *testing.T) {
	for name, restart := range map[string]func(l *sim.Layered){
		"event": func(l *sim.Layered) {
			l.World.At(0, func() { l.World.Start(1) })
			require.False(t, l.Await(time.Second, func() bool { return false }))
		},
		"healing": (*sim.Layered).Heal,
		"layer":   func(l *sim.Layered) { l.Guard(func() { l.World.Start(1) }) },
	} {
		l := sim.NewLayered(calm(fragile()), 0, nil)
		l.Await(20*time.Millisecond, func() bool { return false })
		l.World.Crash(1)
		restart(l)
		require.Equal(t, sim.NoPanic, l.Result().Violation.Property, name)
		require.Contains(t, l.Result().Violation.Stack, "fragile", name)
	}
}

// sequencer is a tob.Leading with another turn.
type sequencer struct {
	tob.Leading
	turn func(log tob.Log)
}

func (s *sequencer) Turn(log tob.Log) { s.turn(log) }

func sequenced(turn func(log tob.Log)) seasons.Variant {
	v := seasons.Paxos()
	regular := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Sequencer = &sequencer{turn: turn}
		return regular(h, parts)
	}
	return v
}

// A process skips an instance that the leader may use.
func TestLearnIsADecision(t *testing.T) {
	v := sequenced(func(log tob.Log) {
		if log.Self() == 3 && log.State(1) == tob.Vacant {
			log.Learn(1, tob.Noop())
		}
		tob.Leading{}.Turn(log)
	})
	require.Equal(t, sim.ConsensusValidity, sim.Run(calm(v), 0, nil).Violation.Property)

	v.Relaxes = []seasons.Relaxation{seasons.NoopIsValid}
	s := open(v, sim.LevelAll)
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActElect, To: 1}))
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActCut, Links: []sim.Link{{From: 3, To: 1}}}))
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActBroadcast, Process: 1, Payload: "X"}))
	s.Skip(100)
	first := s.Fallen()[0]
	require.Equal(t, sim.ConsensusAgreement, first.Property)
	require.Contains(t, first.Witnesses[0].String(), "learns(L1, ")
}

func TestQuietNamesTheInstanceThatIsNeverDecided(t *testing.T) {
	c := calm(sequenced(func(log tob.Log) { log.Begin(1) }))
	c.Broadcasts, c.Failover = 0, sim.AllSeeds
	found := sim.Run(c, 0, nil).Violation
	require.Equal(t, sim.Quiet, found.Property)
	require.Contains(t, found.Detail, "waits for L1, which has begun and is not decided")
}

func TestAStallSaysWhereItIsStuck(t *testing.T) {
	hanging, unled := seasons.Paxos(), seasons.Paxos()
	hanging.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return seasons.Paxos().Consensus(h, unread{Array: r}, c)
	}
	unled.Omega = func(h seasons.Host, n process.Net[omega.Heartbeat], c omega.Config, k omega.Hooks,
	) omega.Part {
		k.Healthy = func() bool { return false }
		return seasons.Paxos().Omega(h, n, c, k)
	}
	free := unled
	free.Relaxes = []seasons.Relaxation{seasons.NoLeader}
	for hint, v := range map[string]seasons.Variant{
		"hangs": hanging, "no common leader": unled, "no process proposes": free,
	} {
		var events bytes.Buffer
		require.ErrorContains(t, sim.Run(calm(v), 0, sim.NewTrace(&events)).Violation, hint)
		require.Contains(t, events.String(), `has not delivered it"`, "the trace gets no hint")
	}
}

// unread registers never end a read.
type unread struct{ register.Array }

func (u unread) At(l register.Instance) register.Register { return endless{u.Array.At(l)} }

type endless struct{ register.Register }

func (endless) Read(register.Round, func(register.Value, bool, register.Round)) {}
