package retransmittest_test

import (
	"testing"
	"time"

	"paxon/conformance"
	"paxon/internal/harness/ticking"
	"paxon/process"
	"paxon/retransmit"
	"paxon/retransmit/retransmittest"
)

func TestLinksMayNeedMoreTimersThanTheSearchFires(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Layers = []string{conformance.Exhaustive}
	retransmittest.Run(t, func(
		net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
	) retransmittest.Links {
		return retransmit.New(net, ticking.Clock{Of: clock}, incarnation, retransmit.Config{
			Interval: 10 * time.Millisecond, MaxInterval: 80 * time.Millisecond,
			AckDelay: 3 * time.Millisecond, Burst: 4, Window: retransmittest.Window,
		})
	}, a)
}
