//go:build long

package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// greeting is a message without a String method.
type greeting struct{ Number uint64 }

// greeter greets all every 5 ms, with another number each time.
type greeter struct {
	net    retransmit.Net[greeting]
	clock  process.Clock
	number uint64
}

func (g *greeter) greet() {
	g.number++
	for _, p := range g.net.All() {
		g.net.Send(p, greeting{g.number})
	}
	g.clock.After(5*time.Millisecond, g.greet)
}

func (*greeter) Receive(process.ID, greeting) bool { return true }
func (*greeter) Restarted(process.ID)              {}

func greeting3() sim.Config {
	v := seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[greeting]{
		Name: "greeting", Messages: []greeting{{}},
		New: func(h seasons.Host, net retransmit.Net[greeting]) seasons.Receiver[greeting] {
			g := &greeter{net: net, clock: h.Clock}
			h.Clock.After(0, g.greet)
			return g
		},
	}}
	return sim.DefaultConfig(v, 3)
}

// Schedules know messages of a season's own by the names of their types, and traces show their fields.
func TestMessagesOfASeasonsOwn(t *testing.T) {
	c, lost := greeting3(), false
	for seed := range uint64(5) {
		s, _ := sim.Record(c, seed)
		run := traceOf(func(trace *sim.Trace) { sim.Run(c, seed, trace) })
		played := traceOf(func(trace *sim.Trace) { s.Play(c.Variant, trace) })
		n := min(len(run), len(played))
		require.Equal(t, run[:n], played[:n], "seed %d", seed)
		require.Greater(t, n, len(run)*9/10, "seed %d", seed)
		require.True(t, strings.Contains(run, `"greeting(Number:2)"`))
		lost = lost || slices.ContainsFunc(s.Interventions, func(i sim.Intervention) bool {
			return i.Act == sim.ActLoss && i.Message == "greeting"
		})
	}
	require.True(t, lost, "in no run one gets lost")
}
