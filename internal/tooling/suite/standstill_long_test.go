//go:build long

package suite_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenretransmit"
	"paxon/leader"
	"paxon/leader/leadertest"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
)

// spin sets one timer of zero after the other. It gives up at last, so that a suite without a bound passes,
// and does not hang.
func spin(clock process.Clock, left int) {
	if left > 0 {
		clock.After(0, func() { spin(clock, left-1) })
	}
}

func TestARunInWhichTimeStandsStillFails(t *testing.T) {
	const timers = 10_000
	v := seasons.Paxos()
	v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
		spin(h.Clock, timers)
		return leader.New(o)
	}
	links := func(
		net process.Net[retransmit.Packet], clock process.Clock, i process.Incarnation,
	) retransmittest.Links {
		spin(clock, timers)
		return brokenretransmit.Sound(net, clock, i)
	}
	fails := func(name string, err error) {
		t.Helper()
		require.Error(t, err, name)
		require.Regexp(t, `(?s)time stands still at .* sets a timer of 0s.*suite_test\.spin\n`, err, name)
	}
	all := checks(func(h seasons.Host) { spin(h.Clock, timers) })
	for _, l := range []string{conformance.Script, conformance.Seeds} {
		a := layer(l)
		a.Until = []string{retransmittest.NoPanic}
		fails("omega", all["omega"](a))
		fails("leader", all["leader"](a))
		fails("broadcast", all["broadcast"](a))
		fails("links", retransmittest.Check(links, a))
		fails("reads", surveytest.Check(survey.With(v), a))
		require.ErrorContains(t, machinetest.Check(v, rig.Change{}, a), "time stands still")
	}
	fails("outputs", all["leader"](layer(leadertest.Outputs)))
	fails("a whole variant", leadertest.CheckVariant(v, layer(conformance.Seeds)))
}
