package coded

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// outbox is the links of p1 among five processes. It keeps the last message to each.
type outbox struct {
	retransmit.Net[register.Message]
	last map[process.ID]register.Message
}

func (outbox) Cancel(retransmit.Ticket) {}

func (o outbox) SSend(to process.ID, m register.Message) retransmit.Ticket {
	o.last[to] = m
	return retransmit.Ticket{}
}

// registersOfFive makes the registers of p1. Three shares give a value, and four answers are a quorum.
func registersOfFive(t *testing.T) (register.Array, outbox) {
	t.Helper()
	return registersAmong(t, quorum.Processes(5))
}

func registersAmong(t *testing.T, all []process.ID) (register.Array, outbox) {
	t.Helper()
	season, err := Season(3)
	require.NoError(t, err)
	v, err := seasons.Compose(season)
	require.NoError(t, err)
	o := outbox{last: map[process.ID]register.Message{}}
	config := v.RegisterConfig(all, seasons.DefaultOptions().Limits)
	return v.Registers(seasons.Host{}, o, config), o
}

func round(number uint64) register.Round {
	return register.Round{Number: number, Process: 1, Incarnation: 1}
}

func TestEachCopyGetsItsShare(t *testing.T) {
	r, o := registersOfFive(t)
	v := make(register.Value, 3000)
	r.At(1).Write(round(1), v, func(bool, register.Round) {})
	require.Len(t, o.last, 5)
	for p, m := range o.last {
		require.Equal(t, split(v, 3, byte(p)).bytes(), m.(register.Write).Value)
		require.Len(t, m.(register.Write).Value, 1000+headerSize+checksumSize)
	}
}

func TestRead(t *testing.T) {
	type answer struct {
		from    process.ID
		written uint64
		value   string
		short   bool
	}
	for name, c := range map[string]struct {
		answers []answer
		want    string // Empty if the read must not return.
	}{
		"shares of three rounds": {
			[]answer{{1, 1, "a", false}, {2, 2, "a", false}, {3, 3, "a", false}, {from: 4}}, `"a"`,
		},
		"a higher round with too few shares": {
			[]answer{{1, 1, "a", false}, {2, 1, "a", false}, {3, 1, "a", false}, {4, 2, "b", false}}, `"a"`,
		},
		"too few shares of each value": {
			[]answer{{1, 1, "a", false}, {2, 1, "a", false}, {3, 2, "b", false}, {4, 2, "b", false}}, "⊥",
		},
		"a duplicate is no further share": {
			[]answer{{1, 1, "a", false}, {2, 1, "a", false}, {2, 1, "a", false}, {from: 3}, {from: 4}}, "⊥",
		},
		"a short share is no answer": {
			[]answer{{1, 1, "a", false}, {2, 1, "a", false}, {3, 1, "a", true}, {from: 4}}, "",
		},
		"another copy makes up for a short share": {
			[]answer{
				{1, 1, "a", false}, {2, 1, "a", false}, {3, 1, "a", true}, {from: 4}, {5, 1, "a", false},
			}, `"a"`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, _ := registersOfFive(t)
			var got string
			r.At(1).Read(round(9), func(v register.Value, _ bool, _ register.Round) { got = v.String() })
			for _, a := range c.answers {
				m := register.AckRead{Instance: 1, Round: round(9)}
				if a.written > 0 {
					m.Written = round(a.written)
					m.Value = split(register.Value(a.value), 3, byte(a.from)).bytes()
				}
				if a.short {
					m.Value = m.Value[:5]
				}
				require.True(t, r.Receive(a.from, m))
			}
			require.Equal(t, c.want, got)
		})
	}
}

func TestSettledInstancesKeepNoShares(t *testing.T) {
	r, _ := registersOfFive(t)
	for l := range register.Instance(3) {
		r.At(l+1).Read(round(1), func(register.Value, bool, register.Round) {})
	}
	r.Settle(2)
	require.Len(t, r.(registers).reads, 2)
	r.Forget(4)
	require.Empty(t, r.(registers).reads)
}

// written has the answers to a read of round 9, from four copies that have accepted "a" in round 1.
func written(r register.Array, o outbox, l register.Instance, all []process.ID) (answers []register.AckRead) {
	r.At(l).Write(round(1), register.Value("a"), func(bool, register.Round) {})
	for _, p := range all[:4] {
		answers = append(answers, register.AckRead{
			Instance: l, Round: round(9), Written: round(1), Value: o.last[p].(register.Write).Value,
		})
	}
	return answers
}

// The regular registers reject an answer beyond their admission window, and it comes again.
func TestARejectedShareCountsWhenItComesAgain(t *testing.T) {
	r, o := registersOfFive(t)
	all, far := quorum.Processes(5), register.Instance(seasons.DefaultOptions().Limits.Ahead+1)
	answers := written(r, o, far, all)
	var got register.Value
	r.At(far).Read(round(9), func(v register.Value, _ bool, _ register.Round) { got = v })
	for _, admitted := range []bool{false, true} {
		for i, m := range answers {
			require.Equal(t, admitted, r.Receive(all[i], m))
		}
		r.Settle(2)
	}
	require.Equal(t, register.Value("a"), got)
}

// A node's id may be above 255.
func TestProcessesWithTheSameLowByte(t *testing.T) {
	all := []process.ID{1, 2, 257, 258, 513}
	r, o := registersAmong(t, all)
	answers := written(r, o, 1, all)
	var got register.Value
	r.At(1).Read(round(9), func(v register.Value, _ bool, _ register.Round) { got = v })
	for i, m := range answers {
		require.True(t, r.Receive(all[i], m))
	}
	require.Equal(t, register.Value("a"), got)
}
