package proven_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
)

// BA: only p3 decides in view 1. All later views must decide the same.
func TestADecisionOutlastsViewsAndRestarts(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.lose = func(_, to process.ID, m proven.Message) bool {
			_, vote := m.(proven.Accepted)
			return to == 2 || vote && to != 3
		}
		first := c.propose(1, 1, "a")
		require.Equal(t, "--a-", c.decisions(1)[:4])
		c.lose = losing[proven.Accepted]()
		c.enter(2)
		require.Equal(t, "abort by view 2", *first)
		require.NotEmpty(t, sentOf[proven.Fetch](c), "p2 has not seen the value")

		c.at(1).silent, c.lose = true, nil
		for _, m := range c.correct() {
			c.start(m.id)
		}
		c.enter(4)
		require.EqualValues(t, 1, c.at(4).Highest())
		require.Equal(t, "a", *c.propose(4, 1, "b"))
		require.Equal(t, "c", *c.propose(4, 2, "c"))
		c.requireAll(1, "a")
		c.requireAll(2, "c")
	})
}

// BT: the one process that has decided is the next leader, and the others need its vote.
func TestALeaderProposesWhatItHasDelivered(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.lose = losing[proven.Accepted](2)
		c.propose(1, 1, "a")
		c.at(2).Settle(2)
		c.at(1).silent, c.lose = true, nil
		c.enter(2)
		c.requireAll(1, "a")
	})
}

func TestLostMessagesOfAChangeAreRepeated(t *testing.T) {
	for name, lose := range map[string]func(from, to process.ID, m proven.Message) bool{
		"VIEWCHANGE": losing[proven.ViewChange](), "NEWVIEW": losing[proven.NewView](),
		"COUNTERSIGN": losing[proven.Countersign](), "OPEN": losing[proven.Open](),
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, proven.TwoSteps, 4)
			c.at(1).silent, c.lose = true, lose
			c.enter(2)
			result := c.propose(2, 1, "a")
			require.Empty(t, *result)
			c.lose = nil
			c.tick()
			c.tick()
			require.Equal(t, "a", *result)
		})
	}
}

// BL: p1 is silent, so the decision needs the vote of p4. No process repeats a message.
func TestAProposalThatOvertakesItsOpeningCounts(t *testing.T) {
	for _, entered := range []bool{true, false} {
		eachKind(t, func(t *testing.T, c *cluster) {
			t.Helper()
			c.lose = func(_, to process.ID, m proven.Message) bool {
				_, opens := m.(proven.Open)
				return opens && to == 4
			}
			for _, m := range c.members {
				if entered || m.id != 4 {
					m.Enter(2)
				}
			}
			c.run()
			c.at(1).silent = true
			c.propose(2, 1, "a")
			require.Empty(t, c.at(4).decided)
			c.say(2, sentOf[proven.Open](c)[0], 4)
			c.requireAll(1, "a")
		})
	}
}

// The liar p2 leads views 2 and 6. The window is 1, so p4 keeps 8 proposals of a view.
func TestProposalsBeforeAnOpeningAreBounded(t *testing.T) {
	const span = 8
	for name, k := range map[string]struct {
		from    process.ID
		view    process.View
		value   string
		apart   register.Instance // Of the instances of these proposals.
		count   register.Instance
		dropped bool // The proposal that follows them gets no vote.
	}{
		"one less than the bound": {2, 2, "b", 1, span - 1, false},
		"the bound":               {2, 2, "b", 1, span, true},
		"of one instance":         {2, 2, "b", 0, span, false},
		"invalid values":          {2, 2, "bad", 1, span, false},
		"of another process":      {3, 2, "b", 1, span, false},
		"of a far view":           {2, 6, "b", 1, 0, true},
	} {
		c := newCluster(t, proven.TwoSteps, 4)
		for l := range k.count {
			c.say(k.from, c.accept(k.view, 100+l*k.apart, k.value), 4)
		}
		c.say(2, c.accept(k.view, 1, "a"), 4)
		c.enter(k.view)
		require.Equal(t, k.dropped, len(sentOf[proven.Accepted](c)) == 0, name)
	}
}

// Trap C5: p2 and p3 have voted for a, p4 for b. With the liar's report of b, two of three votes would be for
// b.
func TestALeaderThatSignedTwoValuesIsLeftOut(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.at(1).silent, c.lose = true, losing[proven.Message]()
	c.say(1, c.accept(1, 1, "a"), 2, 3)
	b := c.accept(1, 1, "b")
	c.say(1, b, 4)
	lie := c.viewChange(1, proven.ViewChange{View: 2, Votes: []proven.Vote{
		{Instance: 1, View: 1, Digest: "b", Proof: []proven.Signed{{By: 1, Signature: b.Signature}}},
	}})
	c.say(1, lie, 2)
	c.say(1, proven.Fetched{Instance: 1, Value: b.Value}, 2)
	c.lose = func(from, _ process.ID, _ proven.Message) bool { return from == 3 }
	c.enter(2)
	require.True(t, c.at(2).Convicted(1))
	require.False(t, c.at(2).Open())

	changes := append([]proven.ViewChange{lie}, sentOf[proven.ViewChange](c)...)
	c.say(2, proven.NewView{View: 2, Changes: slices.Delete(changes, 2, 3)}, 4)
	require.Empty(t, sentOf[proven.Countersign](c))

	c.lose = nil
	c.tick()
	require.Equal(t, "a", *c.propose(2, 1, "c"))
}

func TestAVoteWithoutItsValueDoesNotStallTheLeader(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.at(1).silent = true
	c.say(1, c.viewChange(1, proven.ViewChange{View: 2, Votes: []proven.Vote{{
		Instance: 1, View: 1, Digest: "bad",
		Proof: []proven.Signed{{By: 1, Signature: c.accept(1, 1, "bad").Signature}},
	}}}), 2)
	c.say(1, proven.Fetched{Instance: 1, Value: []byte("bad")}, 2)
	c.enter(2)
	require.Equal(t, "a", *c.propose(2, 1, "a"))
}

// The liar p4 leads views 4 and 8. Value a is decided in view 1.
func decidedBeforeALiarLeads(t *testing.T, steps proven.Steps) (c *cluster, changes []proven.ViewChange) {
	t.Helper()
	c = newCluster(t, steps, 4)
	c.at(4).silent = true
	c.propose(1, 1, "a")
	c.enter(4)
	return c, sentOf[proven.ViewChange](c)
}

// Trap C2.
func TestAProposalNeedsAnOpeningThatAllowsIt(t *testing.T) {
	c, changes := decidedBeforeALiarLeads(t, proven.TwoSteps)
	countersigned := func(o proven.Opening, by ...process.ID) proven.Open {
		for _, p := range by {
			o.Proof = append(o.Proof, proven.Signed{By: p, Signature: c.key(4).Sign(o.Statement())})
		}
		return proven.Open{Opening: o}
	}
	c.log = nil
	for _, by := range [][]process.ID{nil, {4}, {4, 4}, {3, 4}} {
		c.say(4, countersigned(proven.Opening{View: 4, From: 1}, by...), 1)
		c.say(4, c.accept(4, 1, "b"), 1)
	}
	require.Empty(t, c.log)

	m := proven.NewView{View: 4, Changes: changes}
	c.say(4, m, 1)
	open, _ := c.rules.Read(c.at(1).net.All(), m)
	open.Opening.Proof = []proven.Signed{{By: 1, Signature: sentOf[proven.Countersign](c)[0].Signature}}
	c.say(4, countersigned(open.Opening, 4), 1)
	c.say(4, c.accept(4, 1, "b"), 1)
	require.Empty(t, sentOf[proven.Accepted](c))
	c.say(4, c.accept(4, 1, "a"), 1)
	require.NotEmpty(t, sentOf[proven.Accepted](c))
}

// Trap C2, and the other ways to bend a NEWVIEW.
func TestAnUnsoundNewViewIsNotCountersigned(t *testing.T) {
	for _, steps := range []proven.Steps{proven.TwoSteps, proven.ThreeSteps} {
		c, changes := decidedBeforeALiarLeads(t, steps)
		with := func(m proven.ViewChange) []proven.ViewChange {
			m.View = max(m.View, 4)
			return append(slices.Clone(changes[:2]), c.viewChange(4, m))
		}
		voting := func(change func(v *proven.Vote)) []proven.ViewChange {
			v := changes[0].Votes[0]
			change(&v)
			return with(proven.ViewChange{Votes: []proven.Vote{v}})
		}
		lone := proven.Checkpoint{{Next: 9, Signed: proven.Signed{
			By: 4, Signature: c.key(4).Sign(proven.StableStatement(9)),
		}}}
		stripped := slices.Clone(changes)
		stripped[0].Votes = nil
		client := c.viewChange(process.FirstClientKey, proven.ViewChange{View: 4})
		for name, bent := range map[string][]proven.ViewChange{
			"too few":           changes[:2],
			"one twice":         {changes[0], changes[1], changes[1]},
			"a client":          {changes[0], changes[1], client},
			"votes stripped":    stripped,
			"another view":      with(proven.ViewChange{View: 8}),
			"another value":     voting(func(v *proven.Vote) { v.Digest = "b" }),
			"another instance":  voting(func(v *proven.Vote) { v.Instance = 2 }),
			"a later vote":      voting(func(v *proven.Vote) { v.View = 3 }),
			"no proof":          voting(func(v *proven.Vote) { v.Proof = nil }),
			"a lone checkpoint": with(proven.ViewChange{Checkpoint: lone}),
			"one STABLE thrice": with(proven.ViewChange{Checkpoint: slices.Repeat(lone, 3)}),
		} {
			c.say(4, proven.NewView{View: 4, Changes: bent}, 1)
			require.Empty(t, sentOf[proven.Countersign](c), name)
		}
		c.say(4, proven.NewView{View: 4, Changes: voting(func(*proven.Vote) {})}, 1)
		require.Len(t, sentOf[proven.Countersign](c), 1)
	}
}

// The liar's own signature of b in view 4 would outvote the decision of view 1.
func TestAVoteNeedsTheOpeningOfItsView(t *testing.T) {
	c, _ := decidedBeforeALiarLeads(t, proven.TwoSteps)
	b := c.accept(4, 1, "b")
	c.say(4, c.viewChange(4, proven.ViewChange{View: 5, Votes: []proven.Vote{
		{Instance: 1, View: 4, Digest: "b", Proof: []proven.Signed{{By: 4, Signature: b.Signature}}},
	}}), 1)
	c.say(4, proven.Fetched{Instance: 1, Value: b.Value}, 1)
	c.lose = func(from, _ process.ID, _ proven.Message) bool { return from == 3 }
	c.enter(5)
	require.False(t, c.at(1).Open())
	c.lose = nil
	c.tick()
	require.Equal(t, "a", *c.propose(1, 1, "c"))
}

// Copies of one opening could make a NEWVIEW too long to send.
func TestAViewChangeHasEachOpeningOnce(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.enter(2)
	c.propose(2, 1, "a")
	c.propose(2, 2, "b")
	c.at(4).silent, c.log = true, nil
	c.enter(4)
	changes := sentOf[proven.ViewChange](c)
	once := changes[0].Openings
	changes[0].Openings = slices.Repeat(once, 2)
	c.say(4, proven.NewView{View: 4, Changes: changes}, 1)
	require.Empty(t, sentOf[proven.Countersign](c))
	changes[0].Openings = once
	c.say(4, proven.NewView{View: 4, Changes: changes}, 1)
	require.NotEmpty(t, sentOf[proven.Countersign](c))
}

// Traps C3 and C6.
func TestChoose(t *testing.T) {
	votes := func(text string) (all []proven.Vote) {
		for i := 0; i < len(text); i += 3 {
			v, d := process.View(text[i]-'0'), proven.Digest(text[i+1])
			all = append(all, proven.Vote{View: v, Digest: d})
		}
		return all
	}
	for text, want := range map[string]proven.Digest{
		"1b": "b", "1a 1a 1a 2b": "b", "2b 2a 2b 1a 1a": "b", "1c 1b": "b", "1a 1b 1c 1c": "c",
	} {
		require.Equal(t, want, proven.Choose(votes(text)), text)
	}
}
