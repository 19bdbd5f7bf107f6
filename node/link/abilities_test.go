package link

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/wire"
)

// novelty is a message that only a later build has.
type novelty struct{ Text string }

func (novelty) WireTag() uint16 { return 2000 }

func laterBuild(t *testing.T) func(c *Config) {
	t.Helper()
	return func(c *Config) {
		c.Codec, c.Version, c.Features = newCodec(t, novelty{}), "v2", []string{"members"}
	}
}

func knows(h *host, p process.ID, feature string) [2]bool {
	knows, met := h.Knows(p, feature)
	return [2]bool{knows, met}
}

// A build with one more type talks to one without it, whichever dials, and sends the type after the upgrade.
func TestLK6TwoBuilds(t *testing.T) {
	news := retransmit.Packet{From: 1, Body: novelty{"news"}}
	for _, n := range []process.ID{1, 2} {
		r, o := newRelays(t, 2), 3-n
		later := start(t, r, n, laterBuild(t))
		require.Equal(t, [2]bool{false, false}, knows(later, o, "members"))
		require.Equal(t, [2]bool{false, false}, knows(later, 9, "members"))
		require.Equal(t, [2]bool{true, true}, knows(later, n, "members"))

		earlier := start(t, r, o, func(c *Config) { c.Version = "v1" })
		later.awaitConnected(t, o)
		earlier.awaitConnected(t, n)
		require.Equal(t, [2]bool{false, true}, knows(later, o, "members"))
		require.Equal(t, [2]bool{true, true}, knows(earlier, n, "members"))
		require.Equal(t, [2]bool{false, true}, knows(earlier, n, "other"))
		require.Equal(t, "v2", earlier.Stats().Peers[n].Version)
		later.Send(o, news)
		later.Send(o, packet(1, 1))
		later.Flush()
		require.Equal(t, received{n, packet(1, 1)}, await(t, earlier.received, anything))
		s := later.Stats().Peers[o]
		require.Equal(t, []any{"v1", uint64(1), uint64(0)}, []any{s.Version, s.Unknown, s.Dropped})
		require.Zero(t, earlier.Stats().Peers[n].Unknown, "it was not even sent")

		earlier.Close()
		upgraded := start(t, r, o, func(c *Config) { laterBuild(t)(c); c.Incarnation = 2 })
		later.awaitConnected(t, o)
		require.Equal(t, [2]bool{true, true}, knows(later, o, "members"))
		later.Send(o, news)
		later.Flush()
		require.Equal(t, received{n, news}, await(t, upgraded.received, anything))
	}
}

// The card of the peer names no added type.
func TestLK6AnAddedTypeIsNotSentToAPeerWithoutIt(t *testing.T) {
	p2 := start(t, newRelays(t, 2), 2, laterBuild(t))
	conn := greetAs(t, 1, p2, 1)
	p2.awaitConnected(t, 1)
	require.Equal(t, [2]bool{false, true}, knows(p2, 1, "members"))
	p2.Send(1, retransmit.Packet{Body: novelty{}})
	p2.Send(1, packet(1, 1))
	p2.Flush()
	batch, _, err := newFrameReader(conn, newCodec(t), 1<<10).next()
	require.NoError(t, err)
	require.Equal(t, []retransmit.Packet{packet(1, 1)}, batch)
}

func TestLK6AnUnknownTypeThatArrivesIsSkipped(t *testing.T) {
	p2 := start(t, newRelays(t, 2), 2, nil)
	news := retransmit.Packet{Body: novelty{strings.Repeat("long", readBuffer)}}
	sent := frames(t, newCodec(t, novelty{}), news, packet(1, 1), news, packet(2, 1))
	_, err := greetAs(t, 1, p2, 1).Write(sent)
	require.NoError(t, err)
	require.Equal(t, received{1, packet(1, 1)}, await(t, p2.received, anything))
	require.Equal(t, received{1, packet(2, 1)}, await(t, p2.received, anything))
	s := p2.Stats().Peers[1]
	require.Equal(t, []uint64{2, 0}, []uint64{s.Unknown, s.Broken})
}

func TestLK4OneTagForTwoTypes(t *testing.T) {
	type other struct{ Number uint64 }
	r := newRelays(t, 2)
	p1 := start(t, r, 1, laterBuild(t))
	p2 := start(t, r, 2, func(c *Config) { c.Codec = newCodec(t, wire.Added{Tag: 2000, Type: other{}}) })
	for _, p := range []*host{p1, p2} {
		p.awaitLog(t, "different messages with the tag 2000")
		require.Empty(t, p.connected)
	}
}

func TestRecheckEndsTheConnectionWithAnEarlierBuild(t *testing.T) {
	for _, n := range []process.ID{1, 2} {
		var required atomic.Bool
		r, o := newRelays(t, 2), 3-n
		later := start(t, r, n, func(c *Config) {
			c.Features = []string{"labels"}
			c.Require = func() []string { return map[bool][]string{true: {"labels"}}[required.Load()] }
		})
		start(t, r, o, nil)
		later.awaitConnected(t, o)
		required.Store(true)
		later.Recheck()
		later.awaitLog(t, "lacks the feature")
		require.Eventually(t, func() bool { return !later.Stats().Peers[o].Connected },
			time.Minute, time.Millisecond)
	}
}
