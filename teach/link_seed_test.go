package teach_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
)

// The messages of a lease show the time, whose origin follows from the seed.
func TestALinkKeepsTheClocksOfARecordedRun(t *testing.T) {
	const events = 300
	v, err := catalog.ByName("lease=20ms")
	require.NoError(t, err)
	schedule := sim.NewSchedule(v, "", 3)
	schedule.Seed, schedule.Duration = math.MaxUint64, sim.DefaultConfig(v, 3).Duration
	run, err := teach.Library{}.Open(schedule)
	require.NoError(t, err)
	run.Seek(events)

	link, err := teach.ParseLink(teach.Fragment(run.Link()))
	require.NoError(t, err)
	followed, err := teach.Library{}.Follow(link)
	require.NoError(t, err)
	require.Equal(t, link.Hash, followed.Hash())

	link.Schedule.Seed = 0
	other, err := teach.Library{}.Follow(link)
	require.NoError(t, err)
	require.NotEqual(t, link.Hash, other.Hash())
}
