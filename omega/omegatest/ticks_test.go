package omegatest_test

import (
	"testing"
	"time"

	"paxon/conformance"
	"paxon/internal/harness/ticking"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/seasons"
)

func TestADetectorMayNeedMoreTimersThanTheSearchFires(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Layers = []string{conformance.Exhaustive}
	omegatest.Run(t, func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
		h.Clock = ticking.Clock{Of: h.Clock}
		c := omega.Config{Interval: 10 * time.Millisecond, Timeout: time.Second, MaxTimeout: time.Second}
		return seasons.Paxos().Omega(h, net, c, hooks)
	}, a)
}
