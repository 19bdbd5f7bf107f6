package failover_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/omega/failover"
)

// Processes of different builds exchange these bytes, so they must not change.
func TestStandingFormat(t *testing.T) {
	require.Equal(t, "failover", failover.Extra)
	left := func(cause omega.Cause) failover.Standing {
		return failover.Standing{Left: failover.Departure{Process: 9, Cause: cause}}
	}
	for _, c := range []struct {
		standing failover.Standing
		bytes    []byte
	}{
		{failover.Standing{}, []byte{0, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Early: true}, []byte{1, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Resigned: true}, []byte{2, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Rallies: true}, []byte{4, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Silent: true}, []byte{8, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Congested: true}, []byte{16, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Receives: true}, []byte{32, 0, 0, 0, 0, 0, 0}},
		{failover.Standing{Doubts: 3, Probe: 300, Answer: 5}, []byte{0, 3, 0xac, 0x02, 5, 0, 0, 0}},
		{left(omega.Outranked), []byte{0, 0, 0, 0, 9, 0, 0}},
		{left(omega.Resigned), []byte{0, 0, 0, 0, 9, 1, 0}},
		{left(omega.Disconnected), []byte{0, 0, 0, 0, 9, 2, 0}},
		{left(omega.Silent), []byte{0, 0, 0, 0, 9, 3, 0}},
		{left(omega.TimedOut), []byte{0, 0, 0, 0, 9, 4, 0}},
		{left(omega.Unfit), []byte{0, 0, 0, 0, 9, 5, 0}},
		{
			failover.Standing{Records: []failover.Record{
				{Process: 2, Times: 3, Demerits: 4}, {Process: 5, Times: 6, Demerits: 7, Pardoned: true},
			}},
			[]byte{0, 0, 0, 0, 0, 0, 2, 2, 3, 4, 0, 5, 6, 7, 1},
		},
	} {
		require.Equal(t, c.bytes, c.standing.Bytes())
		later := append(slices.Clone(c.bytes), 0xff) // A later build may add flags, and append bytes.
		later[0] |= 64
		for _, b := range [][]byte{c.bytes, later} {
			parsed, ok := failover.ParseStanding(b)
			require.True(t, ok, b)
			require.Equal(t, c.standing, parsed)
		}
		_, ok := failover.ParseStanding(c.bytes[:len(c.bytes)-1])
		require.False(t, ok, c.bytes)
	}
}
