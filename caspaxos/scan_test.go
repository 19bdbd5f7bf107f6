package caspaxos_test

import (
	"cmp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

const longValue = 32 << 10

// stock has p2 write short values, and long ones that a scan reaches last.
func (c *cluster) stock(short, long int) {
	var keys []caspaxos.Place
	for i := range short + long {
		keys = append(keys, caspaxos.PlaceOf(strconv.Itoa(i)))
	}
	slices.SortFunc(keys, func(a, b caspaxos.Place) int { return cmp.Compare(a.At, b.At) })
	change, left := zeros(10), len(keys)
	for i, key := range keys {
		if i == short {
			change = zeros(longValue)
		}
		c.world.Call(2, func() { c.at(2).Change(key.After, change, func(caspaxos.Outcome) { left-- }) })
	}
	c.until(time.Minute, func() bool { return left == 0 })
	c.world.Until(c.world.Now() + time.Second)
}

func TestAScanLeavesRoomOnThinLinks(t *testing.T) {
	const long = 200
	for name, scene := range map[string]struct {
		short int
		lacks bool
	}{"long values": {}, "short values first": {short: 1100}, "the driver lacks the values": {lacks: true}} {
		t.Run(name, func(t *testing.T) {
			g := places{at: ring(5, 2)}
			c := g.start(t)
			c.isolate(1, scene.lacks)
			c.stock(scene.short, long)
			c.isolate(1, false)
			g.rate, g.sent = thin, 0
			var users []*user
			for _, p := range []process.ID{1, 2} {
				users = append(users, c.repeat(p, p.String(), zeros(1), 100*ms))
			}
			c.reconfigure(1, 1, 2, 3, 4)
			require.Less(t, max(users[0].longest(), users[1].longest()), 1500*ms)
			require.InEpsilon(t, 2*3*long*longValue, g.sent, 0.1, "one read and one write at three peers")
		})
	}
}

// The smallest window would take 130 rounds for the long values.
func TestAScanFillsWideLinks(t *testing.T) {
	const round = 200 * ms
	took := func(short, long int) time.Duration {
		c := (&places{at: ring(5, 62)}).start(t)
		c.stock(short, long)
		begun := c.world.Now()
		c.reconfigure(1, 1, 2, 3, 4)
		return c.world.Now() - begun
	}
	empty := took(0, 0)
	require.Less(t, took(1500, 0)-empty, 4*round)
	require.Less(t, took(0, 400)-empty, 12*round)
}
