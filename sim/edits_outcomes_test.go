package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

// Without the late outcome, a run may kill p6 for good, and so leave the target without a quorum.
func TestARemovalOfALeaverAndANewcomerMayFollowTheReplacement(t *testing.T) {
	newcomers := []process.ID{4, 5, 6}
	c := tob.Configuration{
		Members: []process.ID{1, 2, 3}, Learners: newcomers, Target: newcomers,
		Limits: tob.Agreed{Window: 1, ClientIdle: 64, Clients: 9},
	}
	all := outcomes(tob.Edit{Remove: []process.ID{1, 5}}, c)
	require.Len(t, all, 2)
	require.Equal(t, []process.ID{4, 6}, all[1].Goal())
}
