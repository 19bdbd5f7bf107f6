package retention

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
)

// absentee is a history with its retention. One process has delivered it only up to an instance.
type absentee struct {
	*Retention
	hook                 *logtest.Hook
	oldest, stable, next register.Instance
}

// window is how many instances a process may lack that only waits for decisions.
const window = 16

func newAbsentee(keep, absent int64) *absentee {
	log, hook := logtest.NewNullLogger()
	a := &absentee{New(keep, absent, window, log), hook, 1, 1, 1}
	a.History, a.Slowest = a, func() (process.ID, register.Instance) { return 3, a.stable }
	return a
}

func (a *absentee) Next() register.Instance { return a.next }

func (a *absentee) Truncate(below register.Instance) register.Instance {
	return a.Drop(min(below, a.stable))
}

func (a *absentee) Drop(below register.Instance) register.Instance {
	a.oldest = max(a.oldest, below)
	return a.oldest
}

// deliver adds batches. Without RetainBytes, the program truncates everything after each.
func (a *absentee) deliver(batches, bytes int) {
	for range batches {
		a.Add(a.next, bytes)
		a.next++
		if a.Retain(); a.keep == 0 {
			a.Retention.Truncate(a.next)
		}
	}
}

// logged returns the levels of the entries about p3 since the last call.
func logged(hook *logtest.Hook) (levels []logrus.Level) {
	for _, e := range hook.AllEntries() {
		if e.Data["peer"] == "p3" {
			levels = append(levels, e.Level)
		}
	}
	hook.Reset()
	return levels
}

// Batches of any size are delivered while a process that is behind catches up now and then. At least
// RetainBytes are kept, and not much more once it has caught up.
func TestRetentionKeepsWhatItSays(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	const keep = 10_000
	for _, every := range []register.Instance{1, 1000} {
		a, before := newAbsentee(keep, 0), []int64{0, 0} // By instance: the bytes before it.
		for a.next < 20_000 {
			a.stable = max(a.next/every*every, 1)
			a.deliver(1, r.IntN(500))
			before = append(before, a.total)
			kept := a.total - before[a.oldest]
			require.GreaterOrEqual(t, kept, min(keep, a.total))
			if a.stable+1 == a.next {
				require.LessOrEqual(t, kept, int64(keep+keep/precision+500))
			}
		}
	}
}

// A process stays behind, twice. The log warns before the limit, the history stops growing there, and the log
// says so once.
func TestTheLimitForAnAbsentProcess(t *testing.T) {
	for _, c := range []struct{ keep, absent int }{
		{100, 100}, {100, 500}, {1000, 40}, {1, 20_000}, {0, 100},
	} {
		a, limit := newAbsentee(int64(c.keep), int64(c.absent)), c.keep+c.absent
		for range 2 {
			a.deliver(c.keep+c.absent/2-1, 1)
			require.Empty(t, logged(a.hook), c)
			a.deliver(c.absent/4+1, 1)
			require.Equal(t, []logrus.Level{logrus.WarnLevel}, logged(a.hook), c)
			a.deliver(c.absent/4, 1)
			require.LessOrEqual(t, a.oldest, a.stable, c)
			a.deliver(5*limit, 1)
			require.Equal(t, []logrus.Level{logrus.ErrorLevel}, logged(a.hook), c)
			require.GreaterOrEqual(t, int(a.next-a.oldest), limit, c)
			require.LessOrEqual(t, int(a.next-a.oldest), limit+int(a.step)+limit/1000, c)
			require.LessOrEqual(t, len(a.samples), maxSamples)
			a.stable = a.next // It has caught up at another process.
		}
	}
}

func TestWithoutALimitTheLogWarns(t *testing.T) {
	const size = 1 << 20
	for _, keep := range []int64{0, heldWorth} {
		a := newAbsentee(keep, 0)
		a.deliver(1000, size)
		require.EqualValues(t, 1, a.oldest)
		require.Equal(t, slices.Repeat([]logrus.Level{logrus.WarnLevel}, 4), logged(a.hook), "64 to 512 MiB")
		held, p := a.Held()
		require.Equal(t, []any{1000*size - keep, process.ID(3)}, []any{held, p})
		a.stable = a.next
		a.deliver(1, size)
		require.Greater(t, int(a.oldest), 900)
	}
}

func TestAProcessThatMayLeadIsNotLeftBehind(t *testing.T) {
	a := newAbsentee(10, 10)
	a.deliver(window, 1000)
	require.EqualValues(t, 1, a.oldest)
	a.deliver(1, 1000)
	require.EqualValues(t, 2, a.oldest)
}

func TestTheLimitDropsOnlyWhatIsAskedFor(t *testing.T) {
	for absent, first := range map[int64]int{0: 1, 10: 5, math.MaxInt64: 1} {
		a := newAbsentee(0, absent)
		for ; a.next < 100; a.next++ {
			a.Add(a.next, 100)
			a.Retain()
		}
		require.EqualValues(t, 1, a.oldest)
		require.EqualValues(t, first, a.Retention.Truncate(5))
	}
}

func TestTheNewestBytesBeginAtASampleThatHasJustAsMany(t *testing.T) {
	var s sizes
	s.Add(1, 10)
	s.Add(2, 10)
	require.EqualValues(t, 2, s.newest(10))
}

func TestSamplesOfSizesAreAStepApart(t *testing.T) {
	s := sizes{step: 10}
	for l := range register.Instance(110) {
		s.Add(l+1, 1)
	}
	require.Len(t, s.samples, 11)
}

// A liar says for ever that it has delivered nothing.
func TestALiarHoldsNoMoreThanAbsentBytes(t *testing.T) {
	const batch = 8 << 20
	for _, keep := range []int64{0, 4 * batch} {
		a := newAbsentee(keep, 0)
		a.Distrust()
		a.deliver(1000, batch)
		require.InDelta(t, keep+byzantineAbsent, int64(a.next-a.oldest)*batch, heldWorth)
	}
}
