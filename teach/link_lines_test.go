package teach_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
	"paxon/teach"
)

func TestALinkKeepsSwitchesAndLines(t *testing.T) {
	s := sim.NewSchedule(seasons.Paxos(), "", 2)
	s.Switches = []sim.Switch{sim.Ordered}
	s.Lines = []sim.Line{{Up: 1, Down: 2, Queue: 3}, {Up: 4, Down: 5, Queue: 6}}
	text := teach.Fragment(teach.Link{Schedule: s, At: 1})
	require.Contains(t, text, "lines=u1,d2,q3:u4,d5,q6")
	l, err := teach.ParseLink(text)
	require.NoError(t, err)
	require.Equal(t, s, l.Schedule)
}
