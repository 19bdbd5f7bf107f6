package changes_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
)

func TestAVerdictTellsWhoAnsweredWhat(t *testing.T) {
	const apart = "cut p1 | p3; p1 appends X; until p1 answers X;"
	for _, c := range []struct{ flaw, orders, property, verdict string }{
		{
			"one-promise", apart + "p3 appends Y; until p3 answers", caspaxostest.Theorem1,
			"p1 answered X. Later p3 answered Y. Neither state was made from the other",
		},
		{
			"one-promise", apart + "p3 sets Y; until p3 answers", caspaxostest.Theorem1,
			"p1 answered X. Later p3 found nothing, and answered Y. Neither state was made from the other",
		},
		{
			"one-promise", apart + "p3 appends X; until p3 answers", caspaxostest.Theorem1,
			"p1 answered X. Later p3 answered X. Those are two states: different calls have brought " +
				"the same value. Neither state was made from the other",
		},
		{
			"one-promise", apart + "p3 reads; until p3 answers", caspaxostest.Linearizability,
			"p1 answered X. Later p3 answered nothing",
		},
		{
			"retries-blindly", builtOn + "; until p1 answers", caspaxostest.ExactlyOnce,
			"p1 was asked once to append X. p1 answered X Y X. That change was applied twice",
		},
		{
			"no-age-check", outlived + "; now WRITE X to p3; p3 reads; until p3 answers",
			caspaxostest.Removal, "p2 deleted X. Later p3 answered X",
		},
		{
			"rounds-restart", "p1 sets X; until p1 sends WRITE X; lose WRITE to p3; p1 crashes;" +
				"finish; p1 recovers; cut p1 | p2; p1 sets Y; finish", caspaxostest.Ballots,
			"p1 accepted X in round 1.p1.1. Later p1 accepted Y in the same round",
		},
	} {
		t.Run(c.flaw, func(t *testing.T) {
			require.Equal(t, c.verdict, open(t, "caspaxos/"+c.flaw, 3, c.orders).verdicts()[c.property])
			require.Empty(t, open(t, "caspaxos", 3, c.orders).verdicts())
		})
	}
}

func TestAVerdictWaitsUntilAnAnswerShowsIt(t *testing.T) {
	p := open(t, "caspaxos/no-fast-forward", 3, leftOver)
	require.Empty(t, p.verdicts(), "only the version of Y is wrong")
	p.do("p2 reads; until p2 answers")
	want := map[string]string{caspaxostest.Linearizability: "p1 answered Y. Later p2 answered nothing"}
	require.Equal(t, want, p.verdicts())
}

func TestProgressNamesTheOpenCallUntilACrashEndsIt(t *testing.T) {
	p := open(t, "caspaxos", 3, "cut p1 | p2 p3; p1 appends X")
	owed := func() (details string) {
		for _, property := range p.Session().Properties() {
			details += property.Detail
		}
		return details
	}
	require.Equal(t, "p1 was asked to append X, and has not answered", owed())
	p.do("p1 crashes; p1 recovers")
	require.Empty(t, owed())
	require.Contains(t, p.shown(1), "never answered")
	p.do("heal; p1 appends Y; until p1 answers Y; finish; expect settled; expect safe")
}
