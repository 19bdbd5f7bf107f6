package sim_test

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// numbers is a record and a message.
type numbers struct{ Of []int }

func numbersAt(h *sim.Host) (found []int) {
	for _, record := range process.DiskOf[numbers](h.Store, 0).Stored {
		found = record.Of
	}
	return found
}

// idleWorld has three processes that only read their disks at each start.
func idleWorld(strict bool) *sim.World {
	w := sim.NewWorld(3, kind{})
	w.Strict = strict
	w.Build = func(h *sim.Host) sim.Actor {
		numbersAt(h)
		return bystander{}
	}
	for _, p := range w.All() {
		w.Start(p)
	}
	return w
}

func timeAt(w *sim.World, p process.ID) time.Duration {
	return w.Host(p).Clock().(process.Monotonic).Now()
}

func TestARecordSharesNoMemoryWithItsPart(t *testing.T) {
	w := idleWorld(false)
	h, kept := w.Host(1), []int{1}
	h.Store.Put(0, 0, numbers{kept}, nil)
	kept[0] = 2
	w.Crash(1)
	numbersAt(h)[0] = 3
	require.Equal(t, []int{1}, numbersAt(h))
}

func TestOnlyAPartOfAStrictWorldCannotReadLate(t *testing.T) {
	for _, strict := range []bool{false, true} {
		w := idleWorld(strict)
		read := func() { numbersAt(w.Host(1)) }
		require.NotPanics(t, func() { w.Call(1, func() { w.Host(1).Store.Entries() }) })
		require.NotPanics(t, read, "a driver may look")
		w.Host(1).Clock().After(0, read)
		violation, _ := sim.Guard(func() { w.Step() })
		require.Equal(t, strict, violation != nil)
		if strict {
			require.Contains(t, violation.Detail, "read all records in the constructor")
		}
	}
}

func TestEachIncarnationOfAStrictWorldHasItsOwnOrigin(t *testing.T) {
	for strict, origins := range map[bool]int{false: 1, true: 6} {
		w, times := idleWorld(strict), map[time.Duration]bool{}
		for _, p := range w.All() {
			times[timeAt(w, p)] = true
			w.Crash(p)
			w.Start(p)
			times[timeAt(w, p)] = true
		}
		require.Len(t, times, origins)
		require.True(t, times[0], "one clock begins at zero")
	}
}

func TestASessionByHandHasOneClock(t *testing.T) {
	v := seasons.Paxos()
	w := sim.NewSchedule(v, sim.LevelAll, 3).Open(v, nil).World()
	for _, p := range w.All() {
		require.Equal(t, w.Now(), timeAt(w, p))
	}
}

func TestAScheduleKeepsTheOriginsOfItsRun(t *testing.T) {
	c, err := flawed.ByName("time-stored")
	require.NoError(t, err)
	config := c.Config()
	config.Bound = 300 * time.Millisecond
	var recorded sim.Schedule
	for seed := uint64(1); recorded.Property == ""; seed++ {
		require.Less(t, seed, c.Seeds)
		recorded, _ = sim.Record(config, seed)
	}
	shrunk, _, err := recorded.Minimal(c.Variant, 15, nil)
	require.NoError(t, err)
	read, err := sim.ReadSchedule(strings.NewReader(written(t, shrunk)))
	require.NoError(t, err)
	require.True(t, c.Kills(read.Play(c.Variant, nil)))
	require.Nil(t, read.Play(seasons.Paxos(), nil).Violation)
	require.True(t, c.Kills(read.Open(c.Variant, nil).Finish()))
}

func TestNoTimerTurnsTheTimeBack(t *testing.T) {
	for _, length := range []time.Duration{-time.Hour, math.MaxInt64} {
		w := idleWorld(false)
		w.Until(time.Second)
		w.Host(1).Clock().After(length, func() {})
		require.True(t, w.Step())
		require.GreaterOrEqual(t, w.Now(), time.Second)
	}
}

func TestAPartMustNotChangeTheListOfProcesses(t *testing.T) {
	w := idleWorld(true)
	violation, _ := sim.Guard(func() { w.Call(2, func() { slices.Reverse(w.Host(2).Net().All()) }) })
	require.NotNil(t, violation)
	require.Contains(t, violation.Detail, "p2 has changed the list of processes")
}

// scribbler notes the first number of each message, and overwrites it.
type scribbler struct{ heard *[]int }

func (scribbler) Restarted(process.ID) {}

func (s scribbler) Receive(_ process.ID, m numbers) bool {
	*s.heard = append(*s.heard, m.Of[0])
	m.Of[0] = 0
	return true
}

func TestEachReceiverGetsItsOwnCopyOfAMessage(t *testing.T) {
	var heard []int
	message, v := numbers{[]int{7}}, seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[numbers]{
		Name: "scribbler", Messages: []numbers{{}},
		New: func(h seasons.Host, net retransmit.Net[numbers]) seasons.Receiver[numbers] {
			h.Clock.After(0, func() { net.Send(net.Self()%3+1, message) })
			return scribbler{&heard}
		},
	}}
	s := sim.NewSchedule(v, sim.LevelAll, 3).Open(v, nil)
	for s.World().Now() <= sim.Calm {
		require.True(t, s.Step())
	}
	require.Equal(t, []int{7, 7, 7}, heard)
}
