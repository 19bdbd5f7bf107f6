package node

import (
	"errors"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// absentee is a history with its retention. One process has delivered it only up to an instance.
type absentee struct {
	retention
	hook                 *logtest.Hook
	oldest, stable, next register.Instance
}

func newAbsentee(keep, absent int64) *absentee {
	log, hook := logtest.NewNullLogger()
	a := &absentee{newRetention(keep, absent, seasons.DefaultOptions(), log), hook, 1, 1, 1}
	a.history, a.slowest = a, func() (process.ID, register.Instance) { return 3, a.stable }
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
		a.add(a.next, bytes)
		a.next++
		if a.retain(); a.keep == 0 {
			a.truncate(a.next)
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
		held, p := a.held()
		require.Equal(t, []any{1000*size - keep, process.ID(3)}, []any{held, p})
		a.stable = a.next
		a.deliver(1, size)
		require.Greater(t, int(a.oldest), 900)
	}
}

func TestAProcessThatMayLeadIsNotLeftBehind(t *testing.T) {
	a := newAbsentee(10, 10)
	a.deliver(int(seasons.DefaultOptions().Limits.Window), 1000)
	require.EqualValues(t, 1, a.oldest)
	a.deliver(1, 1000)
	require.EqualValues(t, 2, a.oldest)
}

func TestTheLimitDropsOnlyWhatIsAskedFor(t *testing.T) {
	for absent, first := range map[int64]int{0: 1, 10: 5, math.MaxInt64: 1} {
		a := newAbsentee(0, absent)
		for ; a.next < 100; a.next++ {
			a.add(a.next, 100)
			a.retain()
		}
		require.EqualValues(t, 1, a.oldest)
		require.EqualValues(t, first, a.truncate(5))
	}
}

// The history from before a restart counts towards the limit of Truncate.
func TestTheLimitOutlastsARestart(t *testing.T) {
	const size = 10_000
	c := newCluster(t, 3, "paxos", func(c *Config) {
		c.AbsentBytes, c.Options.Limits.CheckpointBatches = 24*size, 2
	})
	c.foundAndOpen(1, 2)
	at := c.broadcast(1, slices.Repeat([]string{large("", size)}, 40)...)
	c.close(1, 2)
	c.open(1)
	c.until(1, func(s Status) bool { return s.HeldBytes > 0 })
	require.InDelta(t, 40*size, c.status(1).HeldBytes, size)
	first, err := c.nodes[1].Truncate(c.ctx, math.MaxUint64)
	require.NoError(t, err)
	require.GreaterOrEqual(t, first, at[40-24-24/precision].Instance)
	require.LessOrEqual(t, first, at[40-24].Instance)
}

// Winter reports nothing as durable. Its status names the process that is down nevertheless.
func TestTheLimitInWinter(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "winter", func(c *Config) {
		c.RetainBytes, c.AbsentBytes, c.Options.Limits.CheckpointBatches = 100, 1<<20, 2
	})
	c.open()
	c.close(3)
	c.broadcast(1, large("", 1000))
	c.until(1, func(s Status) bool { return s.HeldFor == 3 })
	c.open(3)
	c.until(1, func(s Status) bool { return s.HeldBytes == 0 })
}

// Three processes drop their history by themselves, and use its files again.
func TestHistoryIsRetained(t *testing.T) {
	t.Parallel()
	const keep = 1 << 20
	c := newCluster(t, 3, "paxos", func(c *Config) {
		c.RetainBytes = keep
		c.Storage.SegmentBytes = 1 << 20
		c.Options.Limits.CheckpointBytes = 1 << 18
	})
	c.open()
	n := c.nodes[1]
	payload := make([]byte, 32<<10)
	first := register.Instance(1)
	for i := 0; first == 1 || i < 200; i++ {
		_, err := n.Broadcast(c.ctx, payload)
		require.NoError(t, err)
		first, _ = n.Bounds()
	}
	_, err := n.Cursor(tob.Position{}).Next()
	var truncated *TruncatedError
	require.ErrorAs(t, err, &truncated)
	// Earlier messages may still become durable now, and more of the history be dropped. The reader then
	// continues where the error says.
	deliveries, err := n.Cursor(tob.Position{Instance: first}).Next()
	for errors.As(err, &truncated) {
		require.Greater(t, truncated.First, first, "it is there, and is called truncated")
		first = truncated.First
		deliveries, err = n.Cursor(tob.Position{Instance: first}).Next()
	}
	require.NoError(t, err)
	require.NotEmpty(t, deliveries)
	segments, err := filepath.Glob(filepath.Join(c.configs[1].Dir, "log", "*"))
	require.NoError(t, err)
	size := int64(0)
	for _, s := range segments {
		info, err := os.Stat(s)
		require.NoError(t, err)
		size += info.Size()
	}
	require.Less(t, size, int64(12*keep), "200 messages of 32 KiB were broadcast, and more")
}
