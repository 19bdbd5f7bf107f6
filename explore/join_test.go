package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/internal/steward"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

func TestTheSearchFindsANumberThatIsGivenTwice(t *testing.T) {
	v := seasons.Paxos()
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		steward.Of(h).Plan = func(e tob.Edit) tob.Edit { // The steward forgets the learners.
			return tob.Edit{Learn: []process.ID{3}, Labels: map[process.ID]tob.Label{3: e.Labels[e.Learn[0]]}}
		}
		return broadcast(h, parts)
	}
	b := explore.EditBounds{Founders: 2, Window: 1}
	b.Processes, b.Elections, b.Rounds, b.Instances = 4, []int{0, 1}, 1, 2
	c := explore.Config{Model: explore.Join(v, b), Reductions: explore.AllReductions(), Workers: 1}
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.NotNil(t, r.Violation)
	require.Equal(t, explore.Numbered, r.Violation.Property)
}
