package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

// deciding replaces the consensus at the processes up to one, and keeps the variant's at the others.
func deciding(name string, layer int, upTo process.ID, kept *int) seasons.Season {
	return seasons.Season{Name: name, Layer: layer, Apply: func(v seasons.Variant) seasons.Variant {
		inner := v.Consensus
		v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
			if h.Net.Self() <= upTo {
				return consensus.New(r)
			}
			array := inner(h, r, c)
			*kept++
			return array
		}
		return v
	}}
}

func TestADroppedPartIsRefused(t *testing.T) {
	kept := 0
	for _, c := range []struct {
		one, other seasons.Season
		refusal    string
	}{
		{fall.Season(), deciding("mine", 0, 3, &kept), "a higher Season.Layer for fall than for mine"},
		{deciding("a", 0, 3, &kept), deciding("b", 0, 3, &kept), "of a never runs: expected one of the two"},
		{fall.Season(), deciding("mine", -1, 3, &kept), ""},
		{fall.Season(), deciding("mine", 0, 0, &kept), ""},
		{fall.Season(), deciding("mine", 0, 2, &kept), ""},
	} {
		v, err := seasons.Compose(c.one, c.other)
		require.NoError(t, err)
		if c.refusal == "" {
			assert.NoError(t, v.Check(3))
			continue
		}
		assert.ErrorIs(t, v.Check(3), seasons.ErrUnsound)
		assert.ErrorContains(t, v.Check(3), c.refusal)
		assert.ErrorContains(t, sim.Run(sim.UsualConfig(v, 3), 0, nil).Violation, c.refusal)
	}
	assert.Zero(t, kept, "a wrapper gets no part from a trial")
}

type third struct{ omega.Part }

func (third) Trusted() (process.ID, bool) { return 3, true }

func TestSpringElectsWhomAWrapperTrusts(t *testing.T) {
	v, err := seasons.Compose(spring.Season())
	require.NoError(t, err)
	detect, elect := v.Omega, v.Leader
	v.Omega = func(h seasons.Host, n process.Net[omega.Heartbeat], c omega.Config, k omega.Hooks) omega.Part {
		return third{detect(h, n, c, k)}
	}
	var election leader.Leader
	v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
		election = elect(h, o)
		return election
	}
	c := sim.DefaultConfig(v, 3)
	c.Faults = sim.Faults{}
	require.Nil(t, sim.Run(c, 0, nil).Violation)
	elected, _ := election.Leader()
	assert.Equal(t, process.ID(3), elected)
}
