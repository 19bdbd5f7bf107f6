package changes_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach/internal/changes"
)

func TestABadNameIsRefused(t *testing.T) {
	for _, name := range []string{"caspaxos=0", "caspaxos=x", "caspaxos/", "caspaxos/chance", "3"} {
		_, err := changes.Subject(name)
		require.ErrorContains(t, err, "expected", name)
	}
	require.False(t, changes.Is("caspaxos2"))
}

func TestABadOrderIsRefused(t *testing.T) {
	p := open(t, "caspaxos=3", 4, "p1 appends X")
	for order, reason := range map[string]string{
		"p1 reads":          "p1 has not answered its call to append X",
		"p4 reads":          "p4 is no member",
		"p2 sets nothing":   "looks like no value",
		"p2 sets tombstone": "looks like no value",
	} {
		require.ErrorContains(t, p.Order(order), reason)
	}
	require.ErrorContains(t, open(t, "caspaxos", 3).Order("p1 grows"), "all processes are members")
}

func TestAnOvertakenAcceptArrivesOnce(t *testing.T) {
	const receives = "p3 receives WRITE 1.p1.1: X from p1"
	p := open(t, "caspaxos", 3, "p1 sets X; until p1 sends WRITE X; double WRITE to p3; hold all WRITE to p3")
	p.do("until p1 answers X; p1 deletes; until p1 answers; p1 collects; until p1 receives REMOVED from p3")
	p.do("now WRITE X to p3")
	require.Equal(t, []string{receives, "p3 sends YOUNGER than age 1 to p1"}, p.Clauses(p.At()))
	p.do("now WRITE X to p3")
	require.Equal(t, []string{receives + " and ignores it (duplicate)"}, p.Clauses(p.At()))
}
