package cluster

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"paxon/client"
	"paxon/internal/tooling/output"
	"paxon/internal/wait"
	"paxon/process"
	"paxon/tob"
)

// follower reads the messages that one process delivers, checks them and writes them to a file.
type follower struct {
	member *member
	ledger *ledger
	times  map[tob.Client]*times
	next   tob.Position // Where to continue when the process is back.

	path   string // Of the sequence, once it is complete.
	file   *output.File
	buffer *bufio.Writer // Before file and hash.
	hash   hash.Hash     // Of the file.
	bytes  int64

	delivered atomic.Uint64
	last      time.Time // Of the last delivery.
	latency   *hdrhistogram.Histogram
	gone      bool // The process was left dead; set at the end.
}

// newFollower opens a temporary file in the directory of the sequence.
func newFollower(m *member, l *ledger, out string, times map[tob.Client]*times) (*follower, error) {
	file, err := output.Begin(sequencePath(out, m.id), output.Public)
	if err != nil {
		return nil, err
	}
	h := sha256.New()
	return &follower{
		member: m, ledger: l, times: times,
		path: sequencePath(out, m.id),
		file: file, buffer: bufio.NewWriterSize(io.MultiWriter(file, h), 1<<18), hash: h,
		latency: hdrhistogram.New(1, int64(time.Hour/time.Microsecond), 3),
	}, nil
}

// sequencePath is the file for the sequence of a process.
func sequencePath(out string, id process.ID) string {
	return filepath.Join(out, fmt.Sprintf("%d.log", uint32(id)))
}

// run reads deliveries until ctx ends or the process is left dead. A violation is returned even if ctx has
// ended.
func (f *follower) run(ctx context.Context) error {
	for ctx.Err() == nil {
		c, err := f.member.up(ctx)
		if err == nil {
			err = f.read(ctx, c, true)
		}
		switch {
		case err == nil || client.Retryable(err):
			_ = wait.For(ctx, pause) // It fails only if ctx has ended.
		case errors.Is(err, errGone), errors.Is(err, context.Cause(ctx)):
			return nil
		default:
			return err
		}
	}
	return nil
}

// read reads deliveries from the position after the last one seen.
func (f *follower) read(ctx context.Context, c *client.Client, follow bool) error {
	for batch, err := range c.DeliveryBatches(ctx, f.next, follow) {
		if err != nil {
			return err
		}
		if err := f.take(batch); err != nil {
			return err
		}
	}
	return nil
}

// take checks and writes deliveries that have arrived together.
func (f *follower) take(batch []client.Delivery) error {
	now, lines := time.Now(), uint64(0)
	var clock *times
	for i := range batch {
		d := &batch[i]
		if d.Position.Less(f.next) {
			return &contentError{
				f.member.id, "at position", d.Position.String(), "one from " + f.next.String() + " on",
			}
		}
		f.next = d.Next()
		ours, err := f.ledger.add(d)
		if err != nil {
			return err
		}
		if !ours {
			continue
		}
		if i == 0 || d.Client != batch[i-1].Client {
			clock = f.times[d.Client]
		}
		// The time of a line that is no longer kept may be later than now.
		passed := max(0, now.Sub(clock.begun)-clock.sent(d.Sequence)).Microseconds()
		if err := f.latency.RecordValue(min(passed, f.latency.HighestTrackableValue())); err != nil {
			return err
		}
		if err := f.write(d.Payload); err != nil {
			return err
		}
		lines++
	}
	if lines > 0 {
		f.last = now
	}
	f.delivered.Add(lines)
	return nil
}

func (f *follower) write(payload []byte) error {
	f.bytes += int64(len(payload)) + 1
	if _, err := f.buffer.Write(payload); err != nil {
		return err
	}
	return f.buffer.WriteByte('\n')
}

func newline() []byte { return []byte{'\n'} }

// sum is the SHA-256 of the sequence up to the last flush.
func (f *follower) sum() string { return hex.EncodeToString(f.hash.Sum(nil)) }

// flush writes the buffer to the temporary file.
func (f *follower) flush() error { return f.buffer.Flush() }

// keep completes the file and gives it its name.
func (f *follower) keep() error {
	if err := f.flush(); err != nil {
		return err
	}
	return f.file.Keep()
}

// discard removes the file, unless keep has renamed it.
func (f *follower) discard() { f.file.Discard() }
