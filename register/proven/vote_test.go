package proven_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/retransmit"
)

func TestLiarsByProcesses(t *testing.T) {
	for steps, least := range map[proven.Steps][]int{
		proven.ThreeSteps: {4, 7, 10}, proven.TwoSteps: {4, 9, 14}, proven.Leaderless: {6, 11, 16},
	} {
		for f, n := range least {
			require.Equal(t, []int{f, f + 1}, []int{steps.Liars(n - 1), steps.Liars(n)})
		}
	}
}

func TestBTWithOneSilent(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.at(4).silent = true
		require.Equal(t, "a", *c.propose(1, 1, "a"))
		c.requireAll(1, "a")
		require.Equal(t, c.rules.Steps == proven.ThreeSteps, len(sentOf[proven.Verify](c)) > 0)
	})
}

func TestOnlyTheLeaderProposes(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.at(4).silent = true
		require.Empty(t, *c.propose(2, 1, "a"))
		unsigned := c.accept(1, 1, "a")
		unsigned.Signature = c.key(4).Sign(proven.ProposalStatement(1, 1, "a"))
		c.say(1, unsigned, 2, 3)
		c.say(4, c.accept(4, 1, "a"), 1, 2, 3)
		require.Len(t, c.log, 1, "only the RESUME of p2")
	})
}

func TestBVAnInvalidValueGetsNoVote(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.at(1).silent = true
		c.say(1, c.accept(1, 1, "bad"), 2, 3, 4)
		require.Empty(t, c.log)
	})
}

// Trap C1.
func TestFPlusOneVotesDecideNothing(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.at(1).silent = true
	c.say(1, c.accept(1, 1, "a"), 2)
	for range 2 {
		c.say(1, proven.Accepted{View: 1, Instance: 1, Digest: "a"}, 2)
		c.say(1, proven.Accepted{View: 1, Instance: 1, Digest: "a", Again: true}, 2)
	}
	require.Equal(t, "---", c.decisions(1))
	c.say(1, c.accept(1, 1, "a"), 3)
	require.Equal(t, "a--", c.decisions(1))
}

// Trap C4.
func TestNoAnswerBeforeItsFsync(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.at(1).silent, c.at(2).stalled = true, true
		c.say(1, c.accept(1, 1, "a"), 2)
		c.tick()
		require.Empty(t, sentOf[proven.Accepted](c))
		require.Empty(t, sentOf[proven.Verify](c))
		c.at(2).Enter(3)
		c.tick()
		require.Empty(t, sentOf[proven.ViewChange](c))
	})
}

// Trap C4.
func TestNoVoteInAViewThatWasLeft(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.at(1).silent = true
		c.at(3).Enter(2)
		c.run()
		c.start(3)
		c.log = nil
		c.say(1, c.accept(1, 1, "a"), 3)
		require.Empty(t, c.log)
	})
}

func TestLostMessagesAreRepeated(t *testing.T) {
	for name, lose := range map[string]func(from, to process.ID, m proven.Message) bool{
		"ACCEPT!": losing[proven.Accept](), "ACCEPTED": losing[proven.Accepted](),
		"all": losing[proven.Message](),
	} {
		t.Run(name, func(t *testing.T) {
			eachKind(t, func(t *testing.T, c *cluster) {
				t.Helper()
				c.at(4).silent, c.lose = true, lose
				result := c.propose(1, 1, "a")
				require.Empty(t, *result)
				c.start(2)
				c.lose = nil
				c.tick()
				require.Equal(t, "a", *result)
				c.requireAll(1, "a")
			})
		})
	}
}

func TestAProposalIsRepeatedOnlyBehindAnEcho(t *testing.T) {
	c, links, sent := newCluster(t, proven.ThreeSteps, 4), fake.NewLinks(1, 4), 0
	links.Order(func(process.ID) bool { return true })
	c.at(1).Pipe = links.Pipe
	c.lose = func(from, to process.ID, m proven.Message) bool {
		_, proposal := m.(proven.Accept)
		if proposal && to == 2 {
			sent++
		}
		return proposal && to != from
	}
	c.propose(1, 1, "a")
	for want := 1; want <= 3; want++ {
		c.tick()
		c.tick()
		require.Equal(t, want, sent)
		probe := links.Pipe(2).Mark() - 1
		links.Receive(2, retransmit.Packet{From: 1, To: 1, Seq: 2*probe + 1})
	}
}

func TestAnIdleClusterRepeatsNothing(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.propose(1, 1, "a")
		for _, m := range c.members {
			m.Settle(2)
		}
		c.log = nil
		c.tick()
		require.Len(t, sentOf[proven.Status](c), len(c.log))
	})
}

func TestTwoValuesConvictTheLeader(t *testing.T) {
	eachKind(t, func(t *testing.T, c *cluster) {
		t.Helper()
		c.at(1).silent, c.lose = true, losing[proven.Evidence]()
		c.say(1, c.accept(1, 1, "a"), 2)
		c.say(1, c.accept(1, 1, "b"), 3)
		require.False(t, c.at(4).Convicted(1))
		c.lose = nil
		c.tick()
		c.start(4)
		evidence, all := c.at(4).Evidence(), c.at(4).net.All()
		require.Len(t, evidence, 1)
		require.EqualValues(t, 1, evidence[0].Liar(all))
		require.True(t, evidence[0].Proves(all, c.key(4)))
	})
}

func TestALiarCannotConvictACorrectLeader(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.at(4).silent = true
	c.propose(1, 1, "a")
	a := proven.Proposal{Digest: "a", Signature: c.accept(1, 1, "a").Signature}
	other := proven.Proposal{Digest: "b", Signature: c.accept(1, 2, "b").Signature}
	c.say(4, proven.Accepted{View: 1, Instance: 1, Digest: "b", Proposal: other.Signature}, 2)
	c.say(4, proven.Evidence{View: 1, Instance: 1, First: a, Second: a}, 2)
	c.say(4, proven.Evidence{View: 1, Instance: 1, First: a, Second: other}, 2)
	require.Empty(t, c.at(2).Evidence())
}

func TestARestartedLeaderProposesNothing(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.start(1)
	require.True(t, c.at(1).Resigned())
	result := c.propose(1, 1, "b")
	require.Empty(t, sentOf[proven.Accept](c))
	c.enter(5)
	require.Equal(t, "abort by view 5", *result)
	require.Equal(t, "b", *c.propose(1, 1, "b"))
}

// The leader sends a to three and b to two. Both fall short of five votes.
func TestTheLeaderlessRetryDecidesInTheSameView(t *testing.T) {
	c := newCluster(t, proven.Leaderless, 6)
	c.at(1).silent = true
	c.say(1, c.accept(1, 1, "b"), 2, 3, 4)
	c.say(1, c.accept(1, 1, "a"), 5, 6)
	c.requireAll(1, "b")
	require.NotEmpty(t, sentOf[proven.Fetch](c))
	c.enter(2)
	require.Equal(t, "b", *c.propose(2, 1, "c"))
}

// The liar's vote lets p2 decide at once. The others need the second vote of p2, because the liar is silent
// then.
func TestAProcessThatHasDecidedJoinsTheRetry(t *testing.T) {
	c := newCluster(t, proven.Leaderless, 6)
	c.at(1).silent = true
	a := c.accept(1, 1, "a")
	c.say(1, proven.Accepted{View: 1, Instance: 1, Digest: "a", Proposal: a.Signature}, 2)
	c.say(1, a, 2, 3, 4, 5)
	require.Equal(t, "a----", c.decisions(1))
	c.say(1, c.accept(1, 1, "b"), 6)
	c.requireAll(1, "a")
}

// BC.
func TestVotesAreDroppedOnlyBelowACheckpoint(t *testing.T) {
	c := newCluster(t, proven.TwoSteps, 4)
	c.at(4).silent = true
	for l := range register.Instance(6) {
		require.Equal(t, "a", *c.propose(1, l+1, "a"))
	}
	seventh := c.propose(1, 7, "b")
	c.at(1).Settle(7)
	c.at(1).Forget(7)
	c.at(2).Settle(5)
	c.say(4, proven.Stable{Next: 9, Signed: proven.Signed{
		By: 4, Signature: c.key(4).Sign(proven.StableStatement(8)),
	}}, 1)
	require.Len(t, c.at(1).copies.Durable, 6)
	require.Empty(t, *seventh, "a leader stays within 6 windows of its checkpoint")

	c.at(3).Settle(4)
	c.run()
	require.Equal(t, "b", *seventh)
	require.Len(t, c.at(1).copies.Durable, 4)
	require.EqualValues(t, 4, c.at(1).standing.Durable[0].Checkpoint.Next())

	c.start(2) // It has lost the end of its history, and must not vote again where it has dropped its vote.
	c.log = nil
	c.say(1, c.accept(1, 2, "c"), 2)
	c.say(1, c.accept(1, 4+8, "c"), 2)
	require.Empty(t, c.log)
}
