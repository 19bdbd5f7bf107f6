package pool

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
)

func TestAFullTableTakesNewClientsTogetherOnceOneIsMarked(t *testing.T) {
	withKey := frame.Client{Process: process.FirstClientKey, Number: Mark, Born: 5}
	for first, together := range map[frame.Client]bool{
		client(Mark|3, 5): true, client(3, 5): false, withKey: false,
	} {
		c := NewTable(100, 2)
		oldest := client(1, 2)
		require.True(t, c.deliverOne(oldest, 1, position(2, 0)))
		require.True(t, c.deliverOne(client(2, 1), 1, position(3, 0)))
		require.True(t, c.deliverOne(first, 1, position(5, 0)))
		require.Equal(t, together, c.deliverOne(client(4, 5), 1, position(5, 1)), first)
		require.False(t, c.deliverOne(oldest, 1, position(6, 0)), "the retry of a forgotten client")
	}
}

// Such a table forgets only in an instance that delivers nothing.
func TestALazyTableSparesNewClientsToo(t *testing.T) {
	c := NewTable(100, 1)
	c.Lazy = true
	require.True(t, c.deliverOne(client(1, 1), 1, position(1, 0)))
	require.True(t, c.deliverOne(client(Mark|2, 2), 1, position(2, 0)))
	c.Apply(3, frame.Noop(), nil)
	require.True(t, c.Forgotten(client(1, 1)))
	require.False(t, c.Forgotten(client(Mark|3, 2)))
}

// The rule changes back and forth here. One of the two tables goes through a checkpoint before each message.
func TestNoRuleDeliversARetryTwice(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := NewTable(30, 1+random.IntN(4))
		var named []frame.Client
		delivered := map[frame.Client]bool{}
		for l := register.Instance(1); l < 100; l++ {
			named = append(named, client(uint64(l)|Mark*random.Uint64N(2), l))
			restarted := NewTable(c.Idle, c.Most)
			restarted.Horizon = c.Horizon
			restarted.Adopt(c.AppendRows(nil))
			c.begin(l)
			restarted.begin(l)
			for offset := range uint32(4) {
				sender := named[max(0, len(named)-1-random.IntN(8))]
				now := c.deliverOne(sender, 1, position(l, offset))
				require.Equal(t, now, restarted.deliverOne(sender, 1, position(l, offset)), "seed %d", seed)
				require.False(t, now && delivered[sender], "seed %d: %v comes twice", seed, sender)
				delivered[sender] = delivered[sender] || now
			}
		}
	}
}
