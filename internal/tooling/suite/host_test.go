package suite_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/leader/leadertest"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/chain"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/tob"
)

// using is Paxos with a broadcast whose constructor calls use.
func using(use func(h seasons.Host)) seasons.Variant {
	v := seasons.Paxos()
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		use(h)
		return broadcast(h, parts)
	}
	return v
}

// hosting are all suites that give a part a seasons.Host.
func hosting(use func(h seasons.Host)) map[string]func(a conformance.Assumptions) error {
	all, v := checks(use), using(use)
	all["variant"] = func(a conformance.Assumptions) error { return leadertest.CheckVariant(v, a) }
	all["machine"] = func(a conformance.Assumptions) error { return machinetest.Check(v, rig.Change{}, a) }
	all["reads"] = func(a conformance.Assumptions) error { return surveytest.Check(survey.With(v), a) }
	all["caspaxos"] = func(a conformance.Assumptions) error {
		factory := func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
			use(h)
			return caspaxostest.Ours(h, o, s)
		}
		return caspaxostest.Check(factory, a)
	}
	return all
}

func TestEachSuiteEquipsItsHostAndShowsTheLog(t *testing.T) {
	use := func(h seasons.Host) {
		h.Log("store %v, options %v\n", h.Store != nil, h.Options.Omega.Interval > 0)
		panics(h)
	}
	const want = `Host.Log:(\n\t[0-9.]+[mµn]?s p\d logs store true, options true)+$`
	for name, check := range hosting(use) {
		a := layer(conformance.Seeds)
		a.Layers = nil
		failures := conformance.Failures(check(a))
		assert.NotEmpty(t, failures, name)
		for _, f := range failures {
			assert.Regexp(t, want, f.Detail, "%s, %s", name, f.Layer)
		}
	}
}

func TestATraceHasALineWithItsTimeAndProcess(t *testing.T) {
	v := using(func(h seasons.Host) {
		h.Clock.After(time.Millisecond, func() { h.Log("I am %v", h.Net.Self()) })
	})
	c, lines := sim.DefaultConfig(v, 3), 0
	c.Faults = sim.Faults{}
	r := sim.Run(c, 0, sim.TraceTo(func(e sim.TraceEvent) {
		if e.Text == "logs I am "+e.Process.String() {
			lines++
			assert.GreaterOrEqual(t, time.Duration(e.Nanoseconds), time.Millisecond)
			assert.False(t, tell.Redundant(e))
		}
	}))
	require.Nil(t, r.Violation)
	assert.Equal(t, 3, lines)
}

func TestChainLogsNothingIntoATrace(t *testing.T) {
	v, err := seasons.Compose(chain.Season())
	require.NoError(t, err)
	trace := sim.TraceTo(func(e sim.TraceEvent) { assert.NotContains(t, e.Text, "the chain is") })
	assert.Nil(t, sim.Run(sim.DefaultConfig(v, 3), 0, trace).Violation)
	_, violation := surveytest.Random(survey.With(v), 3, 0, trace)
	assert.Nil(t, violation)
}

func TestALoggedLineMayDifferBetweenTwoRuns(t *testing.T) {
	lines := 0
	logUnique := func(h seasons.Host) {
		lines++
		h.Log("line %d", lines)
	}
	a := conformance.CrashRecovery()
	a.Layers = []string{conformance.Hygiene}
	require.NoError(t, leadertest.CheckVariant(using(logUnique), a))
	require.Positive(t, lines)

	registers := func(h seasons.Host, n retransmit.Net[register.Message], c register.Config) register.Array {
		logUnique(h)
		return seasons.Paxos().Registers(h, n, c)
	}
	require.NoError(t, registertest.Check(registers, a))
}
