package sim_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

func traceInto(events *[]sim.TraceEvent) *sim.Trace {
	return sim.TraceTo(func(e sim.TraceEvent) { *events = append(*events, e) })
}

// requireReplays shows that the file of a session gives its trace, also after some events were skipped.
func requireReplays(t *testing.T, v seasons.Variant, s *sim.Session, clicked []sim.TraceEvent) {
	t.Helper()
	file := written(t, s.Schedule())
	schedule, err := sim.ReadSchedule(strings.NewReader(file))
	require.NoError(t, err)
	for _, skipped := range []int{0, schedule.Events / 2} {
		var replayed []sim.TraceEvent
		again := schedule.Open(v, traceInto(&replayed))
		if again.Skip(skipped); skipped > 0 {
			replayed = nil
		}
		for again.Events() < schedule.Events {
			require.True(t, again.Step(), file)
		}
		if skipped > 0 {
			clicked = clicked[len(clicked)-len(replayed):]
		}
		require.True(t, slices.Equal(clicked, replayed), file)
		require.Equal(t, s.Done(), again.Done())
	}
}

// clicksAreReplayed clicks at random in every composition, at every level. No property falls, and the
// replay is the same run.
func clicksAreReplayed(t *testing.T, seeds uint64) {
	t.Helper()
	acts := map[sim.Act]bool{}
	for n, v := range catalog.Variants() {
		for _, level := range sim.Levels() {
			for seed := range seeds {
				var clicked []sim.TraceEvent
				s := sim.NewSchedule(v.Variant, level, 3+int(seed%3)).Open(v.Variant, traceInto(&clicked))
				a := sim.NewAdversary(s, 1000*uint64(n)+seed)
				for range 40 {
					a.Move()
				}
				require.NoError(t, s.Do(sim.Intervention{Act: sim.ActHeal}))
				a.Move()
				require.Nil(t, s.Finish().Violation, written(t, s.Schedule()))
				require.True(t, s.Settled())
				requireReplays(t, v.Variant, s, clicked)
				for _, i := range s.Done() {
					acts[i.Act] = true
				}
			}
		}
	}
	require.Len(t, acts, 14, "all acts by hand but that of a client")
}

func TestHuntFindsAMinority(t *testing.T) {
	f, err := flawed.ByName("minority")
	require.NoError(t, err)
	found, ok := sim.Hunt{
		Variant: f.Variant,
		From:    sim.NewSchedule(f.Variant, sim.LevelAll, 3), Runs: 4000,
	}.Find()
	require.True(t, ok)
	require.Equal(t, found.Property, found.Open(f.Variant, nil).Finish().Violation.Property)
}

func open(v seasons.Variant, level sim.Level) *sim.Session {
	return sim.NewSchedule(v, level, 3).Open(v, nil)
}

func propose(p process.ID, round uint64, value string) sim.Intervention {
	return sim.Intervention{Act: sim.ActCall, Message: "propose", Process: p, Round: round, Payload: value}
}

func comingNames(s *sim.Session) (names []string) {
	for _, c := range s.Coming() {
		names = append(names, c.Target.String())
	}
	return names
}

func TestComingEventsMove(t *testing.T) {
	s := open(seasons.Paxos(), sim.LevelConsensus)
	require.NoError(t, s.Do(propose(1, 1, "X")))
	require.True(t, s.TalksToItself())
	s.Step()
	timers := []string{"p1's retransmission to p2", "p1's retransmission to p3"}
	const to2, to3, fsync = "READ from p1 to p2", "READ from p1 to p3", "p1's fsync"
	require.Equal(t, append([]string{to2, to3, fsync}, timers...), comingNames(s))

	move := s.Aim(sim.ActMove, s.Coming()[0])
	move.Place = 2
	require.NoError(t, s.Do(move))
	require.NoError(t, s.Do(s.Aim(sim.ActCopy, s.Coming()[0])))
	require.Equal(t, append([]string{to3, fsync, to2, to3}, timers...), comingNames(s))

	second := s.Coming()[3]
	require.NoError(t, s.Do(s.Aim(sim.ActLoss, second)))
	require.Equal(t, append([]string{to3, fsync, to2}, timers...), comingNames(s), "the first one stays")
	require.ErrorContains(t, s.Do(s.Aim(sim.ActLoss, second)), "is not among the coming events")

	require.NoError(t, s.Do(s.Aim(sim.ActHold, s.Coming()[0])))
	s.Step()
	require.Equal(t, sim.Fsync, s.Last().Name)
}

func TestCrashKeeps(t *testing.T) {
	for kept := range 2 {
		s := open(seasons.Paxos(), sim.LevelConsensus)
		require.NoError(t, s.Do(propose(1, 1, "X")))
		s.Step()
		require.Equal(t, 1, s.Unsynced(1))
		require.NoError(t, s.Do(sim.Intervention{Act: sim.ActCrash, Process: 1, Kept: kept}))
		durable, inFlight := s.World().Host(1).Store.Entries()
		require.Len(t, durable, kept)
		require.Empty(t, inFlight)
	}
}

func TestSessionRefuses(t *testing.T) {
	s := open(seasons.CrashStop(), sim.LevelConsensus)
	require.NoError(t, s.Do(propose(1, 2, "X")))
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActCrash, Process: 3}))
	for expected, i := range map[string]sim.Intervention{
		"p1 has used round 2":        propose(1, 2, "Y"),
		"or 0 with a permission":     propose(2, 0, "Y"),
		"nothing to propose":         propose(2, 1, ""),
		"p3 is down":                 propose(3, 1, "Y"),
		"process 4: expected 1 to 3": propose(4, 1, "Y"),
		"expected one of [propose]":  {Act: sim.ActBroadcast, Process: 1, Payload: "m"},
		"never runs again":           {Act: sim.ActStart, Process: 3},
		"no more processes crash":    {Act: sim.ActCrash, Process: 2},
		"has no leader election":     {Act: sim.ActElect, To: 2},
		"no such link to mend":       {Act: sim.ActMend, Links: []sim.Link{{From: 1, To: 2}}},
		"of p1 to p3 to another":     {Act: sim.ActLoss, Message: "READ", From: 1, To: 1},
		"to p2: expected a message":  {Act: sim.ActLoss, Message: sim.Retransmission, From: 2, To: 1},
	} {
		require.ErrorContains(t, s.Do(i), expected)
	}
	require.Equal(t, 2, s.Events())
}

// TestEqualPayloads shows that "hello" twice is two messages, whichever processes or clients broadcast them.
func TestEqualPayloads(t *testing.T) {
	s := open(seasons.Paxos(), sim.LevelAll)
	for _, i := range []sim.Intervention{{Process: 2}, {Process: 2, Client: 1}, {Process: 2}, {Process: 1}} {
		i.Act, i.Payload = sim.ActBroadcast, "hello"
		require.NoError(t, s.Do(i))
	}
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActHand, Process: 3, Client: 1, Sequence: 1}))
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActHeal}))
	r := s.Finish()
	require.Nil(t, r.Violation)
	require.Equal(t, 4, r.Delivered)
}

func TestPanicIsAProperty(t *testing.T) {
	v := seasons.Paxos()
	v.Broadcast = func(seasons.Host, tob.Parts) *tob.TOB { panic("not written") }
	s := open(v, sim.LevelAll)
	require.False(t, s.Step())
	require.EqualError(t, &s.Fallen()[0].Violation, sim.NoPanic+" is violated after 0s: not written")
	require.Contains(t, s.Fallen()[0].Stack, "session_test.go")
}

// TestEndlessLoop lets a leader without a backoff reject its own rounds for ever, in no time.
func TestEndlessLoop(t *testing.T) {
	f, err := flawed.ByName("winter-nacks")
	require.NoError(t, err)
	v := f.Variant
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Backoff = nil
		return f.Variant.Broadcast(h, parts)
	}
	s := open(v, sim.LevelAll)
	for _, act := range []sim.Act{sim.ActCrash, sim.ActStart, sim.ActElect, sim.ActBroadcast} {
		require.NoError(t, s.Do(sim.Intervention{Act: act, Process: 1, To: 1, Payload: "m"}))
	}
	for s.Step() {
	}
	require.Equal(t, sim.NoLoop, s.Finish().Last.Property)
	require.ErrorContains(t, s.Ended(), "a part has failed")
}

func TestMinimalOfASession(t *testing.T) {
	f, err := flawed.ByName("minority")
	require.NoError(t, err)
	s := open(f.Variant, sim.LevelConsensus)
	for _, i := range []sim.Intervention{
		propose(1, 1, "X"),
		{Act: sim.ActCrash, Process: 3},
		propose(2, 2, "Y"),
	} {
		require.NoError(t, s.Do(i))
		for s.Step() {
		}
	}
	short, report, err := s.Schedule().Minimal(f.Variant, 100, nil)
	require.NoError(t, err)
	require.Equal(t, 2, report.After)
	require.Equal(t, sim.WriteCommit, short.Play(f.Variant, nil).Violation.Property)
}
