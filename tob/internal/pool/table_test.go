package pool

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
)

func client(number uint64, born register.Instance) frame.Client {
	return frame.Client{Process: 1, Incarnation: 1, Number: number, Born: born}
}

func position(l register.Instance, offset uint32) frame.Position {
	return frame.Position{Instance: l, Offset: offset}
}

// deliverOne decides whether a message alone is delivered.
func (c *Table) deliverOne(client frame.Client, sequence uint64, at frame.Position) bool {
	from, some := c.deliver(&frame.Run{Client: client, First: sequence, Count: 1}, at)
	return some && from == sequence
}

func TestClientsAreDeliveredInTheirOrder(t *testing.T) {
	c, a := NewTable(10, 5), client(1, 1)
	deliver := func(sequence uint64) bool { return c.deliverOne(a, sequence, position(1, 0)) }
	require.Zero(t, c.Last(a))
	require.Nil(t, c.Get(a))
	require.False(t, deliver(0))
	require.False(t, deliver(2), "the first is missing")
	require.True(t, deliver(1))
	require.False(t, deliver(1))
	require.False(t, deliver(3))
	require.True(t, deliver(2))
	require.True(t, deliver(3))
	require.False(t, deliver(2))
	require.Equal(t, uint64(3), c.Last(a))
	require.Equal(t, &frame.ClientState{Client: a, Sequence: 3, Position: position(1, 0)}, c.Get(a))
}

func TestClientsAreForgottenWhenIdle(t *testing.T) {
	c := NewTable(10, 5)
	a, b := client(1, 1), client(2, 1)
	require.True(t, c.deliverOne(a, 1, position(2, 0)))
	require.True(t, c.deliverOne(b, 1, position(2, 1)))
	require.True(t, c.deliverOne(b, 2, position(3, 0)))
	c.begin(10)
	require.Zero(t, c.Horizon)
	c.begin(12)
	require.Equal(t, register.Instance(2), c.Horizon)
	require.False(t, c.Forgotten(a), "10 instances have not gone by without a message of it")
	c.begin(13)
	require.True(t, c.Forgotten(a))
	require.False(t, c.Forgotten(b))
	require.False(t, c.deliverOne(a, 2, position(13, 0)))
	require.False(t, c.deliverOne(a, 1, position(13, 0)), "a client was taken for a new one")
	require.True(t, c.deliverOne(b, 3, position(13, 0)), "it is known, though born before the horizon")
	c.begin(23)
	require.False(t, c.Forgotten(b), "it was not silent since")
	c.begin(24)
	require.True(t, c.Forgotten(b))
}

// The first message of a client that takes too long is as late as any other.
func TestClientsBornBeforeTheHorizonAreForgotten(t *testing.T) {
	c := NewTable(10, 5)
	c.begin(20)
	require.Equal(t, register.Instance(10), c.Horizon)
	for born, want := range map[register.Instance]bool{9: false, 10: true, 20: true, 21: false} {
		require.Equal(t, want, c.deliverOne(client(uint64(born), born), 1, position(20, 0)),
			"born %d", born)
		require.Equal(t, born < 10, c.Forgotten(client(uint64(born), born)))
	}
	c.begin(15)
	require.Equal(t, register.Instance(10), c.Horizon, "the horizon went back")
}

func TestClientsAreForgottenWhenTooMany(t *testing.T) {
	c := NewTable(100, 2)
	a, b, d := client(1, 1), client(2, 1), client(3, 1)
	require.True(t, c.deliverOne(a, 1, position(1, 0)))
	require.True(t, c.deliverOne(b, 1, position(1, 1)))
	require.True(t, c.deliverOne(a, 2, position(2, 0)))
	require.Zero(t, c.Horizon)
	require.True(t, c.deliverOne(d, 1, position(3, 0)))
	require.Equal(t, register.Instance(4), c.Horizon)
	require.True(t, c.Forgotten(b), "it was silent longest")
	require.False(t, c.Forgotten(a))
	require.False(t, c.deliverOne(client(4, 3), 1, position(3, 1)), "a forgotten one may look like this")
	require.True(t, c.deliverOne(client(4, 4), 1, position(4, 0)))
	require.Equal(t, []frame.ClientState{
		{Client: d, Sequence: 1, Position: position(3, 0)},
		{Client: client(4, 4), Sequence: 1, Position: position(4, 0)},
	}, c.AppendRows(nil))
}

// copyOf is the table after a checkpoint and recovery.
func copyOf(c *Table) *Table {
	recovered := NewTable(c.Idle, c.Most)
	recovered.Horizon = c.Horizon
	for _, s := range c.AppendRows(nil) {
		recovered.add(s)
	}
	return recovered
}

// TO3 for random histories:
//
//   - No (client, sequence) is delivered twice. Those of a client are delivered in order, without a gap.
//   - A client that is forgotten stays forgotten.
//   - Two tables that have seen the same are the same, even if one is restored from a checkpoint.
func TestTO3NothingIsDeliveredTwice(t *testing.T) {
	delivered := 0
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		idle, most := register.Instance(1+random.IntN(8)), 1+random.IntN(4)
		one, other := NewTable(idle, most), NewTable(idle, most)
		last, gone := map[frame.Client]uint64{}, map[frame.Client]bool{}
		for l := register.Instance(1); l < 60; l++ {
			one.begin(l)
			other.begin(l)
			for offset := range uint32(random.IntN(5)) {
				born := l + 1 - register.Instance(random.IntN(int(min(l, 12))+1))
				c := frame.Client{Process: process.ID(1 + random.IntN(2)), Incarnation: 1, Born: born}
				sequence, at := last[c]+uint64(random.IntN(3)), position(l, offset)
				if random.IntN(3) == 0 {
					sequence = uint64(random.IntN(3))
				}
				gone[c] = gone[c] || one.Forgotten(c)
				ok := one.deliverOne(c, sequence, at)
				require.Equal(t, ok, other.deliverOne(c, sequence, at))
				if !ok {
					continue
				}
				delivered++
				require.Equal(t, last[c]+1, sequence, "seed %d: %v at %v", seed, c, at)
				require.False(t, gone[c], "seed %d: %v is forgotten at %v", seed, c, at)
				last[c] = sequence
				require.LessOrEqual(t, len(one.known), most)
			}
			for c := range last {
				require.True(t, one.Get(c) != nil || one.Forgotten(c), "seed %d: %v is lost", seed, c)
			}
			if random.IntN(4) == 0 {
				other = copyOf(other)
			}
			require.Equal(t, one.AppendRows(nil), other.AppendRows(nil))
			require.Equal(t, one.Horizon, other.Horizon)
		}
	}
	require.Greater(t, delivered, 4000, "the histories were too poor to show anything")
}

// If the first messages of a run were delivered before, the others are delivered.
func TestARunIsDeliveredFromItsFirstNewMessage(t *testing.T) {
	c := NewTable(10, 5)
	require.True(t, c.deliverOne(client(1, 1), 1, position(1, 0)))
	at := position(1, 1)
	from, some := c.deliver(&frame.Run{Client: client(1, 1), First: 1, Count: 3}, at)
	require.True(t, some)
	require.Equal(t, uint64(2), from)
	require.Equal(t, position(1, 2), c.Get(client(1, 1)).Position)
	_, some = c.deliver(&frame.Run{Client: client(1, 1), First: 5, Count: 2}, at)
	require.False(t, some, "one is missing")
	_, some = c.deliver(&frame.Run{Client: client(1, 1), First: 2, Count: 2}, at)
	require.False(t, some, "all were delivered")
}

// runOf is the frame of some messages of a client, one for each letter.
func runOf(c frame.Client, first uint64, letters string) []byte {
	return frame.AppendRun(nil, c, first, bytes.Split([]byte(letters), nil))
}

func TestApplyLeavesOutWhatIsSkipped(t *testing.T) {
	table, batch := NewTable(10, 5), runOf(a, 1, "ab")
	delivered, n := table.Apply(1, batch, nil)
	require.Same(t, &batch[0], &delivered[0], "a batch that is delivered whole is not copied")
	require.Equal(t, 2, n)

	var judged []string
	sound := slices.Concat(runOf(b, 1, "x"), runOf(b, 2, "y"))
	delivered, n = table.Apply(2, slices.Concat(sound, runOf(a, 2, "bc"), runOf(c, 2, "-"), runOf(b, 3, "z")),
		func(r frame.Run, at frame.Position, ok bool) {
			judged = append(judged, fmt.Sprint(r.First, at, ok))
		})
	require.EqualValues(t, slices.Concat(sound, runOf(a, 3, "c"), runOf(b, 3, "z")), delivered)
	require.Equal(t, 4, n)
	require.Equal(t, []string{"1 2/0 true", "2 2/1 true", "3 2/2 true", "2 2/3 false", "3 2/3 true"}, judged)

	delivered, _ = table.Apply(3, frame.Noop(), nil)
	require.Empty(t, delivered)
}

func TestALazyTableForgetsOnlyWhereNothingIsDelivered(t *testing.T) {
	table := NewTable(10, 1)
	table.Lazy = true
	table.Apply(1, slices.Concat(runOf(a, 1, "a"), runOf(b, 1, "x")), nil)
	table.Apply(2, slices.Concat(runOf(a, 1, "a"), runOf(b, 2, "y")), nil)
	require.Equal(t, 2, table.Len())
	table.Apply(3, frame.Noop(), nil)
	require.True(t, table.Forgotten(a))
	require.False(t, table.Forgotten(b))
}

func TestAMessageFollowsTheDeliveredOnesAndThoseAhead(t *testing.T) {
	table := NewTable(10, 1)
	table.Apply(1, slices.Concat(runOf(a, 1, "a"), runOf(b, 1, "x")), nil)
	require.True(t, table.Follows(frame.Broadcast{Client: b, Sequence: 2}, nil))
	require.False(t, table.Follows(frame.Broadcast{Client: b, Sequence: 3}, nil))
	require.True(t, table.Follows(frame.Broadcast{Client: b, Sequence: 3}, map[frame.Client]uint64{b: 2}))
	require.False(t, table.Follows(frame.Broadcast{Client: a, Sequence: 1}, nil), "a is forgotten")
}

func TestSignedClientsDisplaceOnlyThoseOfTheirKey(t *testing.T) {
	table, other := NewTable(10, 2), frame.Client{Process: 2, Born: 1}
	for _, who := range []frame.Client{other, a, b, c} {
		table.Apply(1, frame.AppendSigned(nil, frame.Broadcast{Client: who, Sequence: 1}, nil), nil)
	}
	adopted := NewTable(10, 2)
	adopted.Adopt(table.AppendRows(nil))
	for _, table := range []*Table{table, adopted} {
		require.Equal(t, 3, table.Len())
		require.True(t, table.Forgotten(a))
		require.False(t, table.Forgotten(client(4, 2)))
		require.False(t, table.Forgotten(frame.Client{Process: 2, Number: 1, Born: 1}))
		table.Apply(2, frame.AppendSigned(nil, frame.Broadcast{Client: client(4, 2), Sequence: 1}, nil), nil)
		require.Equal(t, 3, table.Len())
		require.True(t, table.Forgotten(b))
	}
	empty := NewTable(10, 2)
	empty.Adopt(nil)
	require.Zero(t, empty.Len())
}

func TestACacheKeepsTheOwnClientAndTheLatestOthers(t *testing.T) {
	table := NewTable(10, 1)
	for i, who := range []frame.Client{a, b, c, c} {
		table.Cache(frame.ClientState{Client: who, Sequence: uint64(i + 1)}, a)
	}
	want := []frame.ClientState{{Client: c, Sequence: 4}, {Client: a, Sequence: 1}}
	require.Equal(t, want, table.AppendRows(nil))
}

func TestApplyKeepsTheSignatureOfAWholeRun(t *testing.T) {
	signed := frame.AppendSigned(nil, frame.Broadcast{Client: a, Sequence: 1}, nil)
	delivered, _ := NewTable(10, 5).Apply(1, slices.Concat(runOf(b, 2, "-"), signed), nil)
	require.EqualValues(t, signed, delivered)
}

// A table that was just adopted searches anew for the longest silent client of a key. One that has run for
// long remembers its last search. Both must forget the same clients.
func TestAKeyLosesItsLongestSilentClient(t *testing.T) {
	r, table := rand.New(rand.NewPCG(4, 6)), NewTable(25, 4)
	var known []frame.Client
	for l := register.Instance(1); l < 2000; l++ {
		who := frame.Client{Process: process.ID(1 + r.IntN(3)), Number: uint64(l), Born: l}
		if r.IntN(2) == 0 && len(known) > 0 {
			who = known[max(0, len(known)-1-r.IntN(12))]
		} else {
			known = append(known, who)
		}
		adopted := NewTable(25, 4)
		adopted.Horizon = table.Horizon
		adopted.Adopt(table.AppendRows(nil))
		batch := frame.AppendSigned(nil, frame.Broadcast{Client: who, Sequence: table.Last(who) + 1}, nil)
		table.Apply(l, batch, nil)
		adopted.Apply(l, batch, nil)
		require.Equal(t, adopted.AppendRows(nil), table.AppendRows(nil), "instance %d", l)
	}
	require.Len(t, table.quotas.horizons, 3)
}

func TestTheLastInstanceOfAProcess(t *testing.T) {
	table := NewTable(10, 9)
	for i, who := range []frame.Client{a, b, {Process: 2, Born: 1}} {
		require.True(t, table.deliverOne(who, 1, position(register.Instance(5+i), 0)))
	}
	require.EqualValues(t, 6, table.LastOf(1, 5))
	require.Zero(t, table.LastOf(1, 6))
	require.EqualValues(t, 7, table.LastOf(2, 0))
	require.Zero(t, table.LastOf(3, 0))
}
