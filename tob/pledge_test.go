package tob_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/tob"
)

// pledger is an end with room for two clients. Stored says whether its host has a pledge.
type pledger struct {
	*end
	broken, stored bool
}

func newPledger(t *testing.T) *pledger {
	t.Helper()
	p := &pledger{end: newEnd(t, func(l *tob.Limits) { l.Clients = 2 })}
	p.Pledge = func() bool {
		p.stored = !p.broken
		return p.stored
	}
	return p
}

func (p *pledger) hear(m tob.Pledge, from ...process.ID) {
	for _, q := range from {
		p.Receive(q, m)
	}
	p.Launch()
}

func isMarked(c tob.Client) bool { return c.Number>>63 == 1 }

func TestClientsAreMarkedOnceAllHavePledged(t *testing.T) {
	p := newPledger(t)
	p.learn(1, batch(stranger(0), 1, "a"))
	p.Heard(2, omega.Progress{})
	require.Empty(t, p.sent(), "the table has room")

	p.learn(2, batch(stranger(1), 1, "b"))
	require.Contains(t, p.sent(), "p3 PLEDGE(given=false,byAll=false)")
	p.hear(tob.Pledge{}, 2)
	require.False(t, p.stored, "p3 may run an earlier build")
	p.Restarted(2)
	p.hear(tob.Pledge{}, 3)
	require.False(t, p.stored, "p2 may have gone back")

	p.broken = true
	p.hear(tob.Pledge{}, 2)
	p.Heard(2, omega.Progress{})
	require.Equal(t, []string{"p2 PLEDGE(given=false,byAll=false)"}, p.sent(), "the pledge is not durable")
	p.broken = false
	p.hear(tob.Pledge{Given: true}, 2)
	require.Contains(t, p.sent(), "p3 PLEDGE(given=true,byAll=false)")
	require.False(t, isMarked(p.Client()), "p3 can still go back")

	p.hear(tob.Pledge{Given: true}, 3)
	require.True(t, isMarked(p.Client()))
}

// Such a process has restarted or joined, and another one may be down.
func TestAProcessThatFindsTheRuleBegunPledgesAtOnce(t *testing.T) {
	byMessage := newPledger(t)
	byMessage.hear(tob.Pledge{Given: true, ByAll: true}, 2)
	byTable := newPledger(t)
	byTable.learn(1, batch(stranger(1<<63), 1, "a"))
	for _, p := range []*pledger{byMessage, byTable} {
		require.True(t, p.stored)
		require.True(t, isMarked(p.Client()))
	}
}

func TestWithoutAHostThatPledgesTheFirstRuleStays(t *testing.T) {
	e := newEnd(t, func(l *tob.Limits) { l.Clients = 2 })
	e.Receive(2, tob.Pledge{Given: true, ByAll: true})
	e.learn(1, slices.Concat(batch(stranger(0), 1, "a"), batch(stranger(1), 1, "b")))
	require.Empty(t, e.sent())
	require.False(t, isMarked(e.Client()))
}
