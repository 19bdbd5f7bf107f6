package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// The leader p1 is busy from 100 to 200 ms, and p4 lies. A client of p2 waits for 300 ms.
func TestOnlyAFloodExcusesTheBoundOfBT(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		flooded bool
		sender  process.ID // Of the messages that keep the leader busy.
		begins  time.Duration
		excused bool
	}{
		"a flood":                            {true, 4, 50 * ms, true},
		"a flood that was over":              {true, 4, 250 * ms, false},
		"correct clients":                    {false, 3, 50 * ms, false},
		"correct clients beside a flood":     {true, 3, 50 * ms, false},
		"a liar's clients that do not flood": {false, 4, 50 * ms, false},
	} {
		w := NewWorld(4, nil)
		w.liars, w.flooded = bitsOf([]process.ID{4}), c.flooded
		m := NewMonitor(w)
		m.config = &Config{}
		m.watchViews(seasons.Variant{}, options(tob.Limits{}))
		batch := tob.AppendFrame(nil, tob.Broadcast{Client: tob.Client{Process: c.sender}, Sequence: 1})
		for w.now = 0; w.now < c.begins+300*ms; w.now += ms {
			if w.now == c.begins {
				m.reign.see(Observation{Kind: Broadcast, Process: 2})
			}
			if 100*ms <= w.now && w.now <= 200*ms {
				m.reign.see(Observation{Kind: Deliver, Process: 1, Value: batch})
			}
		}
		m.reign.see(Observation{Kind: BroadcastEnds, Process: 2, Outcome: tob.Outcome{Status: tob.Delivered}})
		if c.excused {
			require.Nil(t, m.Violation(), name)
		} else {
			require.ErrorContains(t, m.Violation(), ByzantineTermination, name)
		}
	}
}
