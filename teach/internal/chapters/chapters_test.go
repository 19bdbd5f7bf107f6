package chapters

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
)

func each(t *testing.T, test func(t *testing.T, c *Chapter)) {
	t.Helper()
	for _, c := range All() {
		t.Run(c.Name, func(t *testing.T) { test(t, &c) })
	}
}

func played(t *testing.T, c *Chapter, moves []string) *game {
	t.Helper()
	g, err := c.play(moves, 0)
	require.NoError(t, err)
	return g
}

func ask(op, chapter, moves string) Reply {
	return Handle(Request{Op: op, Chapter: chapter, Moves: strings.Fields(moves)})
}

func TestSolutionSolves(t *testing.T) {
	each(t, func(t *testing.T, c *Chapter) {
		t.Helper()
		moves := c.solution()
		g := played(t, c, moves)
		require.True(t, g.solved())
		require.False(t, played(t, c, moves[:len(moves)-1]).solved(), "the last move is needed")
		for _, f := range g.frames {
			require.NotEmpty(t, f.Text)
			require.NotContains(t, f.Text, "(")
		}
		right := slices.DeleteFunc(slices.Clone(c.Answers), func(a Answer) bool { return !a.Right })
		require.Len(t, right, 1)
	})
}

func TestNothingSolvesNothing(t *testing.T) {
	each(t, func(t *testing.T, c *Chapter) {
		t.Helper()
		g := played(t, c, nil)
		require.False(t, g.solved())
		require.False(t, g.spoiled())
		for len(g.flying) > 0 && g.flying[0].from == ann { // Nor does a network that only serves Ann.
			g.do(g.flying[0].link())
			g.judge()
			require.False(t, g.solved())
		}
	})
}

func TestRuleDefeatsSolution(t *testing.T) {
	all := All()
	for n, c := range all {
		if !c.Defended {
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			if next := all[n+1].protocol; c.mend.acceptors != next.acceptors {
				require.Equal(t, c.protocol.acceptors, c.mend.acceptors, "the replay keeps the acceptors")
				require.Equal(t, next.lines(), c.mend.lines(), "the next chapter has the rule")
			} else if !next.log {
				require.Equal(t, next, c.mend, "the next chapter has the rule")
			}
			g := played(t, &c, c.solution())
			m := g.mended()
			m.judge()
			require.False(t, m.solved())
			m.settle()
			require.True(t, m.holds())

			c.mend = c.protocol // The replay itself defeats nothing.
			same := g.mended()
			same.judge()
			require.True(t, same.solved())
		})
	}
}

func TestMajorityOfFourChoosesNeitherHalf(t *testing.T) {
	reply := ask("defend", "half", "Ann-A Bob-B Bob-C Ann-D")
	require.True(t, reply.Own)
	last := reply.Frames[len(reply.Frames)-1].Scene
	require.Empty(t, last.Quorums)
	var votes []string
	for _, acceptor := range last.Nodes[firstAcceptor-1:] {
		votes = append(votes, acceptor.Facts[0].Values...)
	}
	require.Equal(t, []string{"X", "Y", "Y", "X"}, votes)
}

func TestDefenceAgainstALaterFlaw(t *testing.T) {
	require.True(t, ask("defend", "overwrite", "Ann-C Ann-B Bob-A Bob-B").Own)
	stale := ask("defend", "overwrite", "Ann-A Bob-C Ann-B Bob-B")
	require.False(t, stale.Own)
	require.NotEmpty(t, stale.Frames)
}

// wander makes random moves. A spoiled attempt is never solved, and all that follows a solution can be shown.
func wander(t *testing.T, c *Chapter, seed uint64) (solved bool) {
	t.Helper()
	random, g := rand.New(rand.NewPCG(seed, 0)), played(t, c, nil)
	for n := 0; n < 40 && len(g.offers()) > 0; n++ {
		offers := g.offers()
		o := offers[random.IntN(len(offers))]
		if o.Message == "" { // Rounds and crashes are rarer than deliveries.
			o = offers[random.IntN(len(offers))]
		}
		if o.Lose != "" && random.IntN(12) == 0 {
			o.Move = o.Lose
		}
		hopeless := g.spoiled() && !g.disagrees()
		g.do(o.Move)
		g.judge()
		counts := !g.slow || g.proposers[ann-1].knows() // That chapter asks for two logs.
		require.False(t, hopeless && g.disagrees() && counts, "seed %d", seed)
	}
	if c.protocol.rung == paxos && c.protocol.steady == c.protocol.multi {
		require.Nil(t, g.checker.Violation(), "seed %d", seed)
	}
	if g.solved() && c.Defended {
		frames, _, err := g.defence()
		require.NoError(t, err)
		require.NotEmpty(t, frames)
		if m := g.mended(); m.rung == paxos {
			m.settle()
			require.Nil(t, m.checker.Violation(), "seed %d", seed)
		}
	}
	if g.solved() && c.Proved {
		checkProof(t, g)
	}
	return g.solved()
}

// checkProof holds the claims of the proof against the run.
func checkProof(t *testing.T, g *game) {
	t.Helper()
	steps := g.proof()
	sets := steps[witness].Scene.Quorums
	who, _, _ := strings.Cut(steps[witness].Text, " ")
	require.Contains(t, sets[0].Members, who)
	require.Contains(t, sets[1].Members, who)
	n := slices.IndexFunc(g.attempts, func(a *attempt) bool {
		return g.answeredPrepare(a).Text == sets[1].Text
	})
	next := g.attempts[n]
	h := next.reports[slices.IndexFunc(next.reports, func(h heard) bool { return name(h.from) == who })]
	require.Equal(t, sets[0], g.chose(g.attemptOf(1, h.Written)))
	require.Equal(t, sets[0].Value, next.value)
}

func TestSpoiledGoalNamesItsEvent(t *testing.T) {
	for _, c := range []struct{ chapter, moves, why string }{
		{"one-server", "crash-A", "A crashes. That was too early"},
		{"one-server", "Ann-A Bob-A", "A keeps X, which came first. Bob decides X. Now both have decided"},
		{"half", "Ann-A Ann-B Ann-C", "C accepts X. Too few acceptors are left"},
		{"first-value", "crash-A crash-B", "B crashes. No protocol works"},
		{"no-promise", "Ann-A Ann-B Ann-A Ann-B", "X is chosen. Ann decides X. From now on"},
		{"any-value", "Ann-A Ann-B Ann-C", "C accepts Y in ballot 3. From now on"},
		{"duel", "Bob-A Bob-B Bob-A Bob-B", "Y is chosen."},
		{"duel", "Ann-A Bob-A lose-Ann-B lose-Ann-C lose-Bob-B lose-Bob-C", "lost. No message is left"},
		{"no-prepare", "Ann-A crash-Ann", "She had not decided yet."},
		{"no-prepare", "Ann-A Ann-B crash-Ann Bob-A Ann-Bob", "Bob decides X in slot 1."},
		{"multi-paxos", "all all crash-Ann", "That was too early."},
		{"log", "all", "Ann has finished the slot."},
		{"log", "crash-Ann Bob-A Bob-B Bob-A Bob-B", "Bob's quorum knew nothing of Y."},
	} {
		frames := ask("play", c.chapter, c.moves).Frames
		goals := frames[len(frames)-1].Goals
		n := slices.IndexFunc(goals, func(g scene.Goal) bool { return g.State == spoiled })
		require.GreaterOrEqual(t, n, 0, c)
		assert.Contains(t, goals[n].Why, c.why)
		assert.Equal(t, len(strings.Fields(c.moves)), goals[n].Event)
	}
}

func TestHuntBreaksAllButPaxos(t *testing.T) {
	tallies := hunt(0, mostSeeds)
	t.Log(tallies)
	for _, tally := range tallies {
		assert.Equal(t, tally.Protocol != "Paxos", tally.Broken > 0, tally)
		assert.Greater(t, tally.Chosen, tally.Runs*3/4, tally)
	}
}

func TestFirstScreenDisagrees(t *testing.T) {
	c := problem()
	g := c.begin(c.protocol)
	for _, m := range c.solution() {
		g.do(m)
	}
	require.True(t, g.disagrees())
	frames := Record().Problem
	require.Len(t, frames, 1+len(g.frames))
	for n, want := range []string{"X", "Y"} {
		learned := scene.Fact{Text: "decided", Values: []string{want}, Final: true}
		require.Equal(t, []scene.Fact{learned}, frames[len(frames)-1].Scene.Nodes[n].Facts)
	}
}

func TestPuzzleHasItsAnswer(t *testing.T) {
	g := puzzleRun()
	for m := range strings.FieldsSeq("round-Ann Ann-A Ann-B Ann-C") {
		g.do(m)
	}
	require.Equal(t, "Y", g.proposers[0].attempt.value)
	require.Equal(t, "Y", g.chosenIn(1).value)
	for n, want := range []scene.Fact{
		{Text: "accepted", Values: []string{"X"}, After: "in ballot 1"},
		{Text: "accepted", Values: []string{"Y"}, After: "in ballot 2"},
		{Text: "silent"},
	} {
		require.Equal(t, []scene.Fact{want}, fiveAcceptors().Scene.Nodes[2+n].Facts)
	}
}

func TestTheLogNamesEachChosenValue(t *testing.T) {
	c := noPrepare()
	moves := c.solution()
	require.Equal(t, []string{"X"}, played(t, &c, moves[:len(moves)-1]).slots().Rows[0].Note.Values)
	require.Equal(t, []string{"X", "Y"}, played(t, &c, moves).slots().Rows[0].Note.Values)
}

func TestProofShowsALeftoverAndALaterRound(t *testing.T) {
	g := withLeftover()
	require.Nil(t, g.checker.Violation())
	p := g.argue()
	require.Equal(t, g.attempts[1], p.first)
	for n, want := range [][]scene.Fact{
		{inRound("", "Y", 2), inRound("", "X", 1)},
		{inRound("", "Y", 2), inRound("", "Y", 3)},
	} {
		var got []scene.Fact
		for _, h := range p.later[n].reports {
			got = append(got, inRound("", string(h.Value), h.Written.Number))
		}
		require.Equal(t, want, got)
		require.Equal(t, "Y", p.later[n].value)
	}
}

func TestStaleReportStaysOnTheCard(t *testing.T) {
	frames := ask("play", "no-promise", "Ann-A Ann-B Bob-B Bob-C Ann-B").Frames
	nodes := frames[len(frames)-1].Scene.Nodes
	require.Contains(t, nodes[bob-1].Facts, scene.Fact{Text: "B had no value"})
	require.Equal(t, []scene.Fact{inRound("accepted", "X", 1)}, nodes[firstAcceptor].Facts)
}

func TestTwoReportsAreThoseOfTheRun(t *testing.T) {
	c := anyValue()
	g := played(t, &c, []string{"Ann-B", "Ann-C"})
	require.Len(t, g.proposers[0].attempt.reports, 2)
	for n, h := range g.proposers[0].attempt.reports {
		shown := twoReports().Scene.Nodes[2+n]
		require.Equal(t, name(h.from), shown.Name)
		require.Equal(t, []scene.Fact{inRound("accepted", string(h.Value), h.Written.Number)}, shown.Facts)
	}
}

func TestRequestsAreForTheSlotOnTheCards(t *testing.T) {
	c := log()
	for _, f := range played(t, &c, c.solution()).frames {
		slot := strings.TrimSuffix(f.Scene.Nodes[firstAcceptor-1].Facts[0].Text, ":")
		for _, m := range f.Scene.Messages {
			if m.From == "Ann" || m.From == "Bob" {
				require.Equal(t, slot, m.After)
			}
		}
	}
}

func TestRefusals(t *testing.T) {
	for want, reply := range map[string]Reply{
		`chapter "raft": expected`:         ask("play", "raft", ""),
		`move 2, "Ann-A", is not possible`: ask("play", "half", "Ann-A Ann-A"),
		`move 1, "crash-A"`:                ask("play", "half", "crash-A"),
		`move 1, "round-Z"`:                ask("play", "paxos", "round-Z"),
		"expected at most 300":             ask("play", "paxos", strings.Repeat("round-Ann ", 301)),
		`move 1, "lose-Ann-A"`:             ask("play", "one-server", "lose-Ann-A"),
		"answer 0: expected a wrong one":   ask("refute", "half", ""),
		`"prove" in the chapter paxos`:     ask("prove", "paxos", ""),
	} {
		assert.Contains(t, reply.Notice, want)
	}
	assert.Contains(t, HandleJSON("{"), `"notice"`)
}
