package suite_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/leader"
	"paxon/leader/leadertest"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

type note struct{}

// outsider is an own part that calls a function at each turn.
type outsider struct{ turn func() }

func (outsider) Receive(process.ID, note) bool { return true }
func (outsider) Restarted(process.ID)          {}
func (o outsider) Turn()                       { o.turn() }

// checks has a check by each suite that gives its parts a host. The parts are sound, but call use: an own
// part at its first turn, and others when they are built.
func checks(use func(h seasons.Host)) map[string]func(a conformance.Assumptions) error {
	v := seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[note]{
		Name: "outsider", Messages: []note{{}},
		New: func(h seasons.Host, _ retransmit.Net[note]) seasons.Receiver[note] {
			used := false
			return outsider{func() {
				if !used {
					used = true
					use(h)
				}
			}}
		},
	}}
	within := func(a conformance.Assumptions) conformance.Assumptions {
		a.Within = &v
		return a
	}
	return map[string]func(a conformance.Assumptions) error{
		"register": func(a conformance.Assumptions) error {
			return registertest.Check(registertest.Of(v), within(a))
		},
		"consensus": func(a conformance.Assumptions) error {
			return consensustest.Check(consensustest.Of(v), within(a))
		},
		"broadcast": func(a conformance.Assumptions) error {
			return tobtest.Check(func() seasons.Variant { return v }, a)
		},
		"omega": func(a conformance.Assumptions) error {
			return omegatest.Check(func(
				h seasons.Host, net process.Net[omega.Heartbeat], k omega.Hooks,
			) omega.Part {
				use(h)
				return v.Omega(h, net, seasons.DefaultOptions().Omega, k)
			}, a)
		},
		"leader": func(a conformance.Assumptions) error {
			return leadertest.Check(func(h seasons.Host, o omega.Part) leader.Leader {
				use(h)
				return leader.New(o)
			}, a)
		},
	}
}

func layer(name string) conformance.Assumptions {
	a := conformance.CrashRecovery()
	a.Layers, a.FirstSeed, a.Seeds, a.Schedules = []string{name}, 7, 2, 5
	return a
}

func panics(seasons.Host) { panic("on purpose") }

func TestAPanicIsAFailureWithItsSeed(t *testing.T) {
	all := checks(panics)
	all["links"] = func(a conformance.Assumptions) error {
		return retransmittest.Check(func(
			process.Net[retransmit.Packet], process.Clock, process.Incarnation,
		) retransmittest.Links {
			panics(seasons.Host{})
			return nil
		}, a)
	}
	for name, check := range all {
		layers := []string{conformance.Script, conformance.Exhaustive, conformance.Seeds}
		switch name {
		case "register", "consensus":
			layers = append(layers, conformance.Attempts, conformance.Branches, conformance.Persistence)
		case "broadcast":
			layers = append(layers, conformance.Persistence)
		case "leader":
			layers = append(layers, leadertest.Outputs)
		}
		for _, l := range layers {
			failures := conformance.Failures(check(layer(l)))
			require.Len(t, failures, 1, "%s, %s", name, l)
			f := failures[0]
			assert.Equal(t, []string{sim.NoPanic, l}, []string{f.Property, f.Layer}, name)
			assert.Regexp(t, `(?s)on purpose.*suite_test\.panics\n`, f.Detail, "%s, %s", name, l)
			if l == conformance.Seeds || l == conformance.Attempts || l == conformance.Branches {
				assert.Equal(t, "seed 7", f.Replay, name)
			}
		}
	}
}

func TestPartsDrawFromTheSeed(t *testing.T) {
	var drawn map[uint64]bool
	for name, check := range checks(func(h seasons.Host) {
		if h.Incarnation == 1 && h.Net.Self() == 1 {
			drawn[h.Rand.Uint64()] = true
		}
	}) {
		drawn = map[uint64]bool{}
		require.NoError(t, check(layer(conformance.Seeds)), name)
		require.Len(t, drawn, 2, name)
	}
}
