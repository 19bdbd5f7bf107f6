package model

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

func configOf(t *testing.T, variant string) Config {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	return Config{
		Variant: v, Options: seasons.DefaultOptions(), Processes: 5, Costs: Default(), Fsync: true,
		Bandwidth: 100e6, Patience: time.Second,
	}
}

// burst starts a cluster, and runs it until so many messages of p2 are answered.
func burst(t *testing.T, config Config, messages int) (*Cluster, error) {
	t.Helper()
	c, err := Start(t.Context(), config, 100*time.Millisecond)
	require.NoError(t, err)
	due, answered := 0, 0
	c.Offer(2, Load{
		Size: 1000, Room: 20, Answered: func(_ time.Duration, n int) { answered += n },
		Next: func() time.Duration {
			if due++; due > messages {
				return Never
			}
			return 0
		},
	})
	err = c.Run(t.Context(), func() bool { return answered == messages })
	return c, err
}

func TestM1Determinism(t *testing.T) {
	used := func(seed uint64) []Usage {
		config := configOf(t, "fall")
		config.Seed = seed
		c, err := burst(t, config, 50)
		require.NoError(t, err)
		return c.Used()
	}
	assert.Equal(t, used(1), used(1))
	assert.NotEqual(t, used(1), used(2))
}

func TestM3Conservation(t *testing.T) {
	for _, variant := range []string{"paxos", "winter+fall", "chain+fall+spring", "byzantine+fall"} {
		config := configOf(t, variant)
		config.TLS = config.Variant.Liars != nil
		config.Options.Limits.Pending = 8 // So the load also finds the broadcast full.
		c, err := burst(t, config, 123)
		require.NoError(t, err)
		require.NoError(t, c.Pass(t.Context(), 100*time.Millisecond))
		require.NoError(t, c.Run(t.Context(), func() bool {
			var underWay int64
			for _, u := range c.Used() {
				underWay += u.PacketsSent - u.PacketsReceived
			}
			return underWay == 0 || c.Now() > 10*time.Second
		}))
		for _, m := range c.machines {
			assert.EqualValues(t, 123, m.parts.TOB().Delivered(), "%s, %v", variant, m.id)
			for _, s := range m.streams {
				assert.Equal(t, s.queued, s.read, "%s, %v to %v", variant, m.id, s.to.id)
			}
		}
	}
}

func TestM4OneOrder(t *testing.T) {
	config := configOf(t, "fall")
	regular := config.Variant.Broadcast
	config.Variant.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if deliver := parts.Deliver; h.Net.Self() == 3 {
			parts.Deliver = func(l register.Instance, _ register.Value) { deliver(l, nil) }
		}
		return regular(h, parts)
	}
	_, err := burst(t, config, 100)
	require.ErrorContains(t, err, "delivers another batch in instance")
}

func TestAStallIsAnError(t *testing.T) {
	config := configOf(t, "fall")
	config.Costs.Fsync, config.Patience = time.Second, 500*time.Millisecond
	_, err := burst(t, config, 1)
	require.EqualError(t, err, "none of 1 messages in flight was answered in 500ms of virtual time")
}

// The rules of package sending reach the model: a DECISION waits for the next packet, or for its timer.
func TestADecisionIsDelayed(t *testing.T) {
	c, err := Start(t.Context(), configOf(t, "fall+spring"), 100*time.Millisecond)
	require.NoError(t, err)
	const to = process.ID(2)
	m := c.machines[0]
	s := m.streams[to-1]
	m.Send(to, retransmit.Packet{Body: tob.Decision{Instance: 1}})
	m.launch()
	assert.Less(t, s.flushed, s.queued)
	m.Send(to, retransmit.Packet{Body: register.Write{Instance: 2}})
	m.launch()
	assert.Equal(t, s.queued, s.flushed)
	assert.Nil(t, m.stopDelay, "nothing waits, so no timer runs")
}

// On a slow link, the copy of the near follower takes the first turn, whichever number that one has.
// The message fits into one piece, because the pieces of longer ones take turns.
func TestTheQuorumGetsItsCopyFirst(t *testing.T) {
	const size, near, far = 1000, 10 * time.Millisecond, 40 * time.Millisecond
	for _, trips := range [][]time.Duration{{0, near, far}, {0, far, near}} {
		config := configOf(t, "fall+spring")
		config.Processes, config.Bandwidth, config.Fsync = 3, 4e6, false
		config.RoundTrip = func(a, b int) time.Duration { return max(trips[a], trips[b]) }
		c, err := Start(t.Context(), config, 200*time.Millisecond)
		require.NoError(t, err)
		require.EqualValues(t, 1, c.Leader())
		var last time.Duration
		c.Offer(1, Load{Size: size, Room: 1, Answered: func(latency time.Duration, _ int) { last = latency }})
		require.NoError(t, c.Pass(t.Context(), time.Second)) // The first window of instances also has READs.
		oneCopy := config.Bandwidth.Time(size)
		assert.InDelta(t, near+oneCopy, last, float64(oneCopy/3), "round trips %v", trips)
	}
}

// A read under a lease sends nothing, and neither does one in a cluster of one.
func TestReadsWithoutPacketsTakeTime(t *testing.T) {
	for variant, processes := range map[string]int{"fall+lease+spring": 3, "fall+spring": 1} {
		config := configOf(t, variant)
		config.Reads, config.Processes = true, processes
		c, err := Start(t.Context(), config, 100*time.Millisecond)
		require.NoError(t, err)
		require.NoError(t, c.Pass(t.Context(), 100*time.Millisecond))
		const reads = 1000
		answered, began := 0, c.Now()
		c.Offer(1, Load{
			Room: 1, Read: func(_ time.Duration, n int) { answered += n },
			Make: func() (Request, error) { return Request{Read: true}, nil },
		})
		require.NoError(t, c.Run(t.Context(), func() bool { return answered >= reads }))
		assert.InEpsilon(t, config.Costs.Wake, (c.Now()-began)/reads, 0.2, variant)
	}
}
