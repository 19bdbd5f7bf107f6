package tobtest_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/flawed"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob/tobtest"
)

type heartbeats = process.Net[omega.Heartbeat]

// changed is a built-in variant whose Ω gets other times or hooks.
func changed(
	t *testing.T, name string, change func(seasons.Host, *omega.Config, *omega.Hooks),
) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	detector := v.Omega
	v.Omega = func(h seasons.Host, net heartbeats, c omega.Config, k omega.Hooks) omega.Part {
		change(h, &c, &k)
		return detector(h, net, c, k)
	}
	return v
}

// steadyRuns returns the details of the violations in some steady runs.
func steadyRuns(t *testing.T, v seasons.Variant) (details []string) {
	t.Helper()
	c := sim.UsualConfig(v, 3)
	c.Links = sim.ThinLinks
	for _, seed := range []uint64{11, 13} {
		for _, c.Failover = range []sim.Failing{sim.NoSeeds, sim.AllSeeds} {
			if found := sim.Run(c, seed, nil).Violation; found != nil {
				require.Equal(t, sim.Throughput, found.Property, found)
				details = append(details, found.Detail)
			}
		}
	}
	return details
}

func TestAnElectionMayMoveItsLeader(t *testing.T) {
	for name, at := range map[string]time.Duration{ // The second time follows the return of p3.
		"multi": 150 * time.Millisecond, "multi+spring": 275 * time.Millisecond,
	} {
		v := changed(t, name, func(h seasons.Host, _ *omega.Config, hooks *omega.Hooks) {
			costs := map[process.ID]uint64{}
			hooks.Cost = func(p process.ID) uint64 { return costs[p] }
			h.Clock.After(at, func() { costs[1] = 1 })
		})
		require.Empty(t, steadyRuns(t, v), name)
		strict := strings.Join(steadyRuns(t, v.WithStrictChecks()), "\n")
		require.Contains(t, strict, "elects p2 in place of p1, which has had no fault", name)
	}
}

func TestAFalseFailoverFailsWithoutStrictChecks(t *testing.T) {
	deaf, err := flawed.ByName("deaf-to-bytes")
	require.NoError(t, err)
	c, killed := deaf.Config(), false
	c.Variant.Omega = func(h seasons.Host, n heartbeats, o omega.Config, k omega.Hooks) omega.Part {
		return deaf.Variant.Omega(h, n, o, k)
	}
	require.False(t, c.Variant.StrictChecks())
	for seed := uint64(0); seed < deaf.Seeds && !killed; seed++ {
		r := sim.Run(c, seed, nil)
		if killed = deaf.Kills(r); killed {
			require.Contains(t, r.Violation.Detail, "which has had no fault")
		}
	}
	require.True(t, killed)
}

func TestALongTimeOutIsLateAndNoFailure(t *testing.T) {
	v := changed(t, "paxos", func(_ seasons.Host, c *omega.Config, _ *omega.Hooks) {
		c.Interval, c.Timeout, c.MaxTimeout = 40*time.Millisecond, 8*time.Second, 8*time.Second
	})
	var notes []string
	a := conformance.CrashStop()
	a.Layers, a.Noted = []string{conformance.Script}, func(note string) { notes = append(notes, note) }
	require.NoError(t, tobtest.Check(func() seasons.Variant { return v }, a))
	require.Equal(t, []string{"late: the slowest run needed 7.8s to deliver, where 5s are usual"}, notes)
	require.ErrorContains(t, tobtest.Check(v.WithStrictChecks, a), tobtest.Agreement)

	late := 0
	for seed := range uint64(20) {
		r := sim.Run(sim.UsualConfig(v, 3), seed, nil)
		require.Nil(t, r.Violation, "seed %d", seed)
		if r.Late > 0 {
			late++
			require.NotNil(t, sim.Run(sim.UsualConfig(v.WithStrictChecks(), 3), seed, nil).Violation)
		}
	}
	require.Positive(t, late)
}

func TestOnlyBuiltInVariantsHaveStrictChecks(t *testing.T) {
	own := seasons.Season{Name: "own", Assumes: "nothing", Apply: func(seasons.Variant) seasons.Variant {
		return changed(t, "paxos", func(seasons.Host, *omega.Config, *omega.Hooks) {})
	}}
	known, err := catalog.New(own)
	require.NoError(t, err)
	for name, bound := range map[string]time.Duration{
		"crash-stop": sim.Timely, "paxos": sim.Timely, catalog.Default: sim.Timely, "raft": sim.Timely,
		"multi+quorums=n-1:2": sim.Timely, "own": sim.Overtime, "own+spring": sim.Overtime,
	} {
		v, err := known.ByName(name)
		require.NoError(t, err)
		require.Equal(t, bound, sim.UsualConfig(v, 3).Bound, name)
	}
	for _, e := range catalog.Variants() {
		require.True(t, e.StrictChecks(), e.Name)
	}
}
