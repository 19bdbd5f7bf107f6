// Package revival_test tests the steward in the simulator. Beside the steward's tests of unexported names,
// these would make Go compile the simulator once more.
package revival_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/report"
	"paxon/internal/steward"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// tended is a simulated cluster with stewards. Each message takes a millisecond.
type tended struct {
	*sim.World
	t        *testing.T
	stewards map[process.ID]*steward.Part
	votes    map[process.ID]func() report.Votes
}

func (tended) Message(_, _ process.ID, _ retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond}
}
func (tended) Disk(process.ID) time.Duration { return time.Millisecond }
func (tended) Survives(process.ID, int) int  { return 0 }

func tend(t *testing.T, variant string, processes int) tended {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	c := tended{
		sim.NewWorld(processes, tended{}), t,
		map[process.ID]*steward.Part{},
		map[process.ID]func() report.Votes{},
	}
	v = steward.With(v)
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Deliver = func(register.Instance, register.Value) {}
		b, s := broadcast(h, parts), steward.Of(h)
		c.stewards[h.Net.Self()] = s
		c.votes[h.Net.Self()] = func() report.Votes { return report.CountVotes(h, b, v.Crashes, c.next) }
		s.Start(steward.Config{
			Patience: time.Second, ReplaceAfter: time.Minute, Tell: func(string, error) {},
			Ask: func(e tob.Edit, ended func(error)) func() {
				return b.Edit(e, func(_ tob.Configuration, err error) { ended(err) })
			},
		})
		return b
	}
	c.Build = func(h *sim.Host) sim.Actor { return v.Build(h.Offer(), seasons.DefaultOptions()) }
	for _, p := range c.All() {
		c.Start(p)
	}
	c.broadcast(1)
	return c
}

func (c tended) at(p process.ID) *tob.TOB { return c.Host(p).Actor().(*seasons.Process).TOB() }

func (c tended) next(p process.ID) register.Instance {
	_, next := c.Host(p).History.Bounds()
	return next
}

func (c tended) await(what string, holds func() bool) {
	c.t.Helper()
	for end := c.Now() + time.Minute; !holds(); c.Step() {
		if c.Now() > end {
			c.t.Fatal("not within a simulated minute:", what)
		}
	}
}

func (c tended) pass(d time.Duration) {
	end := c.Now() + d
	c.await("time passes", func() bool { return c.Now() >= end })
}

func (c tended) broadcast(p process.ID) {
	c.t.Helper()
	done := false
	c.Call(p, func() { c.at(p).Broadcast([]byte("m"), func(tob.Outcome) { done = true }) })
	c.await("a message is delivered", func() bool { return done })
}

func (c tended) restart(p process.ID) {
	c.Crash(p)
	c.Start(p)
}

// loop restarts a process again and again, until stop is called.
func (c tended) loop(p process.ID, every time.Duration) (stop func()) {
	stopped := false
	var again func()
	again = func() {
		if !stopped {
			c.restart(p)
			c.At(every, again)
		}
	}
	again()
	return func() { stopped = true }
}

// The next process crashes in the very moment in which the last one says that it votes.
func TestRestartsInTurnNeedNoOperator(t *testing.T) {
	for _, variant := range []string{"winter", "fall+spring+winter"} {
		for processes := 2; processes <= 5; processes++ {
			c := tend(t, variant, processes)
			for i := range 2 * processes {
				p := process.ID(1 + i%processes)
				c.restart(p)
				require.True(t, c.stewards[p].Voteless())
				c.await("it votes", func() bool {
					for _, q := range c.All() {
						require.False(t, q != p && c.stewards[q].Voteless() || c.votes[q]().Ended)
					}
					return !c.stewards[p].Voteless()
				})
			}
			c.broadcast(1)
			require.EqualValues(t, 2*processes, c.at(1).Configurations.Latest().Epoch)
		}
	}
}

func TestARestartWithStableStorageNeedsNoConfiguration(t *testing.T) {
	c := tend(t, "paxos", 3)
	c.restart(3)
	require.False(t, c.stewards[3].Voteless())
	c.pass(2 * time.Second)
	require.Zero(t, c.at(1).Configurations.Latest().Epoch)
}

func TestACrashLoopStopsGrowingAnIdleHistory(t *testing.T) {
	for _, variant := range []string{"winter", "fall+spring+winter"} {
		c := tend(t, variant, 3)
		stop := c.loop(3, time.Second)
		c.pass(30 * time.Second)
		next := c.at(1).Next()
		require.NotZero(t, c.at(1).Configurations.Latest().Epoch)
		c.pass(30 * time.Second)
		require.Equal(t, next, c.at(1).Next())
		stop()
		c.await("it votes after the loop", func() bool { return !c.stewards[3].Voteless() })
	}
}

func TestCrashLoopsStarveNoEdit(t *testing.T) {
	for every := 20 * time.Millisecond; every < 600*time.Millisecond; every += 70 * time.Millisecond {
		c := tend(t, "winter", 5)
		c.loop(4, every)
		c.loop(5, every+30*time.Millisecond)
		c.pass(time.Second)
		done := false
		c.Call(2, func() {
			c.at(2).Edit(tob.Edit{Remove: []process.ID{5}}, func(_ tob.Configuration, err error) {
				done = err == nil
			})
		})
		c.await("the edit ends", func() bool {
			c.broadcast(1)
			return done
		})
	}
}

func TestTooManyRestartsEndTheCluster(t *testing.T) {
	c := tend(t, "winter", 3)
	c.Crash(2)
	c.restart(3)
	c.pass(time.Second)
	type list = []process.ID
	require.Equal(t, report.Votes{Lost: list{3}, Heard: list{1}, Short: true}, c.votes[1]())
	c.Start(2)
	c.pass(time.Second)
	for _, p := range c.All() {
		require.True(t, c.votes[p]().Ended, p)
	}
}
