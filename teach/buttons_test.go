package teach_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

func TestButtonsFor(t *testing.T) {
	for order, expected := range map[string][]string{
		"":                             nil,
		"p2 crashes":                   nil,
		"disk 1 fails":                 nil,
		"lose all WRITE":               nil,
		"now READ from p1 to p2":       nil,
		"until p2 proposes Y":          nil,
		"now p2's fsync":               {"events"},
		"now p2's retransmission to":   {"events"},
		"hold WRITE from p1 to p2":     {"events"},
		"cut p1 |":                     {"links"},
		"heal":                         {"heal"},
		"p2 proposes Y in round 2":     {"? proposes Y in round 2"},
		`p1 broadcasts "p1 crashes"`:   {`? broadcasts "p1 crashes"`},
		"p2 elects p2":                 {"? elects ?"},
		"p2 proposes p2":               {"? proposes p2"},
		"p2 proposes returns":          {"? proposes returns"},
		"client 1 broadcasts p2 at p3": {"client 1 broadcasts p2 at ?"},
		"all elect p3":                 {"all elect ?"},
		"p1 crashes keeping 1":         {"? crashes keeping 1"},
		"client 1 broadcasts X at p3":  {"client 1 broadcasts X at ?"},
	} {
		require.Equal(t, expected, teach.ButtonsFor([]string{order, order}), order)
	}
}

// TestTapsAloneDecide taps the first message on the stage until there is none.
func TestTapsAloneDecide(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X")
	d.do("deliver", d.Stage.Messages[0].Key)
	require.Equal(t, "p2", d.Stage.Messages[1].From, "the answer has waited for an fsync")
	for len(d.Stage.Messages) > 0 {
		d.do("deliver", d.Stage.Messages[0].Key)
	}
	require.Equal(t, "decided", d.Cards[0].Squares[0].State)
	require.Contains(t, d.try(teach.Request{Op: "deliver", Text: "#1"}).Notice, "no coming event")
}

// TestATapLeavesAnFsyncOpen shows that a student can still crash a process that has answered too early.
func TestATapLeavesAnFsyncOpen(t *testing.T) {
	d := open(t, "broken/ack-before-force consensus", "p1 proposes X")
	for d.Stage.Messages[0].Kind != "write" {
		d.do("deliver", d.Stage.Messages[0].Key)
	}
	d.do("deliver", d.Stage.Messages[0].Key)
	require.Positive(t, d.Cards[1].Unsynced)

	d = open(t, "paxos consensus", "p1 proposes X", "hold p1's fsync", "now READ to p2", "now p2's fsync")
	d.do("deliver", d.Stage.Messages[1].Key)
	require.Equal(t, 1, d.Cards[0].Unsynced, "one that is held back stays so")
}
