package redis_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/allocated"
	"paxon/internal/harness/redistest"
	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

const (
	roomValue  = 256 << 10
	roomAnswer = 1 << 20
)

// eachRoom runs a test on both kinds of engine. The hash h and the connection's name are long.
//
// The test begins once the engine is idle. The long hash fills a segment of the log, and the storage then
// prepares the next one in the background. On a disk in memory that takes a megabyte, which would be counted.
func eachRoom(t *testing.T, test func(*testing.T, *redistest.Client)) {
	t.Helper()
	for _, name := range []string{"memory", "ordered"} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var engine kv.Engine = kvtest.NewMemory()
				if name == "ordered" {
					engine = openOrdered(t, 1)[0]
				}
				c := redistest.Dial(t, "", redigo.DialNetDial(redis.Piped(t, redis.Config{
					Engine: engine, Expiry: kv.NewExpiry(engine, time.Second, quiet()), Logger: quiet(),
					Timeout: patience, Limits: redis.Limits{Value: 2 * roomValue, Answer: roomAnswer},
				})))
				long := strings.Repeat("x", roomValue)
				require.NoError(t, c.Do("HSET", "h", "f", long).Err())
				require.NoError(t, c.Do("CLIENT", "SETNAME", long).Err())
				synctest.Wait()
				test(t, c)
			})
		})
	}
}

// exec sends commands as a transaction, and returns the answer to each.
func exec(t *testing.T, c *redistest.Client, commands ...[]any) []any {
	t.Helper()
	done := c.Transaction(commands...)
	require.NoError(t, done.Err())
	answers := done.Val().([]any)
	require.Len(t, answers, len(commands))
	return answers
}

func hmget(times int) []any { return append([]any{"hmget", "h"}, slices.Repeat([]any{"f"}, times)...) }

// TestALongAnswerIsNotBuilt shows KR4. Each request asks for 250 MiB.
func TestALongAnswerIsNotBuilt(t *testing.T) {
	eachRoom(t, func(t *testing.T, c *redistest.Client) {
		t.Helper()
		assert.Less(t, allocated.By(func() {
			assert.ErrorContains(t, c.Do(hmget(1000)...).Err(), "ask for less")
		}), 4*roomAnswer)
		for _, command := range [][]any{{"client", "getname"}, {"client", "info"}, {"client", "list"}} {
			assert.Less(t, allocated.By(func() {
				answers := exec(t, c, slices.Repeat([][]any{command}, 1000)...)
				assert.IsType(t, "", answers[2])
				assert.Contains(t, fmt.Sprint(answers[4]), "this answer is left out")
			}), 32*roomAnswer, command)
		}
		answers := exec(t, c, slices.Repeat([][]any{{"command"}}, 500)...)
		assert.IsType(t, []any{}, answers[0])
		assert.Contains(t, fmt.Sprint(answers[499]), "this answer is left out")
		assert.NoError(t, c.Do(hmget(3)...).Err(), "the next answer has all the room")
	})
}

// TestExecTellsWhatHasTakenEffect shows KR3: no error hides a change, and so makes a client repeat it.
func TestExecTellsWhatHasTakenEffect(t *testing.T) {
	eachRoom(t, func(t *testing.T, c *redistest.Client) {
		t.Helper()
		incr := []any{"hincrby", "h", "n", 1}
		answers := exec(t, c, hmget(5), incr)
		assert.Contains(t, fmt.Sprint(answers[0]),
			"ERR the transaction was carried out, but this answer is left out")
		assert.EqualValues(t, 1, answers[1])

		// These leave no byte of room.
		echo := []any{"echo", strings.Repeat("x", 70)}
		full := slices.Concat([][]any{hmget(3)}, slices.Repeat([][]any{echo}, 4000))
		answers = exec(t, c, append(full, []any{"hincrbyfloat", "h", "n", 0.5})...)
		assert.Contains(t, fmt.Sprint(answers[len(answers)-2]), "left out")
		assert.Equal(t, "1.5", answers[len(answers)-1], "a short answer always has room")
	})
}

func TestAChangeWithALongAnswerSaysThatItIsDone(t *testing.T) {
	c := dial(t, start(t, func(c *redis.Config) { c.Limits.Answer = 1000 }))
	require.NoError(t, c.Do("SET", "a", strings.Repeat("x", 2000)).Err())
	assert.ErrorContains(t, c.Do("GETDEL", "a").Err(), "ERR the command was carried out")
	assert.Zero(t, c.Do("EXISTS", "a").Int())
}

// weighing is an engine that adds up the items of each pipeline.
type weighing struct {
	kvtest.Transactional
	mu                  sync.Mutex
	heaviest, pipelines int
}

func (w *weighing) BeginAll(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	outcomes, err := w.Transactional.BeginAll(ctx, steps)()
	size := 0
	for _, o := range outcomes {
		for _, item := range o.Items {
			size += len(item.Value)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.heaviest, w.pipelines = max(w.heaviest, size), w.pipelines+1
	return func() ([]kv.Outcome, error) { return outcomes, err }
}

// weigh sends commands in one piece, and returns the bytes of the heaviest pipeline, and their number.
func weigh(t *testing.T, commands string) (heaviest, pipelines int) {
	t.Helper()
	w := &weighing{Transactional: kvtest.NewTransactional()}
	server := start(t, func(c *redis.Config) { c.Engine, c.Limits.Value, c.Timeout = w, 2<<20, patience })
	conn, in := raw(t, server)
	write(t, conn, commands)
	for range strings.Count(commands, "\n") {
		require.NotContains(t, line(t, in), "ERR")
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.heaviest, w.pipelines
}

// TestAPipelineHoldsFewCopies shows KR4 for short commands that each copy a long value.
func TestAPipelineHoldsFewCopies(t *testing.T) {
	const long = "SETRANGE k0 1000000 x\n"
	var renames strings.Builder
	for i := range 60 {
		fmt.Fprintf(&renames, "RENAME k%d k%d\n", i, i+1)
	}
	appends := strings.Repeat("APPEND k0 x\n", 60)
	for _, commands := range []string{
		long + "PING\n" + appends,
		long + strings.Repeat("EXPIRE k0 1000\n", 60),
		long + renames.String(),
		appends + long + appends,
		strings.Repeat(long+"DEL k0\n", 60),
	} {
		heaviest, _ := weigh(t, commands)
		assert.Less(t, heaviest, 20<<20, "%.60q", commands)
	}
	_, pipelines := weigh(t, strings.Repeat("HINCRBY h f 1\n", 128))
	assert.Less(t, pipelines, 5, "changes of a short value stay together")
}
