package brokencoded

import (
	"bytes"
	"fmt"

	"paxon/examples/coded"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// Majority keeps the majorities of plain Paxos, against RS1. Two of them may share a single copy, and one
// share gives no value.
func Majority() seasons.Season {
	s := sound("coded-majority")
	apply := s.Apply
	s.Apply = func(v seasons.Variant) seasons.Variant {
		v = apply(v)
		v.Enough = nil
		return v
	}
	return s
}

// ByRound joins shares only if one round has written them, against RS3. A higher round that writes the
// decided value to a few copies then hides it.
func ByRound() seasons.Season {
	s := sound("coded-by-round")
	apply := s.Apply
	s.Apply = func(regular seasons.Variant) seasons.Variant {
		v := regular
		v.Registers = func(
			h seasons.Host, net retransmit.Net[register.Message], c register.Config,
		) register.Array {
			return untagging{regular.Registers(h, tagging{net}, c)}
		}
		return apply(v)
	}
	return s
}

// sound is the season without a mistake, under another name.
func sound(name string) seasons.Season {
	s, err := coded.Season(2)
	if err != nil {
		panic(err)
	}
	s.Name, s.Parameters, s.With = name, "", nil
	return s
}

// tagging puts the round before a value that is about to be split. So each round has shares of its own.
type tagging struct {
	retransmit.Net[register.Message]
}

func (n tagging) SSend(to process.ID, message register.Message) retransmit.Ticket {
	if m, is := message.(register.Write); is {
		m.Value = append(fmt.Appendf(nil, "%v ", m.Round), m.Value...)
		message = m
	}
	return n.Net.SSend(to, message)
}

// untagging takes the round off a value that was joined.
type untagging struct{ register.Array }

func (r untagging) Receive(from process.ID, message register.Message) bool {
	if m, is := message.(register.AckRead); is {
		_, m.Value, _ = bytes.Cut(m.Value, []byte(" "))
		message = m
	}
	return r.Array.Receive(from, message)
}
