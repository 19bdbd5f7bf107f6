package sim_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

func TestAHoleNamesTheSequencer(t *testing.T) {
	v := sequenced(func(log tob.Log) {
		if log.Leads() && log.State(2) == tob.Vacant {
			log.Propose(2, log.Round(2, register.Round{}), tob.Noop())
		}
	})
	require.ErrorContains(t, sim.Run(calm(v), 0, nil).Violation,
		"delivered it; no process proposes in L1: look at the sequencer")
}

// The sequencer proposes only in its first incarnation. A crash of all takes what no checkpoint has.
func TestAVerdictSaysThatCrashesTookTheDeliveries(t *testing.T) {
	v := seasons.Paxos()
	regular, idle := v.Broadcast, sequenced(func(tob.Log) {}).Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if h.Incarnation > 1 {
			return idle(h, parts)
		}
		return regular(h, parts)
	}
	require.ErrorContains(t, crashOfAll(t, v),
		"; crashes took all deliveries of L1; no process proposes in L1: look at the sequencer")
}

// forgetful are registers whose Highest knows only of this incarnation's own operations.
type forgetful struct {
	register.Array
	highest register.Instance
}

func (f *forgetful) Highest() register.Instance { return f.highest }

func (f *forgetful) At(l register.Instance) register.Register {
	f.highest = max(f.highest, l)
	return f.Array.At(l)
}

func TestADecisionThatNoProcessKnowsOfNamesHighest(t *testing.T) {
	v := seasons.Paxos()
	regular := v.Registers
	v.Registers = func(h seasons.Host, n retransmit.Net[register.Message], c register.Config) register.Array {
		return &forgetful{Array: regular(h, n, c)}
	}
	require.ErrorContains(t, crashOfAll(t, v), "; no process knows that L1 has begun: look at Highest")
}

// crashOfAll is the violation of a calm run, at whose end all processes crash.
func crashOfAll(t *testing.T, v seasons.Variant) *sim.Violation {
	t.Helper()
	s, _ := sim.Record(calm(v), 0)
	s.Duration, s.Limits = 200*time.Millisecond, seasons.DefaultOptions().Limits
	for p := process.ID(1); p <= 3; p++ {
		s.Interventions = append(s.Interventions,
			sim.Intervention{Act: sim.ActCrash, Process: p, At: s.Duration - time.Millisecond})
	}
	found := s.Play(v, nil).Violation
	require.NotNil(t, found)
	return found
}

func TestTheAdviceToDeclareCopiesNamesItsPrice(t *testing.T) {
	v, err := catalog.ByName("fast")
	require.NoError(t, err)
	v.Relaxes = slices.DeleteFunc(slices.Clone(v.Relaxes),
		func(r seasons.Relaxation) bool { return r == seasons.ManyCopies })
	c := sim.UsualConfig(v, 3)
	c.Links = sim.ThinLinks
	for seed := range uint64(20) { // Half of these runs check BW2.
		var events bytes.Buffer
		found := sim.Run(c, seed, sim.NewTrace(&events)).Violation
		if found != nil && found.Property == sim.Economy {
			require.Regexp(t, "declares seasons.*Copies; .*weakens the check of termination", found.Detail)
			require.Contains(t, events.String(), `Copies"`, "the trace gets no hint")
			return
		}
	}
	t.Fatal("expected a violation of BW2")
}
