//go:build long

package consensustest_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/conformance"
	"paxon/consensus"
	"paxon/consensus/consensustest"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
)

// Each of these mistakes is harmless as long as no value is proposed twice.
func TestRepeatedValuesFindShortcuts(t *testing.T) {
	for _, mistake := range []string{
		"no write of its own value", "no write of its own value after a restart",
		"an aborted write of its own value decides", "no second read", "no second decision",
	} {
		a := conformance.CrashRecovery()
		a.Layers = []string{conformance.Script}
		err := consensustest.Check(shortcutting(mistake), a)
		assert.Contains(t, conformance.Properties(err), sim.ConsensusAgreement, mistake)
	}
}

func shortcutting(mistake string) consensustest.Factory {
	return func(h seasons.Host, registers register.Array, _ register.Config) consensus.Array {
		return &shortcuts{
			Array: consensus.New(registers), registers: registers, host: h, mistake: mistake,
			written: map[register.Instance]register.Value{},
		}
	}
}

type shortcuts struct {
	consensus.Array
	registers register.Array
	host      seasons.Host
	mistake   string
	written   map[register.Instance]register.Value
	decided   register.Value // In any instance.
}

func (s *shortcuts) At(l register.Instance) consensus.Consensus {
	return shortcut{s.registers.At(l), s, l}
}

type shortcut struct {
	register.Register
	of *shortcuts
	l  register.Instance
}

func (s shortcut) Propose(
	k register.Round, v register.Value, done func(register.Value, bool, register.Round),
) {
	mistake := s.of.mistake
	write := func(v register.Value, careless bool) {
		s.of.written[s.l] = v
		s.Write(k, v, func(ok bool, higher register.Round) {
			if ok {
				s.of.decided = v
			}
			done(v, ok || careless, higher)
		})
	}
	if mistake == "no second read" && bytes.Equal(s.of.written[s.l], v) {
		write(v, false)
		return
	}
	if mistake == "no second decision" && bytes.Equal(s.of.decided, v) {
		s.of.host.Clock.After(1, func() { done(v, true, register.Round{}) })
		return
	}
	s.Read(k, func(found register.Value, ok bool, higher register.Round) {
		own := bytes.Equal(found, v)
		switch {
		case !ok:
			done(nil, false, higher)
		case len(found) == 0:
			write(v, false)
		case own && mistake == "no write of its own value",
			own && mistake == "no write of its own value after a restart" && k.Incarnation > 1:
			done(v, true, higher)
		default:
			write(found, own && mistake == "an aborted write of its own value decides")
		}
	})
}
