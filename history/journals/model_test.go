package journals

import (
	"math/rand/v2"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"paxon/history/internal/order"
)

// TestPiecesKeepVerdicts compares the check in pieces with Porcupine's check of the whole history.
func TestPiecesKeepVerdicts(t *testing.T) {
	verdicts := map[bool]int{}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 0))
		steps := overlapping(r, 1+r.IntN(20))
		for range r.IntN(3) {
			a, b := &steps[r.IntN(len(steps))], &steps[r.IntN(len(steps))]
			a.Call, a.Return = b.Call, b.Return
			b.Output = b.Output.(int) + r.IntN(5)/4
		}
		want := porcupine.CheckOperations(model(place{}, nil, order.NewClock(0)), steps)
		verdicts[want]++
		p := pieces(steps, order.NewClock(0))
		for _, p.Size = range []int{1, 2 + r.IntN(8)} {
			got, _, _ := p.Check()
			require.Equal(t, want, got, "seed %d, pieces of %d", seed, p.Size)
		}
	}
	require.Greater(t, min(verdicts[true], verdicts[false]), 500, verdicts)
}

// overlapping is a correct history of n commands and reads.
func overlapping(r *rand.Rand, n int) (steps []porcupine.Operation) {
	length := 0
	for now := range int64(n) {
		o := &Operation{Kind: Read}
		if r.IntN(2) == 0 {
			o.Kind = Do
			length++
		}
		steps = append(steps, porcupine.Operation{
			Input: o, Output: length, Call: now - r.Int64N(4), Return: now + r.Int64N(4),
		})
	}
	return steps
}
