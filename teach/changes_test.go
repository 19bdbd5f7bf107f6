package teach_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// answersIn lists the values that the record shows for the answers of a lane.
func answersIn(rec teach.Record, lane int) (values []string) {
	for _, m := range rec.Marks {
		if m.Lane == lane && m.Kind == "decision" {
			values = append(values, m.Value)
		}
	}
	return values
}

func TestTheRecordOfCASPaxosShowsWholeAnswers(t *testing.T) {
	d := open(t, "caspaxos register", "p3 reads", "...", "p1 appends X", "...", "p1 appends Y", "...",
		"p2 appends X", "...")
	require.Equal(t, []string{"⊥"}, answersIn(d.Record, 3))
	require.Equal(t, []string{"X", "Y", "X"}, answersIn(d.Record, 2))
	d.orders("p1 appends Z", "...", "p3 appends W", "...")
	require.Equal(t, []string{"⊥", "…", "X", "Z", "W"}, answersIn(d.Record, 3))
}

func TestARoundOfCASPaxosHasATurnAndNoLife(t *testing.T) {
	d := open(t, "caspaxos register", "p1 appends X", "...", "p1 appends Y", ">")
	shown := fmt.Sprint(d.Stage)
	require.Contains(t, shown, "1.p1 turn 2")
	require.NotRegexp(t, `\d\.p\d\.\d`, shown, "the legend takes a third part for a life")
}

func TestALateRequestOfCASPaxosShowsItsAge(t *testing.T) {
	d := open(t, "caspaxos register", "p1 sets X", "...", "p1 sets Y", "hold WRITE to p3")
	require.NotContains(t, fmt.Sprint(d.Stage), "age")
	d.orders("...", "p2 deletes", "...", "p2 collects", "...")
	require.Len(t, d.Stage.Messages, 1)
	require.Equal(t, "age 0", d.Stage.Messages[0].After)
}

func TestTheFieldsOfCASPaxosAreNotThoseOfTheRig(t *testing.T) {
	d := open(t, "caspaxos register", "p1 sets X", "...", "p2 crashes")
	fields := fmt.Sprint(d.do("explain", "p1").Sections)
	require.Contains(t, fields, "standing.Configuration")
	require.NotContains(t, fields, "inboxes")
	require.Contains(t, fmt.Sprint(d.do("explain", "p2").Sections), "X@1.p1.1")
}
