package tell

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/sim"
)

// livelock is a trace in which p1 reads in many rounds. After a restart it uses its first round again.
func livelock(rounds int, violation string) []sim.TraceEvent {
	events := []sim.TraceEvent{{Event: "start", Process: 1, Incarnation: 1}}
	for _, step := range [][2]string{{"invoke", "read(%d.p1.1)"}, {"return", "read(%d.p1.1) commit ⊥"}} {
		for k := range rounds {
			text := fmt.Sprintf(step[1], k+1)
			events = append(events, sim.TraceEvent{Event: step[0], Process: 1, Instance: 1, Text: text})
		}
	}
	return append(events,
		sim.TraceEvent{Event: "crash", Process: 1},
		sim.TraceEvent{Event: "start", Process: 1, Incarnation: 2},
		events[1],
		sim.TraceEvent{Event: "violation", Text: violation})
}

func TestALivelockIsExplainedWithLinearWork(t *testing.T) {
	for _, violation := range []string{sim.Termination + ": stalled", sim.RoundOnce + ": read(1.p1.1)"} {
		events := livelock(1000, violation)
		told := newTale(events)
		why := told.alone()
		assert.Contains(t, why.Text, "used round 1.p1.1", violation)
		assert.Equal(t, len(events)-2, why.Cause, violation)
		assert.Less(t, told.looks, 3*len(events), violation)
	}
}
