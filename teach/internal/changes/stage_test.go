package changes_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/teach/internal/changes"
)

func TestTheStageShowsACacheWithItsPromiseUntilARefusalOrACrash(t *testing.T) {
	p := open(t, "caspaxos", 3, "p1 appends X; finish; p1 appends Y; finish")
	want := []string{"accepted X Y in 1.p1.2", "X Y cached", "on promise 1.p1.1", "answered X Y"}
	require.Equal(t, want, p.shown(1))
	require.Equal(t, []string{"accepted X Y in 1.p1.2"}, p.shown(2))
	p.do("p2 appends Z; finish")
	require.Contains(t, p.shown(1), "X Y cached")
	p.do("p1 appends W; until p1 sends READ")
	require.NotContains(t, p.shown(1), "X Y cached")
	p.do("finish; p1 crashes; p2 crashes; p3 crashes")
	require.Equal(t, []string{"accepted X Y Z W in 2.p1.1", "answered X Y Z W"}, p.shown(1))
}

func TestTheStageShowsAPromiseAboveAVote(t *testing.T) {
	p := open(t, "caspaxos", 3, "p1 appends X; finish; p2 reads; until p3 sends ackREAD")
	require.Equal(t, []string{"promised 1.p2.1", "accepted X in 1.p1.1"}, p.shown(3))
}

func TestTheStageShowsTheMarkOfAnAttemptInDoubt(t *testing.T) {
	const mark = "mark 1.p1.1"
	p := open(t, "caspaxos", 3, builtOn)
	require.Contains(t, p.shown(2), mark)
	p.do("until p1 answers X")
	require.Contains(t, p.shown(2), mark)
	require.NotContains(t, open(t, "caspaxos/retries-blindly", 3, builtOn).shown(2), mark)
}

func TestTheStageShowsWhatACollectionLeaves(t *testing.T) {
	first := register.Round{Number: 1, Process: 1, Incarnation: 1}
	p := open(t, "caspaxos", 3, "p1 sets X; finish; p1 deletes; finish")
	require.Equal(t, []string{"accepted tombstone in 1.p1.2"}, p.shown(2))
	require.Empty(t, changes.Age(p.Session().World(), first))
	p.do("p3 collects; finish") // Another process has written the tombstone.
	want := []string{"removed the key", "age 1, floor 2", "age limit 1", "deleted X"}
	require.Equal(t, want, p.shown(1))
	require.Equal(t, "age 0", changes.Age(p.Session().World(), first))
	p.do("p3 collects; expect p3 begins no new collection")
}

func TestTheStageHidesTheAgesThatCopiesIgnore(t *testing.T) {
	p := open(t, "caspaxos/no-age-check", 3, outlived)
	require.Equal(t, []string{"removed the key"}, p.shown(3))
	require.Empty(t, changes.Age(p.Session().World(), register.Round{Number: 1, Process: 1, Incarnation: 1}))
}

func TestTheStageShowsHowANewcomerJoins(t *testing.T) {
	p := open(t, "caspaxos=3", 4, "p1 grows")
	notes := []string{p.shown(4)[0]}
	for p.Step() {
		if note := p.shown(4)[0]; note != notes[len(notes)-1] {
			notes = append(notes, note)
		}
	}
	require.Equal(t, []string{"no member", "learner", "one of 4"}, notes)
}
