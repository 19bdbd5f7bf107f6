package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

// malformed lists values that are no batch. Some begin with a whole frame.
func malformed() map[string]register.Value {
	whole := batch(stranger(0), 1, "x")
	run := tob.AppendRun(nil, stranger(0), 1, [][]byte{[]byte("x"), []byte("y")})
	counted := func(count byte) register.Value {
		changed := join(run)
		changed[6] = count
		return changed
	}
	return map[string]register.Value{
		"text": []byte("junk"), "two no-ops": {0xc0, 0xc0}, "a cut frame": whole[:len(whole)-1],
		"a frame and text": join(whole, []byte("junk")), "a frame and a no-op": join(whole, []byte{0xc0}),
		"too few payloads": counted(3), "a run of one": counted(1),
	}
}

func TestADecidedValueThatIsNoBatchIsANoop(t *testing.T) {
	k := register.Round{Number: 9, Process: 2, Incarnation: 1}
	for way, decide := range map[string]func(e *end, v register.Value){
		"by value": func(e *end, v register.Value) { e.Receive(2, tob.Decision{Instance: 1, Value: v}) },
		"by reference": func(e *end, v register.Value) {
			e.consensus.accepted[1] = accepted{k, v}
			e.Receive(2, tob.Decision{Instance: 1, Round: k})
		},
		"read by the leader": func(e *end, v register.Value) {
			e.lead(1)
			e.broadcast("own")
			e.consensus.last().done(v, true, register.Round{})
		},
	} {
		for name, v := range malformed() {
			t.Run(way+"/"+name, func(t *testing.T) {
				e := newEnd(t)
				decide(e, v)
				e.Launch()
				require.EqualValues(t, 1, e.Malformed())
				require.Len(t, e.history.Batches, 1)
				require.Empty(t, e.history.Batches[0])
				e.learn(2, batch(stranger(0), 1, "a"))
				require.Equal(t, []string{"2/0 a"}, e.delivered, "the table of clients has seen none of it")
			})
		}
	}
}

// No history holds such a value, so the UPDATE is damaged. A no-op would differ from the real batch.
func TestAnUpdateWithNoBatchIsIgnored(t *testing.T) {
	for name, v := range malformed() {
		e := newEnd(t)
		e.learn(1, v, batch(stranger(1), 1, "b"))
		require.EqualValues(t, 1, e.Next(), name)
	}
}

func TestClientsDecideNoBatchAsTheBroadcastDoes(t *testing.T) {
	for name, v := range malformed() {
		c, next := tob.NewClients(limits(), false, tob.Checkpoint{Next: 1}), batch(stranger(0), 1, "a")
		require.Empty(t, c.Decide(v), name)
		require.Equal(t, next, c.Decide(next), name)
	}
}
