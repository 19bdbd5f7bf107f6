package redis

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// tally counts the work of an engine that only one goroutine uses.
type tally struct {
	bytes  int  // Of all items that functions have made.
	limit  int  // If not 0, a change that makes more bytes is refused.
	lost   bool // Changes take effect, but time out.
	rival  bool // A function that adds more than 20 KB loses each conflict, until there are 100 losses.
	losses int
	trips  int           // How often BeginAll was called.
	link   time.Duration // How long each byte takes that a change adds.
}

// counted applies a function, and counts the items that it makes. Too many are not stored.
func (t *tally) counted(items []kv.Item, f func([]kv.Item) ([]kv.Item, any)) ([]kv.Item, any) {
	next, result := f(slices.Clone(items))
	size := 0
	for _, item := range next {
		if item.Version == 0 {
			size += len(item.Value)
		}
	}
	if t.losses < 100 && t.rival && size > len(items[0].Value)+20_000 {
		t.losses++
		return t.counted(items, f)
	}
	if t.limit > 0 && size > t.limit {
		return nil, &kv.TooLargeError{Size: size, Limit: t.limit}
	}
	if t.link > 0 {
		synctest.Sleep(time.Duration(size-len(items[0].Value)) * t.link)
	}
	t.bytes += size
	return next, result
}

// tallied is an engine with a tally, which carries out each change as it is begun.
type tallied struct {
	kv.Engine
	*tally
}

func (e tallied) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	if f == nil {
		return e.Engine.Begin(ctx, key, nil)
	}
	item, result, err := e.Change(ctx, key, func(item kv.Item) (kv.Item, any) {
		next, result := e.counted([]kv.Item{item}, kv.StepOf(key, f).Change)
		return append(next, item)[0], result
	})
	if large, is := result.(*kv.TooLargeError); is {
		err = large
	} else if e.lost {
		err = context.DeadlineExceeded
	}
	return func() (kv.Item, any, error) { return item, result, err }
}

// talliedAll is tallied for a kv.Transactor.
type talliedAll struct {
	kv.Transactor
	*tally
}

func (e talliedAll) BeginAll(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	e.trips++
	outcomes := make([]kv.Outcome, len(steps))
	for i, step := range steps {
		if f := step.Change; f != nil {
			step.Change = func(items []kv.Item) ([]kv.Item, any) { return e.counted(items, f) }
		}
		o := &outcomes[i]
		o.Items, o.Result, o.Err = kv.Only(e.Transactor.BeginAll(ctx, []kv.Step{step})())
		if large, is := o.Result.(*kv.TooLargeError); is {
			o.Err = large
		} else if e.lost || ctx.Err() != nil {
			o.Err = context.DeadlineExceeded
		}
	}
	return func() ([]kv.Outcome, error) { return outcomes, nil }
}

// talliedServer returns a server without a network. Its engine is a kv.Transactor if atomic is set.
func talliedServer(t *testing.T, atomic bool, limits Limits) (*Server, *tally) {
	t.Helper()
	config, work := quietServer(t, kvtest.NewMemory()).config, &tally{}
	config.Engine, config.Limits, config.SplitCommands = tallied{kvtest.NewMemory(), work}, limits, false
	if atomic {
		config.Engine = talliedAll{kvtest.NewTransactional(), work}
	}
	config.Expiry = kv.NewExpiry(config.Engine, time.Second, config.Logger)
	s, err := newServer(config)
	require.NoError(t, err)
	return s, work
}

// rounds returns some commands n times, with the number of the round for each #.
func rounds(n int, commands string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = strings.ReplaceAll(commands, "#", fmt.Sprint(i))
	}
	return strings.Join(all, ";")
}

// A copy for each command would be 1,000 times the bytes that are stored in the end, and a copy for each
// batch of 128 commands 8 times or more.
func TestAPipelineCopiesItsValuesOnlyAFewTimes(t *testing.T) {
	value := strings.Repeat("v", 200)
	for commands, needsAtomic := range map[string]bool{
		"HSET a # $":  false,
		"ZADD a # #$": false,
		"APPEND a $":  false,
		"HSET a # $;EXPIRE a 1000;HGET a #;HLEN a": false,
		"PAXON.ORDER KEY|HSET a # $;ZADD b 1 #$":   false,
		"HSET a # $;ZINCRBY b 1 #$;SET k# 1":       true,
		"MULTI;HSET a # $;EXPIRE a 1000;EXEC":      true,
	} {
		for _, atomic := range slices.Compact([]bool{needsAtomic, true}) {
			synctest.Test(t, func(t *testing.T) {
				const n = 2000
				s, work := talliedServer(t, atomic, Limits{})
				first, repeated, has := strings.Cut(strings.ReplaceAll(commands, "$", value), "|")
				if !has {
					first, repeated = "PING", first
				}
				require.NotContains(t, s.askAll(first+";"+rounds(n, repeated)), "-")
				stored := s.config.Expiry.Bytes("a") + s.config.Expiry.Bytes("b")
				require.Greater(t, stored, n*len(value))
				assert.Less(t, work.bytes, 3*stored, "%s, atomic: %v", commands, atomic)
			})
		}
	}
}

// The link carries 1 MB a second, so all commands as one run would exceed their time-out.
func TestARunIsAsLongAsTheLinkAllows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, work := talliedServer(t, true, Limits{})
		work.link = time.Microsecond
		const n = 5000
		answers := s.askAll(rounds(n, "HSET h # "+strings.Repeat("v", 1000)))
		assert.Equal(t, n, strings.Count(answers, ":1\r\n"))
		assert.Less(t, work.bytes, 8*s.config.Expiry.Bytes("h"), "short runs would copy it 20 times")
	})
}

// Each batch costs a round trip. Without the ZADDs, the SETs would be one batch too.
func TestARunDoesNotSplitAShortPipelineOfManyKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, work := talliedServer(t, true, Limits{})
		const n = 60
		answers := s.askAll(rounds(n, "SET page# "+strings.Repeat("v", 20_000)+";ZADD pages # page#"))
		assert.Equal(t, strings.Repeat("+OK\r\n:1\r\n", n), answers)
		assert.Equal(t, 1, work.trips)
	})
}

// The limits are near, so that commands fail and runs are refused: for the length of a value, for their
// work, by the engine, for a spread set, and for a key that vanishes.
func TestARunAnswersAsItsCommandsAlone(t *testing.T) {
	forms := []string{
		"HSET h@ # #", "HSET h@ # $", "HINCRBY h@ # #", "HDEL h@ # #", "HGET h@ #", "HLEN h@", "HGETALL h@",
		"HSETNX h@ # #", "HINCRBY h@ # x", "EXPIRE h@ 1000", "PERSIST h@", "TTL h@", "PEXPIRETIME h@",
		"ZADD h@ 1 #", "INCR h@", "MULTI;HINCRBY h@ # 1;HGET h@ #;EXEC", "ZADD z@ # #$", "ZINCRBY z@ 1 #",
		"ZREM z@ # #$", "ZSCORE z@ #", "APPEND s@ $", "STRLEN s@", "GETDEL s@", "DEL h@ h@", "EXISTS z@",
	}
	for seed := range uint64(12) {
		synctest.Test(t, func(t *testing.T) {
			var servers [2]*Server
			for i := range servers {
				s, work := talliedServer(t, seed%2 == 0, Limits{Value: 16_000, Answer: 60_000, Pipeline: 20})
				if servers[i], work.limit = s, int(seed%3)*9000; seed%4 == 1 {
					s.spreadAt, s.config.SplitCommands = 4000, true
				}
			}
			r := rand.New(rand.NewPCG(seed, 0))
			for range 4 {
				commands, want := []string{"PAXON.ORDER KEY"}, "+OK\r\n"
				for range 100 {
					command := forms[r.IntN(len(forms))]
					command = strings.ReplaceAll(command, "@", fmt.Sprint(r.IntN(2)))
					command = strings.ReplaceAll(command, "#", fmt.Sprint(r.IntN(9)))
					command = strings.ReplaceAll(command, "$", strings.Repeat("v", 3000))
					commands, want = append(commands, command), want+servers[0].askAll(command)
				}
				require.Equal(t, want, servers[1].askAll(strings.Join(commands, ";")), "seed %d", seed)
			}
		})
	}
}

// KR3: no command of a run without an outcome is answered as done or as not done, or is carried out again.
func TestARunWithoutAnOutcomeIsNotRepeated(t *testing.T) {
	for _, atomic := range []bool{false, true} {
		s, work := talliedServer(t, atomic, Limits{})
		work.lost = true
		answers := s.askAll(rounds(20, "HINCRBY h n 1;HGET h n") + ";HINCRBY h n x")
		assert.Equal(t, 40, strings.Count(answers, "-UNKNOWN"))
		assert.True(t, strings.HasSuffix(answers, "-"+errInteger.Error()+"\r\n"))
		work.lost = false
		assert.Equal(t, "$2\r\n20\r\n", s.ask("HGET h n"))
	}
}

func TestALongRunThatLosesItsConflictsBecomesShortOnes(t *testing.T) {
	s, work := talliedServer(t, false, Limits{})
	work.rival = true
	const n = 500
	assert.Equal(t, strings.Repeat(":1\r\n", n), s.askAll(rounds(n, "HSET h # "+strings.Repeat("v", 100))))
	assert.Equal(t, runAttempts, work.losses)
	assert.Less(t, work.bytes, 4*s.config.Expiry.Bytes("h"))
}

func TestAWatchSeesAKeyThatAPipelineHasSetAndDeleted(t *testing.T) {
	for _, atomic := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			s, _ := talliedServer(t, atomic, Limits{})
			watcher := connect(t, s)
			require.Equal(t, "+OK", watcher.ask("WATCH", "h"))
			s.askAll(rounds(20, "HSET h # v") + ";DEL h")
			require.Equal(t, "+OK", watcher.ask("MULTI"))
			assert.Equal(t, "*-1", watcher.ask("EXEC"))
		})
	}
}

// KR4: a run borrows the memory of its requests and returns it, and has no more arguments than one command.
func TestARunKeepsTheLimitsOfOneCommand(t *testing.T) {
	engine := &pipelines{Transactor: kvtest.NewTransactional()}
	tight(t, engine, func(t *testing.T, s *Server) {
		t.Helper()
		const commands = 2000 // Of four arguments, and one command may have 2,000.
		p := connect(t, s)
		p.send([]byte(strings.Repeat("HINCRBY h n 1\r\n", commands)))
		for i := range commands {
			require.Equal(t, fmt.Sprint(":", i+1), p.answer())
		}
		assert.EqualValues(t, 4, engine.begun.Load())
	})
}
