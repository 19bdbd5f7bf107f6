//go:build long

package tobtest_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokentob"
	"paxon/internal/killboard/flawed"
	"paxon/leader"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
	"paxon/tob/tobtest"
)

// steadySeed is the first seed whose run is steady: see sim.Throughput.
const steadySeed = 13

func fallWith(t *testing.T, more ...seasons.Season) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(append([]seasons.Season{fall.Season()}, more...)...)
	require.NoError(t, err)
	return v
}

// productionTimes gives Ω the times of a real process.
func productionTimes() seasons.Season {
	return seasons.Season{Name: "production", Layer: 1, Apply: func(v seasons.Variant) seasons.Variant {
		detector, times := v.Omega, seasons.DefaultOptions().Omega
		v.Omega = func(
			h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
		) omega.Part {
			c.Interval, c.Timeout = times.Interval, times.Timeout
			c.Increase, c.MaxTimeout = times.Increase, times.MaxTimeout
			return detector(h, net, c, hooks)
		}
		return v
	}}
}

func checkLayer(v seasons.Variant, layer string) error {
	a := tobtest.Assumed(v, 3)
	a.Layers = []string{layer}
	return tobtest.Check(func() seasons.Variant { return v }, a)
}

// These designs are correct. If a stricter check fails one of them, suspect the check.
func TestPublishedDesignsPass(t *testing.T) {
	for name, v := range map[string]seasons.Variant{
		"Raft's election":          fallWith(t, electing(newRaft)),
		"a lease of 1 s":           fallWith(t, leasing(time.Second)),
		"Ω with production times":  fallWith(t, spring.Season(), productionTimes()),
		"a sequencer that lingers": fallWith(t, spring.Season(), lingering(1, 5*time.Millisecond)),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := tobtest.Assumed(v, 3)
			a.Seeds = sweep.Size(35, 1000)
			tobtest.Run(t, func() seasons.Variant { return v }, a)
		})
	}
}

func TestBandwidthIsJudgedOnlyAfterATimelyElection(t *testing.T) {
	timely := sim.Run(sim.UsualConfig(fallWith(t), 3), steadySeed, nil)
	require.Contains(t, timely.Checked, "BW1, BW2")

	late := sim.Run(sim.UsualConfig(fallWith(t, electing(newRaft)), 3), steadySeed, nil)
	require.Nil(t, late.Violation)
	require.NotContains(t, late.Checked, "BW")
}

func TestTheBoundsOfAHealthyQuorumFitASlowDetector(t *testing.T) {
	const unevenSeed = 377
	late := sim.Run(sim.UsualConfig(fallWith(t, spring.Season(), productionTimes()), 3), unevenSeed, nil)
	require.Nil(t, late.Violation)
	require.Contains(t, late.Checked, "HQ1")
}

// lateElection has no leader until it has begun.
type lateElection struct {
	inner leader.Leader
	begun bool
}

func (l *lateElection) Leader() (process.ID, bool) {
	if !l.begun {
		return 0, false
	}
	return l.inner.Leader()
}

func TestALateFirstElectionExcusesNoLaggingLeader(t *testing.T) {
	flaw, err := flawed.ByName("broken/counts-instances")
	require.NoError(t, err)
	v := flaw.Variant
	v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
		l := &lateElection{inner: flaw.Variant.Leader(h, o), begun: h.Incarnation > 1}
		h.Clock.After(65*time.Millisecond, func() { l.begun = true })
		return l
	}
	c := sim.DefaultConfig(v, 3)
	flaw.Narrow(&c)
	var violation *sim.Violation
	for seed := uint64(0); seed < 200 && violation == nil; seed++ {
		violation = sim.Run(c, seed, nil).Violation
	}
	require.NotNil(t, violation)
	require.Equal(t, sim.HealthyQuorum, violation.Property)
}

func TestASequencerMayNeedMoreTimersThanTheSearchFires(t *testing.T) {
	require.NoError(t, checkLayer(fallWith(t, lingering(5, time.Millisecond)), conformance.Exhaustive))
}

func TestTimersExcuseNoPartThatDeliversNothing(t *testing.T) {
	for name, v := range map[string]seasons.Variant{
		"mute":              brokentob.Mute(seasons.Paxos()),
		"mute with a timer": brokentob.Mute(fallWith(t, lingering(1, time.Millisecond))),
		"lingers an hour":   fallWith(t, lingering(1, time.Hour)),
	} {
		require.ErrorContains(t, checkLayer(v, conformance.Exhaustive), tobtest.NonTriviality, name)
	}
}

// Each of these designs is correct, and needs more than tobtest.Bound in some runs.
func TestLongTimesPassAndAreNoted(t *testing.T) {
	slowLinks := seasons.Paxos()
	slowLinks.Retransmit = func(h seasons.Host, c retransmit.Config) retransmit.Module {
		c.Interval, c.MaxInterval = 6*time.Second, 6*time.Second
		return retransmit.New(h.Net, h.Clock, h.Incarnation, c)
	}
	for _, d := range sweep.Sample([]struct {
		name string
		v    seasons.Variant
	}{
		{"retransmission after 6 s", slowLinks},
		{"a lease of 15 s", fallWith(t, leasing(15*time.Second))},
		{"a heartbeat each second", withOmega(func(_ *seasons.Host, c *omega.Config) {
			c.Interval, c.Timeout = time.Second, 6*time.Second
			c.Increase, c.MaxTimeout = time.Second, 20*time.Second
		})},
		{"a time-out of 8 s", withOmega(func(_ *seasons.Host, c *omega.Config) {
			c.Timeout, c.MaxTimeout = 8*time.Second, 8*time.Second
		})},
	}, 2) {
		v := d.v
		t.Run(d.name, func(t *testing.T) {
			t.Parallel()
			var notes []string
			a := tobtest.Assumed(v, 3)
			a.Seeds, a.Noted = sweep.Size(20, 200), func(note string) { notes = append(notes, note) }
			a.Layers = []string{conformance.Script, conformance.Seeds, tobtest.Long}
			require.NoError(t, tobtest.Check(func() seasons.Variant { return v }, a))
			require.Len(t, notes, 1)
			require.Contains(t, notes[0], "late: ")
			t.Log(notes[0])
		})
	}
}

// lenient is the same variant without the strict checks.
func lenient(v seasons.Variant) seasons.Variant {
	elect := v.Leader
	v.Leader = func(h seasons.Host, o omega.Part) leader.Leader { return elect(h, o) }
	return v
}

// The planted bugs have the strict checks. One who repeats such a bug in a part of their own has not.
func TestOvertimeExcusesNoPlantedBug(t *testing.T) {
	liveness := []string{
		sim.Termination, sim.Agreement, sim.EventualLeadership, sim.Quiet, sim.Throughput, sim.Economy,
		sim.HealthyQuorum, sim.ByzantineTermination,
	}
	planted := slices.DeleteFunc(flawed.All(), func(flaw flawed.Composition) bool {
		return flaw.Seeds == 0 || !slices.ContainsFunc(liveness, flaw.Breaks)
	})
	for _, flaw := range sweep.Sample(planted, 4) {
		t.Run(flaw.Name, func(t *testing.T) {
			c, killed := flaw.Config(), false
			c.Variant, c.Bound = lenient(c.Variant), sim.Overtime
			for seed := uint64(0); seed < flaw.Seeds && !killed; seed++ {
				killed = flaw.Kills(sim.Run(c, seed, nil))
			}
			require.True(t, killed)
		})
	}
}

func TestALongLeaseIsToldToBeShorter(t *testing.T) {
	v := fallWith(t, leasing(2*sim.Overtime))
	require.ErrorContains(t, checkLayer(v, tobtest.Long), "a lease or a time-out must be shorter")
}

// answering is a detector that answers each heartbeat with its own last one, and so answers each answer.
type answering struct {
	omega.Part
	process.Net[omega.Heartbeat]
	last *omega.Heartbeat
}

func newAnswering(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	a := &answering{Net: net}
	a.Part = seasons.Paxos().Omega(h, a, seasons.DefaultOptions().Omega, hooks)
	return a
}

func (a *answering) Send(to process.ID, h omega.Heartbeat) {
	a.last = &h
	a.Net.Send(to, h)
}

func (a *answering) Receive(from process.ID, h omega.Heartbeat) {
	a.Part.Receive(from, h)
	if a.last != nil {
		a.Send(from, *a.last)
	}
}

func TestADetectorThatAnswersEachAnswerIsToldSo(t *testing.T) {
	const hint = "look for an answer that is answered"
	a := conformance.CrashRecovery()
	a.Layers, a.FirstSeed, a.Seeds = []string{conformance.Seeds}, 1, 1
	require.ErrorContains(t, omegatest.Check(newAnswering, a), hint)

	v := seasons.Paxos()
	v.Omega = func(h seasons.Host, n process.Net[omega.Heartbeat], _ omega.Config, k omega.Hooks) omega.Part {
		return newAnswering(h, n, k)
	}
	a.FirstSeed = 4 // Seed 1 has failover, and FO1 would fail first.
	require.ErrorContains(t, tobtest.Check(func() seasons.Variant { return v }, a), hint)
}
