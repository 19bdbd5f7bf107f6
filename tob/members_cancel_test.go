package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

// removingSecond has a configuration in force that waits to remove p2.
func removingSecond(t *testing.T) *end {
	t.Helper()
	e, c := newEnd(t), ofEpoch(1)
	c.Members, c.Target = ids{1, 2, 3}, ids{1, 3}
	e.enact(c)
	return e
}

func TestAMemberCountsForARemovalOnceItHasReachedItsConfiguration(t *testing.T) {
	for next, amends := range map[uint64]int{2: 0, 3: 1} {
		e := removingSecond(t)
		e.heard(3, next)
		e.Edit(tob.Edit{Add: ids{4}}, func(tob.Configuration, error) {})
		e.lead(2)
		require.Len(t, e.sent(), amends)
	}
}

func TestALeaderThatNeedsAMajorityWaitsForHeartbeatsBeforeItRejects(t *testing.T) {
	e := removingSecond(t)
	e.Editing.Hears = func() ids { return ids{1} }
	e.Edit(tob.Edit{Add: ids{4}}, func(tob.Configuration, error) { t.Error("the edit has ended") })
	e.lead(1)
	require.Empty(t, e.consensus.take())
}
