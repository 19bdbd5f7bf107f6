package seasons_test

import (
	"sync"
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
func deciding(name string, layer int, upTo process.ID) seasons.Season {
	return seasons.Season{Name: name, Layer: layer, Apply: func(v seasons.Variant) seasons.Variant {
		inner := v.Consensus
		v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
			if h.Net.Self() <= upTo {
				return consensus.New(r)
			}
			return inner(h, r, c)
		}
		return v
	}}
}

func TestARunShowsAnUndeclaredReplacement(t *testing.T) {
	for _, c := range []struct {
		one, other seasons.Season
		refusal    string
	}{
		{fall.Season(), deciding("mine", 0, 3), "a higher Season.Layer for fall than for mine"},
		{deciding("a", 0, 3), deciding("b", 0, 3), "of a never runs: expected one of the two"},
		{fall.Season(), deciding("mine", -1, 3), ""},
		{fall.Season(), deciding("mine", 0, 0), ""},
		{fall.Season(), deciding("mine", 0, 2), ""},
	} {
		v, err := seasons.Compose(c.one, c.other)
		require.NoError(t, err)
		assert.NoError(t, v.Check(3))
		if violation := sim.Run(sim.UsualConfig(v, 3), 0, nil).Violation; c.refusal == "" {
			assert.Nil(t, violation)
		} else if assert.NotNil(t, violation) {
			assert.ErrorContains(t, violation, c.refusal)
			assert.ErrorContains(t, violation, "has not called the earlier Variant.Consensus")
		}
	}
}

type lazy func() leader.Leader

func (l lazy) Leader() (process.ID, bool) { return l().Leader() }

func TestAConstructorRunsOnlyForAProcessThatStarts(t *testing.T) {
	applied, built := 0, 0
	mine := seasons.Season{Name: "mine", Layer: 1, Apply: func(v seasons.Variant) seasons.Variant {
		applied++
		inner := v.Leader
		v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
			built++
			return lazy(sync.OnceValue(func() leader.Leader { return inner(h, o) }))
		}
		return v
	}}
	v, err := seasons.Compose(fall.Season(), spring.Season(), mine)
	require.NoError(t, err)
	require.NoError(t, v.Check(3))
	assert.Zero(t, built)
	c := sim.DefaultConfig(v, 3)
	c.Faults = sim.Faults{}
	require.Nil(t, sim.Run(c, 0, nil).Violation)
	assert.Equal(t, 1, applied)

	mine.Layer = 0
	v, err = seasons.Compose(spring.Season(), mine)
	require.NoError(t, err)
	assert.ErrorIs(t, v.Check(3), seasons.ErrUnsound)
	assert.ErrorContains(t, sim.Run(sim.UsualConfig(v, 3), 0, nil).Violation, "spring replaces")
	assert.Equal(t, 3, built)
	assert.Panics(t, func() { v.Replacing("Leader") })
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
