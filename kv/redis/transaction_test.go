package redis_test

import (
	"errors"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
	"testing"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/kv/redis"
)

// TestTransactionRefused shows that a transaction which cannot be carried out as a whole does nothing.
func TestTransactionRefused(t *testing.T) {
	server := start(t, func(c *redis.Config) {
		c.Limits = redis.Limits{Key: 100, Value: 1000, Request: 1100, Arguments: 50}
	})
	client := dial(t, server)
	long := strings.Repeat("x", 500)
	for text, last := range map[string]string{
		"MULTI\r\nDECRBY acct 30\r\nDISCARD\r\n":                              "+OK",
		"MULTI\r\nDECRBY acct 30\r\nQUIT\r\nEXEC\r\n":                         "+OK",
		"MULTI\r\nDECRBY acct 30\r\nRESET\r\nEXEC\r\n":                        "-ERR EXEC without MULTI",
		"MULTI\r\nDECRBY acct 30\r\nINCRBY other 30\r\nEXEC\r\n":              "-EXECABORT ",
		"MULTI\r\nINCR acct\r\nMSET acct 1 other 2\r\nEXEC\r\n":               "-EXECABORT ",
		"MULTI\r\nINCR acct\r\nFLUSHALL\r\nEXEC\r\n":                          "-EXECABORT ",
		"MULTI\r\nINCR acct\r\nDBSIZE\r\nEXEC\r\n":                            "-EXECABORT ",
		"MULTI\r\nINCR acct\r\nPAXON.GET acct\r\nEXEC\r\n":                    "-EXECABORT ",
		"MULTI\r\nINCR acct\r\nEVAL x 1 acct\r\nEXEC\r\n":                     "-EXECABORT ",
		"WATCH other\r\nMULTI\r\nINCR acct\r\nEXEC\r\n":                       "-EXECABORT ",
		"WATCH other\r\nWATCH acct\r\nMULTI\r\nINCR acct\r\nDISCARD\r\n":      "+OK",
		"MULTI\r\n" + strings.Repeat("INCR acct\r\n", 50) + "EXEC\r\n":        "-EXECABORT ",
		"MULTI\r\n" + strings.Repeat("SET acct "+long+"\r\n", 3) + "EXEC\r\n": "-EXECABORT ",
	} {
		require.NoError(t, client.Do("MSET", "acct", 100, "other", 0).Err())
		conn, in := raw(t, server)
		write(t, conn, text)
		require.NoError(t, conn.(*net.TCPConn).CloseWrite())
		all, err := io.ReadAll(in)
		require.NoError(t, err)
		answers := strings.Split(strings.TrimSuffix(string(all), "\r\n"), "\r\n")
		assert.Contains(t, answers[len(answers)-1], last, text)
		assert.Equal(t, []any{"100", "0"}, client.Do("MGET", "acct", "other").Val(), text)
	}
}

// TestCrossSlot shows how a client library sees a transaction on two keys.
func TestCrossSlot(t *testing.T) {
	client := dial(t, start(t, nil))
	err := client.Transaction([]any{"INCR", "a"}, []any{"INCR", "b"}).Err()
	require.ErrorContains(t, err, "CROSSSLOT Keys in request don't hash to the same slot")
	assert.Zero(t, client.Do("EXISTS", "a", "b").Int())
}

// TestTransactionSize shows KR4: many small commands on a long value exceed the limit of a transaction.
func TestTransactionSize(t *testing.T) {
	client := dial(t, start(t, func(c *redis.Config) {
		c.Limits = redis.Limits{Key: 10, Value: 1000, Answer: 4000}
	}))
	for _, command := range [][]any{{"SETRANGE", "a", 0, "y"}, {"GETSET", "a", "y"}} {
		require.NoError(t, client.Do("SET", "a", strings.Repeat("x", 900)).Err())
		commands := slices.Repeat([][]any{command}, 10)
		commands = append(commands, []any{"APPEND", "a", strings.Repeat("x", 900)})
		done := client.Transaction(commands...)
		if command[0] == "GETSET" { // It leaves little, and so may go on.
			require.EqualValues(t, 901, done.Val().([]any)[10])
			continue
		}
		require.ErrorContains(t, done.Err(), "ERR the transaction reads and writes more than 4000 bytes")
		assert.EqualValues(t, 900, client.Do("STRLEN", "a").Int())
	}
}

// TestRateLimiter runs the most common transaction: a counter that expires.
func TestRateLimiter(t *testing.T) {
	client := dial(t, start(t, nil))
	for want := range int64(3) {
		done := client.Transaction([]any{"INCR", "visits"}, []any{"EXPIRE", "visits", 3600, "NX"})
		require.NoError(t, done.Err())
		assert.Equal(t, want+1, done.Val().([]any)[0])
	}
	assert.Positive(t, client.Do("TTL", "visits").Int())
}

// TestOptimistic makes clients count by WATCH, GET and a transaction. Each number appears once.
func TestOptimistic(t *testing.T) {
	server := start(t, nil)
	const clients, each = 4, 25
	count := func() error {
		conn, err := redigo.Dial("tcp", server.Addr().String())
		if err != nil {
			return err
		}
		defer conn.Close()
		for done := 0; done < each; {
			_ = conn.Send("WATCH", "n") // The next Do returns the errors of Send.
			n, err := redigo.Int(conn.Do("GET", "n"))
			if err != nil && !errors.Is(err, redigo.ErrNil) {
				return err
			}
			_ = conn.Send("MULTI")
			_ = conn.Send("SET", "n", n+1)
			replies, err := conn.Do("EXEC")
			if err != nil {
				return err
			}
			if replies != nil {
				done++
			}
		}
		return nil
	}
	var group errgroup.Group
	for range clients {
		group.Go(count)
	}
	require.NoError(t, group.Wait())
	assert.Equal(t, strconv.Itoa(clients*each), dial(t, server).Do("GET", "n").Val())
}
