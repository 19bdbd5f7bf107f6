//go:build long

package nearest

import (
	"testing"
	"time"

	"paxon/conformance"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/tob/tobtest"
)

// named is links that only know the ID of their process.
type named struct {
	retransmit.Net[probe]
	self process.ID
}

func (n named) Self() process.ID { return n.self }

// measured is the Ω of the season after the measurement: each process is nearer than those before it.
func measured(t *testing.T) omegatest.Factory {
	t.Helper()
	v := compose(t)
	return func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
		h = v.Needs(h)
		*seasons.Meet[meter](h) = meter{net: named{self: net.Self()}, speeds: map[process.ID]uint64{
			net.Self(): uint64(net.Self()),
		}}
		return v.Omega(h, net, omega.Config{
			Interval: 8 * time.Millisecond, Timeout: 30 * time.Millisecond,
			Increase: 10 * time.Millisecond, MaxTimeout: 300 * time.Millisecond, Lag: 16,
		}, hooks)
	}
}

// The conformance suites that the built-in Ω and compositions pass as well.
func TestConformance(t *testing.T) {
	t.Run("omega", func(t *testing.T) {
		a := conformance.CrashRecovery()
		a.Lags = true
		omegatest.Run(t, measured(t), a)
	})
	t.Run("broadcast", func(t *testing.T) {
		v := compose(t, fall.Season())
		tobtest.Run(t, v.WithStrictChecks, tobtest.Assumed(v, 3))
	})
}
