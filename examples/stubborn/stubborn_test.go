package stubborn_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/examples/stubborn"
	"paxon/process"
	"paxon/retransmit"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

func factory(n process.Net[retransmit.Packet], c process.Clock, i process.Incarnation) retransmittest.Links {
	return stubborn.New(n, c, i, 20*time.Millisecond)
}

func variant(t *testing.T) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(stubborn.Season(), fall.Season(), spring.Season())
	require.NoError(t, err)
	return v
}

func violation(v seasons.Variant, seeds uint64) *sim.Violation {
	for seed := range seeds {
		if found := sim.Run(sim.UsualConfig(v.WithStrictChecks(), 3), seed, nil).Violation; found != nil {
			return found
		}
	}
	return nil
}

func TestScripts(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Layers = []string{conformance.Script}
	retransmittest.Run(t, factory, a)
}

func TestInTheSimulator(t *testing.T) { require.Nil(t, violation(variant(t), 16)) }
