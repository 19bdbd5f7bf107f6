package redis_test

import (
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"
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
		require.NoError(t, client.MSet(t.Context(), "acct", 100, "other", 0).Err())
		conn, in := raw(t, server)
		write(t, conn, text)
		require.NoError(t, conn.(*net.TCPConn).CloseWrite())
		all, err := io.ReadAll(in)
		require.NoError(t, err)
		answers := strings.Split(strings.TrimSuffix(string(all), "\r\n"), "\r\n")
		assert.Contains(t, answers[len(answers)-1], last, text)
		assert.Equal(t, []any{"100", "0"}, client.MGet(t.Context(), "acct", "other").Val(), text)
	}
}

// TestCrossSlot shows how a client library sees a transaction on two keys.
func TestCrossSlot(t *testing.T) {
	client := dial(t, start(t, nil))
	_, err := client.TxPipelined(t.Context(), func(p goredis.Pipeliner) error {
		p.Incr(t.Context(), "a")
		return p.Incr(t.Context(), "b").Err()
	})
	require.ErrorContains(t, err, "CROSSSLOT Keys in request don't hash to the same slot")
	assert.Zero(t, client.Exists(t.Context(), "a", "b").Val())
}

// TestTransactionSize shows KR4: many small commands on a long value exceed the limit of a transaction.
func TestTransactionSize(t *testing.T) {
	client := dial(t, start(t, func(c *redis.Config) {
		c.Limits = redis.Limits{Key: 10, Value: 1000, Answer: 4000}
	}))
	for _, command := range [][]any{{"SETRANGE", "a", 0, "y"}, {"GETSET", "a", "y"}} {
		require.NoError(t, client.Set(t.Context(), "a", strings.Repeat("x", 900), 0).Err())
		_, err := client.TxPipelined(t.Context(), func(p goredis.Pipeliner) error {
			for range 10 {
				p.Do(t.Context(), command...)
			}
			return p.Append(t.Context(), "a", strings.Repeat("x", 900)).Err()
		})
		if command[0] == "GETSET" { // It leaves little, and so may go on.
			require.NoError(t, err)
			continue
		}
		require.ErrorContains(t, err, "ERR the transaction reads and writes more than 4000 bytes")
		assert.EqualValues(t, 900, client.StrLen(t.Context(), "a").Val())
	}
}

// TestRateLimiter runs the most common transaction: a counter that expires.
func TestRateLimiter(t *testing.T) {
	client := dial(t, start(t, nil))
	for want := range int64(3) {
		var n *goredis.IntCmd
		_, err := client.TxPipelined(t.Context(), func(p goredis.Pipeliner) error {
			n = p.Incr(t.Context(), "visits")
			return p.ExpireNX(t.Context(), "visits", time.Hour).Err()
		})
		require.NoError(t, err)
		assert.Equal(t, want+1, n.Val())
	}
	assert.Positive(t, client.TTL(t.Context(), "visits").Val())
}

// TestOptimistic makes clients count by WATCH, GET and a transaction. Each number appears once.
func TestOptimistic(t *testing.T) {
	client := dial(t, start(t, nil))
	const clients, each = 4, 25
	count := func(ctx context.Context) error {
		return client.Watch(ctx, func(tx *goredis.Tx) error {
			n, err := tx.Get(ctx, "n").Int()
			if err != nil && !errors.Is(err, goredis.Nil) {
				return err
			}
			_, err = tx.TxPipelined(ctx, func(p goredis.Pipeliner) error {
				return p.Set(ctx, "n", n+1, 0).Err()
			})
			return err
		}, "n")
	}
	var group errgroup.Group
	for range clients {
		group.Go(func() error {
			for done := 0; done < each; {
				err := count(t.Context())
				if err == nil {
					done++
				} else if !errors.Is(err, goredis.TxFailedErr) {
					return err
				}
			}
			return nil
		})
	}
	require.NoError(t, group.Wait())
	assert.Equal(t, strconv.Itoa(clients*each), client.Get(t.Context(), "n").Val())
}
