//go:build long || hunt

package clients

import (
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

var seed = flag.Uint64("seed", 1, "the seed of the control's programs")

const largest = 8 << 20

// trial is a program for some libraries.
type trial struct {
	name      string
	libraries string // With spaces between them.
	rate      int    // Bytes that the client reads in a second, or 0 for any number.
	commands  []string
}

// These libraries set no deadline for a whole pipeline.
const patient = "redigo redis-py"

// startRedis starts a redis-server, and returns its address.
func startRedis(t *testing.T) string {
	t.Helper()
	probe := exec.Command("sh", "-c", "redis-server -v && /usr/bin/python3 -c 'import redis'")
	require.NoError(t, probe.Run(), "not run: it needs Debian's redis-server and python3-redis")
	free, err := ports.Free(1)
	require.NoError(t, err)
	host, port, _ := strings.Cut(free[0], ":")
	start(t, "redis-server", "--bind", host, "--port", port, "--save", "", "--dir", t.TempDir())
	await(t, free[0])
	return free[0]
}

// control runs each trial against redis-server and both engines. Answers and final keys must be equal.
// A trial has one client, so it cannot tell that registers splits its commands.
func control(t *testing.T, trials []trial) {
	t.Helper()
	t.Setenv("PAXON_COMMAND_TIMEOUT", "1m") // A busy machine must not make an outcome unknown.
	model, program := startRedis(t), build(t)
	stores := map[string]string{
		"registers": startCluster(t, program, "engine: registers\nsplitCommands: true").address,
		"ordered":   startCluster(t, program, "engine: ordered").address,
	}
	for _, one := range trials {
		for library := range strings.FieldsSeq(one.libraries) {
			t.Run(one.name+"/"+library, func(t *testing.T) {
				want := one.run(t, pipers[library], "redis-server", model)
				for engine, address := range stores {
					for i, got := range one.run(t, pipers[library], engine, address) {
						if got != want[i] {
							t.Fatalf("-seed %d: answer %d of %s is %.200q, expected %.200q",
								*seed, i, engine, got, want[i])
						}
					}
				}
			})
		}
	}
}

// run returns the answers of an empty server, and then all its keys.
func (one trial) run(t *testing.T, pipe piper, server, address string) []string {
	t.Helper()
	ask := func(pipe piper, address string, commands ...string) []string {
		answers, err := pipe(t.Context(), address, commands)
		require.NoError(t, err, "%s, -seed %d", server, *seed)
		require.Equal(t, len(commands), len(answers))
		return answers
	}
	ask(pipeRedigo, address, "FLUSHALL")
	return append(ask(pipe, slowed(t, address, one.rate), one.commands...),
		ask(pipeRedigo, address, "DBSIZE", "MGET n s0 s1 s2", "HLEN h", "HMGET h 0 1 2",
			"ZRANGE z 0 -1 WITHSCORES")...)
}

// slowed returns the address of a link on which one connection reads at a rate.
func slowed(t *testing.T, address string, rate int) string {
	t.Helper()
	if rate == 0 {
		return address
	}
	far, err := net.Dial("tcp", address)
	require.NoError(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = l.Close(), far.Close() })
	go func() {
		near, err := l.Accept()
		if _ = l.Close(); err != nil {
			return
		}
		defer near.Close()
		go func() {
			defer near.Close()
			_, _ = io.Copy(far, near)
		}()
		for ticks := time.Tick(time.Second / 100); err == nil; <-ticks {
			_, err = io.CopyN(near, far, int64(rate/100))
		}
	}()
	return l.Addr().String()
}

// value returns a text in which a misplaced part shows.
func value(r *rand.Rand, size int) string {
	b := make([]byte, size)
	for i := range b {
		b[i] = 'a' + byte(r.UintN(26))
	}
	return string(b)
}

// mixed returns so many commands, with values of up to a size.
func mixed(r *rand.Rand, count, size int) (commands []string) {
	forms := []string{
		"SET s# $", "GETSET s# $", "GET s#", "GET s#", "MGET s0 s#", "GETRANGE s# 1 99", "DEL s#", "ECHO $",
		"INCR n", "INCR s#", "HINCRBY h # 1", "HGET h #", "GET h", "ZINCRBY z 1 #", "ZRANGE z 0 -1",
	}
	text := value(r, size)
	for range count {
		form := strings.ReplaceAll(forms[r.IntN(len(forms))], "#", fmt.Sprint(r.IntN(3)))
		commands = append(commands, strings.ReplaceAll(form, "$", text[r.IntN(size):]))
	}
	return commands
}

// transactions returns so many, each on one key, with single commands between some of them.
func transactions(r *rand.Rand, count int) (commands []string) {
	forms := []string{
		"HSET @ # #", "HINCRBY @ # 1", "HDEL @ # #", "HGET @ #", "HLEN @", "ZADD @ # # # #", "ZINCRBY @ 1 #",
		"ZREM @ # #", "ZSCORE @ #", "ZRANGE @ 0 -1", "EXPIRE @ 1000", "PERSIST @", "TYPE @", "DEL @ @",
		"ZCARD @", "APPEND @ #", "STRLEN @",
	}
	for range count {
		key := []string{"h", "z"}[r.IntN(2)]
		commands = append(append(commands, mixed(r, r.IntN(2), 10)...), "MULTI")
		for range r.IntN(12) {
			command := strings.ReplaceAll(forms[r.IntN(len(forms))], "@", key)
			for strings.Contains(command, "#") {
				command = strings.Replace(command, "#", fmt.Sprint(r.IntN(3)), 1)
			}
			commands = append(commands, command)
		}
		commands = append(commands, "EXEC")
	}
	return commands
}

// behind returns a counter, a value and its read, and then one command many times.
func behind(value string, times int, command string) []string {
	return append([]string{"INCR n", "SET s0 " + value, "GET s0"}, slices.Repeat([]string{command}, times)...)
}
