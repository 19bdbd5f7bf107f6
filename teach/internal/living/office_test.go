package living

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// tapAfter is a tap on a server, some tenths of a second after the tap before.
type tapAfter struct{ tenths, server int }

// audience watches one protocol of a log.
type audience struct {
	inRaft bool
	last   uint64 // The highest decided slot at the last tap.
	served bool   // A request was decided since.
	leader int    // It has decided a slot without a rival, and has not crashed since. It is 0 for none.
	ballot uint64 // The leader's.
}

func (a *audience) look(t *testing.T, s Scene, taps []tapAfter) {
	t.Helper()
	standing := 0
	for n, server := range s.Servers {
		if server.Stands {
			standing++
		}
		if a.leader != 0 && a.leader != n+1 && server.Stands && server.Ballot >= a.ballot {
			require.Failf(t, "deposed", "Raft %v, taps %v: %s stands against p%d", a.inRaft, taps,
				server.Name, a.leader)
		}
		a.served = a.served || slices.ContainsFunc(server.Cells, func(c Cell) bool {
			return c.Decided && c.Slot > a.last && c.Value != noOp
		})
	}
	if standing == 1 && s.Leader != 0 && hasDecided(s.Servers[s.Leader-1]) {
		a.leader, a.ballot = s.Leader, s.Servers[s.Leader-1].Ballot
	}
}

// requireRecovery plays taps that leave a majority running. No leader may be deposed, and both protocols must
// decide a request within 30 s of virtual time.
func requireRecovery(t *testing.T, taps []tapAfter) {
	t.Helper()
	l := New()
	both := []*audience{{inRaft: false}, {inRaft: true}}
	pass := func(d time.Duration) {
		const step = 500 * time.Millisecond
		for ; d > 0; d -= step {
			l.Pass(min(d, step))
			for _, a := range both {
				a.look(t, l.Scene(a.inRaft), taps)
			}
		}
	}
	for _, tap := range taps {
		pass(time.Duration(tap.tenths) * time.Second / 10)
		l.Tap(tap.server)
		for _, a := range both {
			a.last, a.served = l.Scene(a.inRaft).Last, false
			if a.leader == tap.server {
				a.leader = 0
			}
		}
	}
	pass(30 * time.Second)
	for _, a := range both {
		require.True(t, a.served, "Raft %v, taps %v: %s", a.inRaft, taps, l.Scene(a.inRaft).Sentence)
	}
}

func TestTheLogRecoversAndKeepsItsLeader(t *testing.T) {
	for name, taps := range map[string][]tapAfter{
		"two rivals win by turns": {
			{10, 1}, {60, 5}, {100, 3}, {10, 2}, {10, 4}, {10, 3}, {100, 4}, {10, 5}, {20, 2}, {20, 1},
		},
		"a server has caught up, and cannot win": {
			{10, 1}, {210, 2}, {10, 3}, {10, 4}, {10, 5}, {10, 1}, {10, 3}, {10, 4},
		},
		"a leader has waited for a majority": {{10, 1}, {200, 3}, {10, 4}, {100, 4}},
		"two rounds have one number": {
			{13, 4},
			{9, 3},
			{56, 5},
			{8, 5},
			{11, 3},
			{6, 2},
			{12, 5},
			{17, 4},
			{32, 5},
			{16, 5},
			{10, 2},
			{17, 1},
			{103, 1},
		},
	} {
		t.Run(name, func(t *testing.T) { requireRecovery(t, taps) })
	}
}
