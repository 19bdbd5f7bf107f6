//go:build unix

package logqueue

import (
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"
)

type writer func() error

func (w writer) Write(p []byte) (int, error) { return len(p), w() }

func queued(w writer) (Logger, *test.Hook) {
	to, seen := test.NewNullLogger()
	to.SetOutput(w)
	return Own(to), seen
}

func TestABlockedLogLosesItsOldestLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		flows := make(chan struct{})
		log, seen := queued(func() error { <-flows; return nil })
		q, begun := log.Queue, time.Now()
		log.Info("first")
		synctest.Wait()
		for i := range 100 {
			log.WithField("long", strings.Repeat("x", Bytes/11)).Info(i)
		}
		require.Zero(t, time.Since(begun), "virtual time")
		require.EqualValues(t, 90, q.Dropped())
		q.Settle()
		q.Settle()
		require.Equal(t, settleTime, time.Since(begun), "virtual time")

		close(flows)
		q.Drain()
		all := seen.AllEntries()
		require.Len(t, all, 12)
		require.EqualValues(t, 90, all[1].Data["lines"])
		for i, e := range all[2:] {
			require.Equal(t, []any{strconv.Itoa(90 + i), begun}, []any{e.Message, e.Time})
		}
	})
}

func TestDrainGivesUpOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		flows := make(chan struct{})
		defer close(flows)
		log, _ := queued(func() error { <-flows; return nil })
		begun := time.Now()
		for range 3 {
			log.Info("stopping")
			log.Queue.Drain()
		}
		require.Equal(t, drainTime+lastTime, time.Since(begun), "virtual time")
	})
}

func TestASlowLogGetsTheLastLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log, seen := queued(func() error { <-time.After(150 * time.Millisecond); return nil })
		for range 500 {
			log.Info("noise")
		}
		log.Error("why it ends")
		log.Queue.Drain()
		require.Equal(t, "why it ends", seen.LastEntry().Message)
		require.EqualValues(t, 501+1, len(seen.AllEntries())+int(log.Queue.Dropped()), "with the notice")
	})
}

func TestFailedWritesAreCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var open atomic.Bool
		log, seen := queued(func() error { return map[bool]error{false: io.ErrClosedPipe}[open.Load()] })
		for range 3 {
			log.Info("lost")
		}
		log.Queue.Drain()
		seen.Reset()
		open.Store(true)
		log.Info("written")
		log.Queue.Drain()
		require.Len(t, seen.AllEntries(), 2)
		require.EqualValues(t, 3, log.Queue.Dropped())
		require.EqualValues(t, 3, seen.AllEntries()[0].Data["lines"])
	})
}

func TestLevelsAndFieldsAreThoseOfTheCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		to, seen := test.NewNullLogger()
		log := Wrap(to.WithField("program", "mine"))
		q := log.Queue
		require.Same(t, q, Wrap(log.WithField("more", 1)).Queue)
		require.NotSame(t, q, Wrap(to).Queue)

		log.Debug("hidden")
		to.SetLevel(logrus.DebugLevel)
		list, table := []int{1}, map[int]int{1: 1}
		log.WithFields(logrus.Fields{"list": list, "table": table}).Debug("shown")
		list[0], table[1] = 2, 2
		q.SetLevel(logrus.ErrorLevel, func() { log.Info("announced") })
		all := seen.AllEntries()
		require.Len(t, all, 2)
		require.Equal(t, logrus.Fields{"program": "mine", "list": []int{1}, "table": map[int]int{1: 1}},
			all[0].Data)

		log.Logger.SetLevel(logrus.InfoLevel)
		log.Info("shown again")
		q.Drain()
		require.Equal(t, "shown again", seen.LastEntry().Message)
	})
}

// The child logs to a closed pipe, and then writes to it by itself.
func TestOnlyTheLogSurvivesAClosedPipe(t *testing.T) {
	const variable = "LOGQUEUE_CHILD"
	if os.Getenv(variable) != "" {
		log := Wrap(logrus.New())
		log.Info("lost")
		require.Eventually(t, func() bool {
			pipes.mu.Lock()
			defer pipes.mu.Unlock()
			log.Queue.mu.Lock()
			defer log.Queue.mu.Unlock()
			return !log.Queue.running && pipes.writers == 0
		}, time.Minute, time.Millisecond)
		_, _ = os.Stdout.WriteString("alive")
		_, _ = os.Stderr.WriteString("the end")
		return
	}
	r, w, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, r.Close())
	self, err := os.Executable()
	require.NoError(t, err)
	c := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$")
	c.Env, c.Stderr = append(os.Environ(), variable+"=1"), w
	out, err := c.Output()
	require.ErrorContains(t, err, "broken pipe")
	require.Equal(t, "alive", string(out))
	require.NoError(t, w.Close())
}
