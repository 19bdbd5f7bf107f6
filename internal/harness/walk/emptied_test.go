package walk

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
)

// startEmptied breaks a rule of the manual, so no drawn walk has it as a step. The voter p4 starts on an
// empty directory and meets p3. Then p1, which cannot reach p4, tells p3 of the promotion.
func startEmptied(o *operator) {
	emptied := o.hosts[4]
	o.crash(o.cluster.Kill, 2, 4)
	require.NoError(o.t, o.cluster.Files(4).RemoveAll("p4"))
	o.tend(Step{Do: Cut, P: 1, Q: 4})
	o.start(o.hosts[3])
	o.start(emptied)
	<-time.After(glance)
	o.start(o.hosts[1])
	<-time.After(glance)
	require.Error(o.t, o.write(o.hosts[3], 0), "p3 has no quorum")
	require.ErrorAs(o.t, o.cluster.AwaitEnd(4), new(*node.LostDirectoryError))
	emptied.release()
	emptied.gone = true
	o.mend()
}

func TestAnEmptiedVoterMeetsAMemberThatHasMissedItsPromotion(t *testing.T) {
	before := []Step{
		{Do: Add, P: 4, N: Late},
		{Do: Stop, P: 3},
		{Do: Start, P: 4},
		{Do: Learn, P: 1, N: Known},
		{Do: Stop, P: 1},
	}
	after := []Step{{Do: Start, P: 2}, {Do: Replace, P: 4, Q: 5}}
	steps := slices.Concat(before, after)
	for _, subject := range everything {
		t.Run(string(subject), func(t *testing.T) {
			setting := Setting{Subject: subject, Founders: 3}
			taken := 0
			played, failure := play(t, setting, func(o *operator) (Step, bool) {
				switch taken {
				case len(before):
					startEmptied(o)
				case len(steps):
					return Step{}, false
				}
				taken++
				return steps[taken-1], true
			})
			require.Nil(t, failure, "%v", played)
			require.Equal(t, steps, played.Steps)
		})
	}
}
