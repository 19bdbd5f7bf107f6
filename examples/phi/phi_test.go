package phi_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/examples/phi"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

func factory(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	return phi.New(h, net, omega.Config{Interval: 10 * time.Millisecond}, hooks)
}

func variant(t *testing.T) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(phi.Season(), fall.Season(), spring.Season())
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
	omegatest.Run(t, factory, a)
}

func TestInTheSimulator(t *testing.T) { require.Nil(t, violation(variant(t), 16)) }
