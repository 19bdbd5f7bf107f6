package host

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"paxon/internal/wait"
	"paxon/kv/redis"
)

// A client of Redis fetches a backup in parts:
//
//	PAXON.BACKUP BEGIN     → the name of the transfer
//	PAXON.BACKUP NEXT NAME → "more" and the next bytes, perhaps none; or "end"
//	PAXON.BACKUP END NAME  → "end": the client gives the transfer up
const (
	// partTime is how long NEXT waits for bytes.
	partTime = time.Second
	// abandonTime is how long a transfer waits for the next NEXT.
	abandonTime = time.Minute
)

// transfers has the one backup that a client may fetch at a time.
type transfers struct {
	mu      sync.Mutex
	current *transfer // Nil before the first one.
}

// transfer is a backup that a goroutine writes, one part ahead of the client.
type transfer struct {
	name      string
	ctx       context.Context // It ends with the transfer. The cause is io.EOF after the last part.
	end       context.CancelCauseFunc
	abandoned *time.Timer
	parts     chan []byte
}

var errAbandoned = errors.New("the backup was given up: begin another")

// commands returns PAXON.BACKUP. Its transfers end with base, and count in running.
func (b *backups) commands(base context.Context, running *sync.WaitGroup) []redis.Command {
	return []redis.Command{{
		Name: "paxon.backup", Summary: "Fetch a backup in parts, for paxon backup", Timeout: 2 * partTime,
		Run: func(ctx context.Context, args []string) ([]string, error) {
			switch {
			case len(args) == 1 && strings.EqualFold(args[0], "BEGIN"):
				return b.begin(base, running)
			case len(args) == 2 && strings.EqualFold(args[0], "NEXT"):
				return b.transfer.named(args[1], func(t *transfer) ([]string, error) { return t.next(ctx) })
			case len(args) == 2 && strings.EqualFold(args[0], "END"):
				return b.transfer.named(args[1], func(t *transfer) ([]string, error) {
					t.end(errAbandoned)
					return []string{"end"}, nil
				})
			}
			return nil, &usageError{"other arguments", "BEGIN, NEXT NAME or END NAME"}
		},
	}}
}

func (b *backups) begin(base context.Context, running *sync.WaitGroup) ([]string, error) {
	b.transfer.mu.Lock()
	defer b.transfer.mu.Unlock()
	if t := b.transfer.current; t != nil && t.ctx.Err() == nil {
		return nil, errors.New("this process is sending another backup: wait for its end, or ask another one")
	}
	t := &transfer{name: rand.Text(), parts: make(chan []byte)}
	t.ctx, t.end = context.WithCancelCause(base)
	t.abandoned = time.AfterFunc(abandonTime, func() { t.end(errAbandoned) })
	b.transfer.current = t
	running.Go(func() {
		defer t.abandoned.Stop()
		_, err := b.take(t.ctx, t)
		t.end(cmp.Or(err, io.EOF))
	})
	return []string{t.name}, nil
}

// named calls a function with the current transfer, if it has that name.
func (ts *transfers) named(name string, do func(*transfer) ([]string, error)) ([]string, error) {
	ts.mu.Lock()
	t := ts.current
	ts.mu.Unlock()
	if t == nil || t.name != name {
		return nil, errAbandoned
	}
	return do(t)
}

// Write waits until a NEXT takes the bytes.
func (t *transfer) Write(p []byte) (int, error) {
	select {
	case t.parts <- slices.Clone(p):
		return len(p), nil
	case <-t.ctx.Done():
		return 0, wait.Cause(t.ctx)
	}
}

func (t *transfer) next(ctx context.Context) ([]string, error) {
	t.abandoned.Reset(abandonTime)
	ctx, cancel := context.WithTimeout(ctx, partTime)
	defer cancel()
	select {
	case part := <-t.parts:
		return []string{"more", string(part)}, nil
	case <-ctx.Done():
		return []string{"more", ""}, nil
	case <-t.ctx.Done():
	}
	err := context.Cause(t.ctx) //nolint:forbidigo // It is the result of this transfer, and no caller's.

	if err != io.EOF { //nolint:errorlint // An error that wraps it is no end.
		return nil, err
	}
	return []string{"end"}, nil
}
