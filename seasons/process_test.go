package seasons_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// prompt is a driver without faults.
type prompt struct{}

func (prompt) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond}
}
func (prompt) Disk(process.ID) time.Duration { return time.Millisecond }
func (prompt) Survives(process.ID, int) int  { return 0 }

// cluster is a world of processes of one variant, and what each has delivered.
type cluster struct {
	*sim.World
	delivered map[process.ID][]string
	leaders   int // How often a leader changed.
}

func newCluster(v seasons.Variant, n int) *cluster {
	c := &cluster{delivered: map[process.ID][]string{}}
	c.World = sim.NewWorld(n, prompt{})
	c.Disks = sim.NewDisks(c.World, 3, func(int) time.Duration { return time.Millisecond })
	c.Build = func(h *sim.Host) sim.Actor {
		p := h.Net().Self()
		host := seasons.Host{
			Net: h.Net(), Incarnation: h.Incarnation(), Clock: h.Clock(), History: h.History,
			Healthy: func() bool { return h.Store.Healthy(time.Second) },
			Deliver: func(l register.Instance, batch register.Value) {
				for m := range tob.Unpack(batch) {
					c.delivered[p] = append(c.delivered[p], fmt.Sprintf("%d %s", l, m.Payload))
				}
			},
			LeaderChanged: func() { c.leaders++ }, Disks: c.Disks.Of(h),
		}
		if v.Recovers {
			host.Store = h.Store
		}
		return v.Build(host, seasons.DefaultOptions())
	}
	for _, p := range c.All() {
		c.Start(p)
	}
	return c
}

func (c *cluster) process(t *testing.T, p process.ID) *seasons.Process {
	t.Helper()
	running, ok := c.Host(p).Actor().(*seasons.Process)
	require.True(t, ok, "%v is down", p)
	return running
}

// run lets virtual time pass.
func (c *cluster) run(d time.Duration) {
	for until := c.Now() + d; c.Now() < until && c.Step(); {
	}
}

func (c *cluster) broadcast(t *testing.T, p process.ID, payload string) *tob.Outcome {
	t.Helper()
	var o tob.Outcome
	c.Call(p, func() {
		given := c.process(t, p).TOB().Broadcast([]byte(payload), func(given tob.Outcome) { o = given })
		require.Equal(t, tob.Pending, given.Status)
	})
	return &o
}

func TestBuildOfOneProcess(t *testing.T) {
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			c := newCluster(v.Variant, 1)
			o := c.broadcast(t, 1, "a")
			c.run(time.Second)
			require.Equal(t, tob.Outcome{
				Status: tob.Delivered, Position: tob.Position{Instance: 1},
			}, *o)
			require.Equal(t, []string{"1 a"}, c.delivered[1])
			require.Equal(t, 1, c.leaders)
		})
	}
}

func TestBuildOfThreeProcesses(t *testing.T) {
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			c := newCluster(v.Variant, 3)
			c.run(time.Second)
			o := c.broadcast(t, 3, "a")
			c.run(time.Second)
			require.Equal(t, tob.Delivered, o.Status)
			want := []string{fmt.Sprintf("%d a", o.Position.Instance)}
			for _, p := range c.All() {
				require.Equal(t, want, c.delivered[p])
				now, ok := c.process(t, p).Leader()
				require.True(t, ok)
				require.Equal(t, process.ID(1), now)
				require.Equal(t, process.Incarnation(1), c.process(t, p).Epoch(3))
				require.Zero(t, c.process(t, 3).Kept(p), "nothing is left to send")
			}
		})
	}
}

// With Paxos, all processes may crash at once and come back.
func TestBuildAfterCrashes(t *testing.T) {
	c := newCluster(seasons.Paxos(), 3)
	c.broadcast(t, 2, "a")
	c.run(time.Second)
	for _, p := range c.All() {
		c.Crash(p)
	}
	c.Start(1)
	c.Start(2)
	c.run(time.Second)
	o := c.broadcast(t, 2, "b")
	c.run(time.Second)
	require.Equal(t, tob.Delivered, o.Status)
	c.Start(3)
	c.run(2 * time.Second)
	for _, p := range c.All() {
		require.Equal(t, "b", c.delivered[p][len(c.delivered[p])-1][2:], "at %v", p)
	}
	require.Equal(t, process.Incarnation(2), c.process(t, 1).Epoch(3))
}

func TestBuildOfALeaderThatCrashes(t *testing.T) {
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			c := newCluster(v.Variant, 3)
			c.run(time.Second)
			c.Crash(1)
			o := c.broadcast(t, 3, "a")
			c.run(2 * time.Second)
			require.Equal(t, tob.Delivered, o.Status)
			require.Equal(t, c.delivered[2], c.delivered[3])
			require.Zero(t, c.process(t, 2).Kept(1), "a process that is down costs nothing")
			require.Zero(t, c.process(t, 3).Kept(1), "a process that is down costs nothing")
		})
	}
}

// noting is a Store that notes whether its records were read.
type noting struct {
	process.Store
	asked bool
}

func (n *noting) Stored(space process.Space, yield func(key uint64, r process.Record) bool) {
	n.asked = true
	n.Store.Stored(space, yield)
}

// A variant without stable storage ignores the Store. The others begin with its records.
func TestBuildUsesTheStoreThatTheVariantHas(t *testing.T) {
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			w, store := sim.NewWorld(1, prompt{}), &noting{}
			disks := sim.NewDisks(w, 3, func(int) time.Duration { return time.Millisecond })
			w.Build = func(h *sim.Host) sim.Actor {
				store.Store = h.Store
				return v.Build(seasons.Host{
					Net: h.Net(), Incarnation: h.Incarnation(), Clock: h.Clock(), History: h.History,
					Store: store, Disks: disks.Of(h),
				}, seasons.DefaultOptions())
			}
			w.Start(1)
			require.Equal(t, v.Storage == seasons.Stable, store.asked)
		})
	}
}

// Messages go out again at once when a connection is back, before any timer.
func TestReconnected(t *testing.T) {
	c := newCluster(seasons.Paxos(), 2)
	c.run(time.Second)
	c.Cut(2, 1, true)
	c.broadcast(t, 2, "a")
	c.run(10 * time.Millisecond)
	c.Cut(2, 1, false)
	c.Call(2, func() { c.process(t, 2).Reconnected(1) })
	c.run(20 * time.Millisecond)
	require.Equal(t, []string{"1 a"}, c.delivered[1])
}

// Messages that come too early for a part are rejected, and counted.
func TestRefused(t *testing.T) {
	c := newCluster(seasons.Paxos(), 3)
	p := c.process(t, 1)
	ahead := register.Instance(seasons.DefaultOptions().Limits.Ahead)
	for i, l := range []register.Instance{ahead, ahead + 1, ahead + 2} {
		p.Receive(2, retransmit.Packet{From: 1, To: 1, Body: register.Read{Instance: l}})
		require.EqualValues(t, i, p.Refused())
	}
}

func TestUnknownMessagesAreABug(t *testing.T) {
	c := newCluster(seasons.CrashStop(), 1)
	require.PanicsWithValue(t,
		"seasons: a message of type string, which no part of the composition knows", func() {
			c.process(t, 1).Receive(1, retransmit.Packet{Body: "what?"})
		})
}

// partsOf returns the parts from which a variant builds the broadcast of p1.
func partsOf(v seasons.Variant, clock process.Clock) (parts tob.Parts) {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, given tob.Parts) *tob.TOB {
		parts = given
		return broadcast(h, given)
	}
	v.Build(seasons.Host{
		Net: fake.NewNet[retransmit.Packet](1, 3), Incarnation: 1, Clock: clock, History: fake.NewHistory(),
	}, seasons.DefaultOptions())
	return parts
}

func TestThePauseInADuelDoublesUpToAnInterval(t *testing.T) {
	clock := &fake.Clock{}
	backoff := partsOf(variant(t, "crash-stop"), clock).Backoff
	for pauses, share := range []time.Duration{16, 8, 4, 2, 1, 1} {
		resumed := false
		backoff(pauses, func() { resumed = true })
		clock.Advance(seasons.DefaultOptions().Omega.Interval/share - 1)
		require.False(t, resumed, pauses)
		clock.Advance(1)
		require.True(t, resumed, pauses)
	}
}

func variant(t *testing.T, name string) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	return v
}

func TestOnlyAProcessThatRecoversWithoutStorageIsVolatile(t *testing.T) {
	require.True(t, partsOf(variant(t, "winter"), &fake.Clock{}).Volatile)
	parts := partsOf(variant(t, "crash-stop"), &fake.Clock{})
	require.False(t, parts.Volatile)
	require.False(t, parts.Editing.Alone, "without shared disks, one member is not enough")
}

func TestAHostHasTheRuleOfItsVariantAndTheMembersOfItsConfiguration(t *testing.T) {
	h := seasons.Variant{Enough: quorum.System{}.Classic}.Needs(seasons.Host{})
	require.NotNil(t, h.Enough)
	h.Net = fake.NewNet[retransmit.Packet](1, 3)
	require.Equal(t, processes{1, 2, 3}, h.Members())
	h.Configurations = tob.Founding(1, tob.Homeless(processes{1, 2}), h.Options.Limits)
	require.Equal(t, processes{1, 2}, h.Members())
}

func TestTheWaitingMessagesOfOwnPartsAddUp(t *testing.T) {
	var v seasons.Variant
	v.Own = append(v.Own, seasons.OwnPart[int]{Waiting: 1}, seasons.OwnPart[int]{Waiting: 2, WaitingEach: 3})
	require.Equal(t, 1+2+3*10, v.Waiting(tob.Limits{Ahead: 10}))
}
