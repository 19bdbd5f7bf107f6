package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/seasons"
)

// one is one message by one process, which leads; two is one each by two that may both
// lead, in a single instance.
func one(crashes int) explore.BroadcastBounds {
	return explore.BroadcastBounds{
		Processes: 3, Broadcasts: []int{1}, Elections: []int{1}, Rounds: 1, Instances: 2,
		Crashes: crashes, Recoveries: crashes,
	}
}

func two() explore.BroadcastBounds {
	b := one(0)
	b.Instances = 1
	b.Broadcasts, b.Elections = []int{1, 1}, []int{1, 1}
	return b
}

func TestAProcessThatIsHandedMessagesIsNotLikeAnIdleOne(t *testing.T) {
	b := one(0)
	require.Len(t, explore.Broadcast(seasons.Paxos(), b).Symmetric, 2)
	b.Handed = 2
	require.NotContains(t, explore.Broadcast(seasons.Paxos(), b).Symmetric, b.Handed)
}

func TestFewStatesOfBroadcastArePinned(t *testing.T) { pinnedBroadcast(t, 0, fewStates) }

func pinnedBroadcast(t *testing.T, least, most uint64) {
	t.Helper()
	for _, pinned := range []struct {
		variant             string
		bounds              explore.BroadcastBounds
		states, transitions uint64
	}{
		{"crash-stop", one(1), 128, 720},
		{"crash-stop", two(), 36912, 371036},
		{"paxos", one(1), 9586, 35890},
		{"paxos", two(), 138971, 473095},
		{"winter", one(1), 1838, 16938},
		{"fall", one(1), 9586, 35890},
	} {
		if pinned.states < least || pinned.states > most {
			continue
		}
		r := search(t, explore.Config{
			Model:      explore.Broadcast(variant(t, pinned.variant), pinned.bounds),
			Reductions: explore.AllReductions(),
		})
		require.Nil(t, r.Violation)
		require.Empty(t, r.Cut)
		require.Empty(t, r.Never)
		require.Equal(t, []uint64{pinned.states, pinned.transitions},
			[]uint64{r.States, r.Transitions}, "%s %+v", pinned.variant, pinned.bounds)
	}
}
