package living

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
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

func TestALeaderIsKilledAndComesBack(t *testing.T) {
	for _, c := range []struct {
		inRaft           bool
		ballot, asksFor  string
		steady, election []string
	}{
		{
			false, "ballot", "promises",
			[]string{"Request", "Accept", "Accepted", "Decision"},
			[]string{"Prepare", "Promise"},
		},
		{
			true, "term", "votes",
			[]string{"Request", "AppendEntries", "Success", "AppendEntries (empty)"},
			[]string{"RequestVote", "Vote"},
		},
	} {
		for moment := range 20 { // Of the round of one request.
			t.Run(fmt.Sprint(c.ballot, moment), func(t *testing.T) {
				l := New()
				sentences, messages := watch(l, c.inRaft, 20*time.Second+time.Duration(moment)*glance)
				require.Equal(t, []string{"p1 leads in " + c.ballot + " 1."}, sentences)
				require.ElementsMatch(t, c.steady, messages)

				l.Tap(1)
				before := l.Scene(c.inRaft).Last
				sentences, messages = watch(l, c.inRaft, 25*time.Second)
				require.Subset(t, messages, c.election)
				require.Equal(t, "p1 has crashed. The others wait for its heartbeat.", sentences[0])
				require.Equal(t, []string{
					"p2 begins " + c.ballot + " 2, and asks for " + c.asksFor + ".",
					"p2 leads in " + c.ballot + " 2.",
				}, sentences[len(sentences)-2:], sentences)
				require.Greater(t, l.Scene(c.inRaft).Last, before+2)

				l.Tap(1)
				sentences, _ = watch(l, c.inRaft, 15*time.Second)
				require.Equal(t, []string{
					"p2 leads in " + c.ballot + " 2. p1 catches up.", "p2 leads in " + c.ballot + " 2.",
				}, sentences)
				requireCaughtUp(t, l.Scene(c.inRaft))
			})
		}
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

// TestALeaderAtWorkStays restarts all five, in any order and at any pace. An election may have rivals. But
// a leader that has decided a slot stays, whoever returns later.
func TestALeaderAtWorkStays(t *testing.T) {
	for seed := uint64(26); seed < 38; seed++ {
		l, random := New(), rand.New(rand.NewPCG(seed, 0))
		for _, n := range random.Perm(servers) {
			l.Pass(time.Duration(random.IntN(10)) * glance)
			l.Tap(n + 1)
		}
		l.Pass(5 * time.Second)
		leaders := map[bool]string{}
		look := func(glances int) {
			for range glances {
				l.Pass(glance)
				for _, inRaft := range []bool{false, true} {
					s := l.Scene(inRaft)
					said, _, _ := strings.Cut(s.Sentence, " ")
					if leaders[inRaft] != "" {
						require.Equal(t, leaders[inRaft], said, "seed %d", seed)
					} else if s.Leader != 0 && hasDecided(s.Servers[s.Leader-1]) {
						leaders[inRaft] = said
					}
				}
			}
		}
		for _, n := range random.Perm(servers) {
			l.Tap(n + 1)
			look(random.IntN(1 + 10*int(seed%4)))
		}
		look(200)
		require.Len(t, leaders, 2, "seed %d", seed)
	}
}

func hasDecided(s Server) bool {
	return slices.ContainsFunc(s.Cells, func(c Cell) bool { return c.Decided && c.Ballot == s.Ballot })
}

// TestRandomTaps holds the logs on the screen against each other, and against the order of the requests.
func TestRandomTaps(t *testing.T) {
	for seed := range uint64(6) {
		l, random := New(), rand.New(rand.NewPCG(seed, 0))
		logs := map[bool]map[uint64]string{false: {}, true: {}}
		for range 100 {
			l.Tap(1 + random.IntN(2*servers))
			l.Pass(time.Duration(random.IntN(8000)) * time.Millisecond)
			for inRaft, log := range logs {
				for _, server := range l.Scene(inRaft).Servers {
					for _, c := range server.Cells {
						if c.Decided {
							require.Contains(t, []string{"", c.Value}, log[c.Slot], "seed %d", seed)
							require.NotZero(t, c.Ballot, "seed %d", seed)
							log[c.Slot] = c.Value
						}
					}
				}
			}
		}
		for inRaft, log := range logs {
			next := 0
			for slot := range uint64(len(log)) {
				if value := log[slot+1]; value != noOp {
					require.Equal(t, string(rune('A'+next%26)), value, "seed %d, Raft %v", seed, inRaft)
					next++
				}
			}
		}
		for n, server := range l.Scene(false).Servers {
			if server.Down {
				l.Tap(n + 1)
			}
		}
		l.Pass(time.Minute)
		for inRaft := range logs {
			before := l.Scene(inRaft).Last
			sentences, _ := watch(l, inRaft, 20*time.Second)
			require.Len(t, sentences, 1, "seed %d", seed)
			require.Greater(t, l.Scene(inRaft).Last, before+3, "seed %d", seed)
			requireCaughtUp(t, l.Scene(inRaft))
		}
	}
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
