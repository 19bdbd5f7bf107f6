//go:build long

package clients

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"
)

// The commands of concurrent clients. A, B and C stand for the three keys in some order, and $ for a number.
// The parts of a transaction have semicolons between them.
var (
	onOneKey = []string{"SET A $", "GET A", "DEL A", "INCR A", "MULTI;GET A;SET A $;EXEC"}
	// Only the engine ordered carries these out.
	onSeveralKeys = []string{
		"MSET A $ B $", "MSET A $ B $ C $", "MGET A B C", "DEL A B", "UNLINK A B C", "EXISTS A B C",
		"TOUCH A B", "MSETNX A $ B $", "RENAME A B", "COPY A B REPLACE", "MULTI;INCR A;INCR B;EXEC",
	}
)

// The state of a round, which every engine can read.
const readKeys = "GET x;GET y;GET z"

// In each round, a client at each process sends one command, all at the same time. The answers and the keys
// must be those that redis-server gives for some order of the commands. A refused command must do nothing.
func TestConcurrentControl(t *testing.T) {
	const rounds = 200
	t.Setenv("PAXON_COMMAND_TIMEOUT", "1m") // A busy machine must not make an outcome unknown.
	model, program := connect(t, startRedis(t)), build(t)
	for _, engine := range []string{"ordered", "registers", "generalized"} {
		t.Run(engine, func(t *testing.T) {
			var clients []redis.Conn
			for _, address := range startCluster(t, program, "engine: "+engine).all {
				await(t, address)
				clients = append(clients, connect(t, address))
			}
			r := rand.New(rand.NewPCG(*seed, 2))
			before, refused := "DEL x y z", 0
			for round := range rounds {
				var done []exchange
				for _, one := range sendTogether(t, clients, r) {
					if one.several && engine != "ordered" && one.isRefusal() {
						refused++
						continue
					}
					done = append(done, one)
				}
				keys := send(t, clients[round%processes], readKeys)
				require.True(t, someOrderGives(t, model, before, nil, done, keys),
					"-seed %d, round %d: after %s, no order gives %+v and the keys %q",
					*seed, round, before, done, keys)
				before = recreating(keys)
			}
			t.Logf("%d of %d commands were refused", refused, rounds*processes)
		})
	}
}

// exchange is a command with the answers to its parts.
type exchange struct {
	command string
	several bool // It has several keys.
	answers []string
}

func (e exchange) isRefusal() bool {
	return strings.Contains(e.answers[len(e.answers)-1], "the engine ordered")
}

func connect(t *testing.T, address string) redis.Conn {
	t.Helper()
	c, err := redis.DialContext(t.Context(), "tcp", address)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// draw returns a random command.
func draw(r *rand.Rand) exchange {
	forms := slices.Concat(onOneKey, onSeveralKeys)
	form := forms[r.IntN(len(forms))]
	keys, order := []string{"x", "y", "z"}, r.Perm(3)
	fill := map[string]string{
		"A": keys[order[0]], "B": keys[order[1]], "C": keys[order[2]], "$": fmt.Sprint(r.IntN(1e6)),
	}
	var parts []string
	for part := range strings.SplitSeq(form, ";") {
		all := strings.Fields(part)
		for i, word := range all {
			if filled, is := fill[word]; is {
				all[i] = filled
			}
		}
		parts = append(parts, strings.Join(all, " "))
	}
	return exchange{command: strings.Join(parts, ";"), several: slices.Contains(onSeveralKeys, form)}
}

// sendTogether has each client send a random command.
func sendTogether(t *testing.T, clients []redis.Conn, r *rand.Rand) []exchange {
	t.Helper()
	all, errs := make([]exchange, len(clients)), make([]error, len(clients))
	var running sync.WaitGroup
	for i, client := range clients {
		all[i] = draw(r)
		running.Go(func() {
			all[i].answers, errs[i] = pipeOn(client, strings.Split(all[i].command, ";"))
		})
	}
	running.Wait()
	for _, err := range errs {
		require.NoError(t, err)
	}
	return all
}

func send(t *testing.T, c redis.Conn, command string) []string {
	t.Helper()
	answers, err := pipeOn(c, strings.Split(command, ";"))
	require.NoError(t, err)
	return answers
}

// recreating returns the commands that give redis-server the keys of an answer to readKeys.
func recreating(keys []string) string {
	commands, missing := "DEL x y z", text(nil)
	for i, key := range []string{"x", "y", "z"} {
		if keys[i] != missing {
			commands += ";SET " + key + " " + keys[i]
		}
	}
	return commands
}

// someOrderGives reports whether redis-server gives the same answers and keys, for the first exchanges and
// then some order of the rest.
func someOrderGives(
	t *testing.T, model redis.Conn, before string, first, rest []exchange, keys []string,
) bool {
	t.Helper()
	for i, next := range rest {
		others := slices.Concat(rest[:i], rest[i+1:])
		if someOrderGives(t, model, before, append(slices.Clip(first), next), others, keys) {
			return true
		}
	}
	if len(rest) > 0 {
		return false
	}
	send(t, model, before)
	for _, one := range first {
		if !slices.Equal(one.answers, send(t, model, one.command)) {
			return false
		}
	}
	return slices.Equal(keys, send(t, model, readKeys))
}
