//go:build long

package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
)

// A round that begins anew does not tell which value is proposed in it; what is proposed counts.
func TestAsPrintedWithoutCrashes(t *testing.T) {
	r := search(t, explore.Config{
		Model: explore.Consensus(variant(t, "paxos"), explore.Bounds{
			Processes: 3, Rounds: []int{2}, Instances: 1, AsPrinted: true,
		}),
		Reductions: explore.AllReductions(), Twins: true,
	})
	require.Nil(t, r.Violation)
	require.Empty(t, r.Cut)
}

// Two states that are one by symmetry have the same future.
func TestSymmetricStatesHaveOneFuture(t *testing.T) {
	for _, name := range []string{"crash-stop", "winter"} {
		c := explore.Config{
			Model: explore.Consensus(variant(t, name), explore.Bounds{
				Processes: 4, Rounds: []int{1}, Instances: 1, Crashes: 1, Recoveries: 1,
			}),
			Reductions: explore.AllReductions(),
		}
		require.Empty(t, explore.Asymmetry(c))
	}
	m := model(func(h *explore.Host) explore.Part {
		return &toy{receive: func(t *toy, _ process.ID, _ process.Message) {
			if t.Heard = append(t.Heard, "a")[:min(len(t.Heard)+1, 2)]; len(t.Heard) == 2 && h.Self() == 3 {
				explore.Links[string](h).Send(1, "it is I")
			}
		}}
	})
	m.Processes, m.Symmetric, m.Calls = 3, []process.ID{2, 3}, make([][]explore.Call, 3)
	m.Calls[0] = []explore.Call{{Name: "tell both", Do: func(h *explore.Host) {
		explore.Links[string](h).Send(2, "a")
		explore.Links[string](h).Send(3, "a")
	}}}
	require.NotEmpty(t, explore.Asymmetry(explore.Config{
		Model: m, Reductions: explore.AllReductions(),
	}))
}
