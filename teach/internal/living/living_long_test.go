//go:build long

package living

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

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

// TestRecoveryFromRandomTaps crashes a majority, the leader first, or taps anywhere. It then restarts enough.
func TestRecoveryFromRandomTaps(t *testing.T) {
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		var taps []tapAfter
		var down []int
		tap := func(server int) {
			pauses := []int{0, 5, 10, 10, 20, 50, 100, 200}
			taps = append(taps, tapAfter{pauses[random.IntN(len(pauses))] + random.IntN(8), server})
			if n := slices.Index(down, server); n >= 0 {
				down = slices.Delete(down, n, n+1)
			} else {
				down = append(down, server)
			}
		}
		if seed%3 == 0 {
			for range 4 + random.IntN(10) {
				tap(1 + random.IntN(servers))
			}
		} else {
			tap(1)
			for _, n := range random.Perm(servers - 1)[random.IntN(3):] {
				tap(n + 2)
			}
		}
		for stay := random.IntN(3); len(down) > stay; {
			tap(down[random.IntN(len(down))])
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) { requireRecovery(t, taps) })
	}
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
