package lag

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
)

func TestOffsetsFollowTheLengthOfInstances(t *testing.T) {
	const first, short, long, step, each = 1000, 10, 500, 1000, 100 * mostMarks
	var o offsets
	require.Zero(t, o.before(first))
	for i := range register.Instance(2 * each) {
		o.add(first+i, []int{short, long}[i/each], step)
	}
	require.LessOrEqual(t, len(o.marks), mostMarks)
	require.Zero(t, o.before(first))
	require.EqualValues(t, each*(short+long), o.before(first+3*each), "an instance that is not delivered")
	require.EqualValues(t, each*(short+long)-7*long, o.before(first+2*each-7))
	require.Negative(t, o.before(1), "an earlier incarnation has delivered it")
	for l := register.Instance(1); l < first+2*each; l += 97 {
		require.Less(t, o.before(l), o.before(l+1), "L%d", l)
	}
}

func TestOffsetsGoOnBehindASnapshot(t *testing.T) {
	var o offsets
	o.add(1, 5, 1)
	o.add(100, 7, 1)
	require.EqualValues(t, 12, o.before(101))
	require.EqualValues(t, 5, o.before(100))
	require.EqualValues(t, 5-7, o.before(99))
}
