package redis_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

// batches counts the pipelines of a kv.Transactor. With the engine ordered, each takes an instance.
type batches struct {
	kv.Transactor
	begun atomic.Int64
}

func (b *batches) BeginAll(ctx context.Context, steps []kv.Step) func() ([]kv.Outcome, error) {
	b.begun.Add(1)
	return b.Transactor.BeginAll(ctx, steps)
}

// The pipeline fits the server's first read.
func TestTransactionsShareABatch(t *testing.T) {
	const transactions = 60
	engine := &batches{Transactor: kvtest.NewTransactional()}
	conn, in := raw(t, unsplit(t, engine))
	var all strings.Builder
	for i := range transactions {
		fmt.Fprintf(&all, "MULTI\r\nINCR k%d\r\nEXPIRE k%[1]d 600\r\nEXEC\r\n", i)
	}
	write(t, conn, all.String())
	for range transactions {
		for _, want := range []string{"+OK", "+QUEUED", "+QUEUED", "*2 :1 :1"} {
			require.Equal(t, want, strings.Join(parts(t, in), " "))
		}
	}
	require.EqualValues(t, 1, engine.begun.Load())
}

// One connection gets each command by itself, and the other all at once. Both must give the same bytes.
func TestAPipelineOfTransactionsAnswersAsItsCommandsAlone(t *testing.T) {
	others := []string{
		"WATCH k0", "WATCH k1 k2", "UNWATCH", "DISCARD", "PING", "NOSUCH", "GET", "KEYS none", "SELECT 1",
		"SELECT 0", "SELECT 0", "RESET",
	}
	serve := func() *redis.Server { return unsplit(t, retriesAll{kvtest.NewTransactional()}) }
	alone, r := talk(t, serve()), rand.New(rand.NewPCG(1, 0))
	conn, in := raw(t, serve())
	for range 60 {
		var commands []string
		for range 40 {
			switch n := r.IntN(20); {
			case n < 4:
				commands = append(commands, "EXEC", "MULTI")
			case n < 6:
				commands = append(commands, []string{"EXEC", "MULTI"}[n-4])
			case n < 8:
				commands = append(commands, others[r.IntN(len(others))])
			default:
				commands = append(commands, randomCommand(r, 3))
			}
		}
		write(t, conn, strings.Join(commands, "\r\n")+"\r\n")
		for i, command := range commands {
			require.Equal(t, alone(command), strings.Join(parts(t, in), " "), "%.40q", commands[:i+1])
		}
	}
}

// Transactions change the connection only when they are answered, so the next one must wait for that.
func TestTrackingBeginsWithinAPipelineOfTransactions(t *testing.T) {
	conn, in := raw(t, unsplit(t, kvtest.NewTransactional()))
	write(t, conn, "HELLO 3\r\nMULTI\r\nGET a\r\nCLIENT TRACKING ON\r\nEXEC\r\n"+
		"GET b\r\nMULTI\r\nEXEC\r\nQUIT\r\n")
	rest, _ := in.ReadString(0) // The connection ends first.
	require.Contains(t, rest, "invalidate\r\n*1\r\n$1\r\nb\r\n")
}

func TestALaterWriteOfThePipelineBreaksNoWatch(t *testing.T) {
	for _, later := range []string{"SET k 1", "MULTI\r\nSET k 1\r\nEXEC"} {
		conn, in := raw(t, unsplit(t, kvtest.NewTransactional()))
		write(t, conn, "WATCH k\r\nMULTI\r\nEXISTS k\r\nEXEC\r\n"+later+"\r\n")
		for _, want := range []string{"+OK", "+OK", "+QUEUED", "*1 :0"} {
			require.Equal(t, want, strings.Join(parts(t, in), " "), "before %q", later)
		}
	}
}
