package pool

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// The lineup grows and shrinks in turns, beside a plain slice.
func TestALineupKeepsItsOrderWithinTwiceItsRoom(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 6))
	var u lineup
	var want []*row
	for step := range 20_000 {
		if len(want) == 0 || r.IntN(6) < 1+step/1000%2*2 {
			want = append(want, &row{})
			u.push(want[len(want)-1])
			continue
		}
		i := r.IntN(len(want)) * r.IntN(2)
		e := want[i]
		if want = slices.Delete(want, i, i+1); r.IntN(2) == 0 {
			want = append(want, e)
			u.moveToBack(e)
		} else {
			u.remove(e)
		}
		require.True(t, slices.Equal(want, slices.Collect(u.all)), "step %d", step)
		require.LessOrEqual(t, len(u.rows), max(len(want), 2*len(want)-8))
		require.True(t, len(want) == 0 || u.rows[0] == want[0])
	}
}
