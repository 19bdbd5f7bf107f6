package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// damaged is a worker that cannot read instance 6.
type damaged struct{ *working }

func (damaged) Unreadable() [][2]register.Instance { return [][2]register.Instance{{6, 6}} }

func newDamaged(applied register.Instance) *working {
	w := newWorking(nil)
	w.progress.Next, w.part.worker = applied, damaged{w}
	return w
}

func (w *working) report() (r Report) {
	w.tick()
	for _, s := range w.net.Take() {
		if m, is := s.Message.(Report); is {
			r = m
		}
	}
	return r
}

func TestTheHistoryBeginsBehindDamageThatIsApplied(t *testing.T) {
	w := newDamaged(8)
	require.Equal(t, Report{First: 7, Next: 8, Applied: 8}, w.report())
	require.Equal(t, []string{"snapshot"}, w.take(), "a restart would need the batch")
	require.False(t, w.part.Lacks())
}

func TestAnApplierThatWaitsForDamageNeedsALaterImage(t *testing.T) {
	require.False(t, newDamaged(5).part.Lacks(), "it is not there yet")
	w := newDamaged(6)
	require.Equal(t, Report{First: 6, Next: 6, Applied: 6}, w.report())
	require.False(t, w.part.hasState(1, 8))
	require.Equal(t, []string{"snapshot"}, w.take())
	w.written()
	w.hear(Report{First: 6, Next: 6, Applied: 6}, 2)
	w.hear(Report{First: 7, Next: 7, Applied: 7}, 3) // It waits for the next batch.
	w.tick()
	require.Equal(t, []process.ID{3}, receivers[Want](w))
	w.images = append(w.images, state.Base{Next: 7})
	w.tick()
	require.Equal(t, []string{"restore"}, w.take())
}
