package grant_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob/tobtest"
)

// onDisks is grant at a host that has shared disks, and no memory.
func onDisks(t *testing.T) seasons.Variant {
	t.Helper()
	v := seasontest.Variant(t, "grant")
	registers := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		h.Memory = nil
		return registers(h, net, c)
	}
	return v
}

func TestBriefConformance(t *testing.T) { conforms(t, 5, conformance.Script, conformance.Seeds) }

// conforms runs some layers of the suites. The registers and the consensus get four times the seeds.
func conforms(t *testing.T, seeds int, layers ...string) {
	t.Helper()
	hosts := map[string]seasons.Variant{"memory": seasontest.Variant(t, "grant"), "disks": onDisks(t)}
	for name, v := range hosts {
		t.Run(name, func(t *testing.T) {
			a := registertest.Assumptions(v, 3, 3)
			a.Seeds, a.Layers = 4*seeds, layers
			registertest.Run(t, registertest.Of(v), a)
			consensustest.RunOver(t, consensustest.Of(v), registertest.Of(v), a)
			a = tobtest.Assumed(v, 3)
			a.Seeds, a.Layers = seeds, layers
			tobtest.Run(t, func() seasons.Variant { return v }, a)
		})
	}
}

func TestRunsMeetTornAndLateStores(t *testing.T) {
	for _, name := range []string{"grant", "grant+spring"} {
		c := sim.DefaultConfig(seasontest.Variant(t, name), 3)
		c.Coverage = true
		var marks sim.Marks
		var memory sim.MemoryMarks
		for seed := range uint64(100) {
			r := sim.Run(c, seed, nil)
			require.Nil(t, r.Violation, "%s, seed %d", name, seed)
			marks.Add(&r.Marks)
			memory.Add(&r.Memory)
		}
		assert.Positive(t, marks[sim.ReadFound], name)
		for _, m := range []sim.MemoryMark{sim.TornRead, sim.StoreLate, sim.StoreRefused} {
			assert.Positive(t, memory.Count(m), "%s: %v", name, m)
		}
	}
}

func TestOneStoreDecides(t *testing.T) {
	count := func(name string) (costs.Costs, error) {
		return costs.Count(costs.Config{
			Variant: seasontest.Variant(t, name), Processes: 3, Window: 1, Leader: true,
		})
	}
	c, err := count("grant")
	require.NoError(t, err)
	assert.Equal(t, costs.Path{Forced: 1}, c.Decision, "one store, no load and no message")
	assert.GreaterOrEqual(t, c.Forced, 3.0, "a store in each region")
	assert.LessOrEqual(t, c.Forced, 3.3, "the top rises at most 4 times in 40 instances")
	assert.InDelta(t, 2, c.Messages, 1e-9, "a DECISION for each follower")

	c, err = count("fall+summer")
	require.NoError(t, err)
	assert.Equal(t, costs.Path{Forced: 1, Reads: 2}, c.Decision)
	c, err = count("summer")
	require.NoError(t, err)
	assert.Equal(t, costs.Path{Forced: 2, Reads: 3}, c.Decision)
}

func TestOnlySpringGoesWithIt(t *testing.T) {
	others := map[string]bool{"winter": true, "summer": true, "fall": true}
	for _, e := range catalog.Family() {
		for name := range strings.SplitSeq(e.Variant.Name, "+") {
			others[name] = name != "grant" && name != "spring"
		}
	}
	for name, contradicts := range others {
		if contradicts {
			_, err := catalog.ByName("grant+" + name)
			assert.ErrorAs(t, err, new(*seasons.ContradictionError), name)
		}
	}
	_, err := catalog.ByName("grant+summer")
	assert.EqualError(t, err, "grant and summer cannot be combined: grant includes summer: name grant alone")
}
