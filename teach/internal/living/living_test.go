package living

import (
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const glance = 200 * time.Millisecond

// watch looks at a log for some time. It lists the sentences and the names of messages, each once in a row.
func watch(l *Log, inRaft bool, d time.Duration) (sentences, messages []string) {
	for range d / glance {
		l.Pass(glance)
		s := l.Scene(inRaft)
		sentences = append(sentences, s.Sentence)
		for _, f := range s.Flights {
			if !slices.Contains(messages, f.Text) {
				messages = append(messages, f.Text)
			}
		}
	}
	return slices.Compact(sentences), messages
}

// requireCaughtUp demands that each server runs, and is at most one slot behind.
func requireCaughtUp(t *testing.T, s Scene) {
	t.Helper()
	for _, server := range s.Servers {
		require.False(t, server.Down)
		require.GreaterOrEqual(t, server.Last+1, s.Last, server.Name)
		require.GreaterOrEqual(t, len(server.Cells)+1, min(shown, int(s.Last)), server.Name)
	}
}

func TestWithoutAQuorumTheLogWaits(t *testing.T) {
	l := New()
	for _, server := range []int{2, 3, 4, 0, 6, -1} {
		l.Tap(server)
	}
	l.Pass(5 * time.Second)
	before := [2]uint64{l.Scene(false).Last, l.Scene(true).Last}
	l.Pass(time.Minute)
	require.Equal(t, before, [2]uint64{l.Scene(false).Last, l.Scene(true).Last})
	require.Equal(t, "3 servers have crashed. The log waits for a quorum.", l.Scene(false).Sentence)
	l.Tap(4)
	l.Pass(time.Minute)
	require.Greater(t, l.Scene(false).Last, before[0]+5)
	require.Greater(t, l.Scene(true).Last, before[1]+5)
}

func hasDecided(s Server) bool {
	return slices.ContainsFunc(s.Cells, func(c Cell) bool { return c.Decided && c.Ballot == s.Ballot })
}

// hour runs a log for an hour. It returns the bytes that are in use then, and the work of that hour.
func hour(l *Log) (bytes, events, allocations float64) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	steps := l.multi.world.Steps() + l.raft.world.Steps()
	for range 60 {
		l.Pass(time.Minute)
		l.Scene(false)
		l.Scene(true)
	}
	runtime.GC()
	runtime.GC() // The first one leaves the content of pools.
	runtime.ReadMemStats(&after)
	steps = l.multi.world.Steps() + l.raft.world.Steps() - steps
	return float64(after.HeapAlloc), float64(steps), float64(after.TotalAlloc - before.TotalAlloc)
}

// TestHoursOnTheWall shows that a later hour needs no more memory and no more work than the first, although
// a server is down throughout. That server then catches up.
func TestHoursOnTheWall(t *testing.T) {
	l := New()
	l.Tap(1)
	bytes, events, allocations := hour(l)
	first := l.Scene(false).Last
	hour(l)
	laterBytes, laterEvents, laterAllocations := hour(l)
	// A leader makes its frames in a piece of memory that doubles, up to 512 kB. That explains about 50 kB.
	require.Less(t, laterBytes, bytes+100_000, "that is 6 bytes for each slot and server")
	require.InEpsilon(t, events, laterEvents, 0.02)
	require.InEpsilon(t, allocations, laterAllocations, 0.02)
	require.Greater(t, events, 100_000.0, "a sim.Session would have ended")
	require.InEpsilon(t, 3*first, l.Scene(false).Last, 0.02)

	l.Tap(1)
	l.Pass(20 * time.Second)
	requireCaughtUp(t, l.Scene(false))
	requireCaughtUp(t, l.Scene(true))
}
