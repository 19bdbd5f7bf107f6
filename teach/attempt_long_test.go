//go:build long

package teach_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/teach"
	"paxon/teach/stories"
)

// student plays a task, and compares the page with the grader after each request.
type student struct {
	*desk
	story  teach.Story
	random *rand.Rand
	grades map[string]bool // By address.
	moves  []teach.Request
}

func (s *student) send(q teach.Request) {
	wasLost := s.Story.Lost != ""
	s.try(q)
	s.moves = append(s.moves, q)
	if s.Story.Step < s.Story.Steps {
		require.False(s.t, s.Story.Earned || s.Story.Solved, "%+v", s.moves)
		return
	}
	address := s.do("link", "").Link
	if _, known := s.grades[address]; !known {
		s.grades[address] = s.grade(s.story) == nil
	}
	require.Equal(s.t, s.grades[address], s.Story.Earned, "%s after %+v", address, s.moves)
	require.True(s.t, s.Story.Earned || s.Story.Solving || !s.Story.Solved, "%+v", s.moves)
	if wasLost && (q.Op == "next" || q.Op == "order" && s.Event == s.Seen) {
		require.False(s.t, s.Story.Solved, "a lost task is won: %+v", s.moves)
	}
}

// wander taps or navigates once.
func (s *student) wander() {
	ways := []teach.Request{
		{Op: "next"},
		{Op: "back"},
		{Op: "back"},
		{Op: "wave"},
		{Op: "seek", Number: max(0, s.Event-1-s.random.IntN(4))},
		{Op: "turn", Number: -1},
		{Op: "turn", Number: 1},
		{Op: "again"},
		{Op: "solve"},
		{Op: "branch", Number: s.random.IntN(len(s.Branches))},
		{Op: "visit", Text: s.do("link", "").Link}, // A reload.
		click(s.random, s.View),
		click(s.random, s.View),
	}
	if messages := s.Stage.Messages; len(messages) > 0 {
		key := messages[s.random.IntN(len(messages))].Key
		ways = append(ways, teach.Request{Op: "deliver", Text: key})
	}
	s.send(ways[s.random.IntN(len(ways))])
}

// follow does an order of the solution with the page's requests, as far as the run allows it.
func (s *student) follow(order string) {
	verb, rest, _ := strings.Cut(order, " ")
	switch pattern, all := strings.CutPrefix(rest, "all "); {
	case verb == "until" || verb == "finish":
		link, err := teach.ParseLink(s.ask(teach.Request{Op: "link", Number: 1}).Link)
		require.NoError(s.t, err)
		ahead, err := teach.Library{}.Follow(link)
		require.NoError(s.t, err)
		if ahead.Order(order) == nil {
			s.send(teach.Request{Op: "seek", Number: ahead.At()})
		}
	case all:
		for _, c := range s.Coming {
			if mentions(c.Text, pattern) {
				s.send(teach.Request{Op: "order", Text: verb + " " + c.Key})
			}
		}
	default:
		s.send(teach.Request{Op: "order", Text: order})
	}
}

func mentions(text, pattern string) bool {
	for word := range strings.FieldsSeq(pattern) {
		if !strings.Contains(" "+text, " "+word) {
			return false
		}
	}
	return true
}

// TestSolvedIsWhatTheGraderSays plays each task with random taps and navigation before and after its
// solution. The page says "Solved" exactly when its address earns the points.
func TestSolvedIsWhatTheGraderSays(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	earned := 0
	for n, story := range all {
		t.Run(story.Name, func(t *testing.T) {
			grades := map[string]bool{}
			for round := range sweep.Size(3, 12) {
				random := rand.New(rand.NewPCG(uint64(n), uint64(round)))
				s := student{desk: atTask(t, story), story: story, random: random, grades: grades}
				if round%2 == 1 { // One step back too many.
					for _, op := range []string{"next", "back", "back"} {
						s.send(teach.Request{Op: op})
					}
				}
				for range round / 2 * 3 {
					s.wander()
				}
				for _, order := range story.Task.Solution {
					s.follow(order)
					require.True(t, round > 0 || s.Story.Lost == "", "the solution: %s", s.Story.Lost)
				}
				if round == 0 && s.Story.Earned {
					earned++
				}
				for range 6 {
					s.wander()
				}
			}
		})
	}
	require.Greater(t, earned, len(all)*9/10, "the student can solve the tasks")
}

// idle is a control of a task that makes no move. The result of a search is the solution, as at its luckiest.
func idle(random *rand.Rand, d *desk, result string) teach.Request {
	ways := []teach.Request{
		{Op: "next"},
		{Op: "back"},
		{Op: "wave"},
		{Op: "onward"},
		{Op: "replay"},
		{Op: "seek", Number: random.IntN(d.Seen + 1)},
		{Op: "turn", Number: -1},
		{Op: "turn", Number: 1},
		{Op: "turn", Number: 1},
		{Op: "again"},
		{Op: "solve"},
		{Op: "adopt", Text: result},
		{Op: "unfold", Number: random.IntN(2)},
		{Op: "branch", Number: random.IntN(len(d.Branches))},
		{Op: "branch", Number: len(d.Branches) - 1},
	}
	return ways[random.IntN(len(ways))]
}

// TestNoWalkWithoutAMoveEarnsAnything uses the controls of each task at random. It also visits earlier
// addresses, as a reload and the browser's Back button do.
func TestNoWalkWithoutAMoveEarnsAnything(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	for n, story := range all {
		t.Run(story.Name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(n), 0))
			d := atTask(t, story)
			addresses := []string{d.do("link", "").Link}
			d.do("solve", "")
			result := d.ask(teach.Request{Op: "link", Number: 1}).Link
			var walk []string
			for range sweep.Size(30, 300) {
				q := idle(random, d, result)
				if random.IntN(8) == 0 {
					q = teach.Request{Op: "visit", Text: addresses[max(0, len(addresses)-1-random.IntN(3))]}
				}
				d.try(q)
				walk = append(walk, fmt.Sprint(q.Op, " ", q.Number))
				require.False(t, d.Story.Earned, "%q", walk)
				if address := d.do("link", "").Link; !slices.Contains(addresses, address) {
					require.Error(t, d.grade(story), "%q", walk)
					addresses = append(addresses, address)
				}
			}
		})
	}
}
