package tell_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/sim"
	"paxon/sim/tell"
)

func TestSentence(t *testing.T) {
	for _, c := range []struct{ event, text, reason, expected string }{
		{"send", "READ(L2,1.p1.1)", "", "p1 sends READ 1.p1.1 to p2 in L2"},
		{"receive", "ACK", "stale", "p2 receives ACK from p1 and ignores it (stale)"},
		{"lost", "PULL(L1)", "down", "PULL from p1 to p2 is lost because p2 is down"},
		{"link", "", "broken", "the link from p1 to p2 is cut"},
		{"invoke", `propose(1.p1.1, "X")`, "", "p1 proposes X in round 1.p1.1"},
		{"invoke", "read(1.p1.1)", "", "p1 reads in round 1.p1.1"},
		{"return", `propose(1.p1.1) commit "X"`, "", "p1 decides X"},
		{"return", "write(1.p1.1) commit", "", "p1 has written"},
		{"return", "read(1.p1.1) abort by 2.p2.1", "", "p1 aborts round 1.p1.1 because of round 2.p2.1"},
		{"put", "copy(read=1.p1.1,written=0,⊥)", "", "p1 stores its promise for round 1.p1.1"},
		{"durable", `copy(read=0,written=1.p1.1,"X")`, "", "p1 has fsynced X@1.p1.1"},
		{"start", "", "", "p1 starts"},
		{"leader", "", "", "p1 elects p2"},
		{"deliver", `["m"]`, "", "p1 delivers m"},
		{"outcome", `"m" delivered at 1/0`, "", "p1 reports m delivered at 1/0"},
		{"violation", `CV Validity: "\xc0" was decided`, "", "CV Validity is violated: no-op was decided"},
		{"hand", "PULL(L2) is held", "", "PULL(L2) is held"},
	} {
		e := sim.TraceEvent{Event: c.event, Process: 1, From: 1, To: 2, Text: c.text, Reason: c.reason}
		assert.Equal(t, c.expected, tell.Sentence(e))
	}
}
