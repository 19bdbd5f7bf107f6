package image

import (
	"context"
	"io"
	"slices"
	"time"

	"paxon/internal/wait"
)

// paceStep is the time that one write of a pacer stands for, and the most lost time that it makes up for.
const paceStep = 10 * time.Millisecond

// pacer is a writer that keeps to Options.Rate. It writes small pieces, so that a low rate is no silence.
type pacer struct {
	store *Store
	to    io.Writer
	due   time.Time // Of the next piece.
}

func (s *Store) paced(w io.Writer) io.Writer {
	if s.options.Rate == 0 {
		return w
	}
	return &pacer{store: s, to: w, due: time.Now()}
}

// Write implements io.Writer.
func (w *pacer) Write(p []byte) (n int, err error) {
	rate := w.store.options.Rate
	for piece := range slices.Chunk(p, int(min(rate/int64(time.Second/paceStep)+1, blockBytes))) {
		now := time.Now()
		wait := max(w.due.Sub(now), -paceStep)
		w.due = now.Add(wait + time.Duration(int64(len(piece))*int64(time.Second)/rate))
		if err := w.store.sleep(wait); err != nil {
			return n, err
		}
		more, err := w.to.Write(piece)
		if n += more; err != nil {
			return n, err
		}
	}
	return n, nil
}

// sleep waits for d, or returns ErrClosed.
func (s *Store) sleep(d time.Duration) error {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-s.open.Done():
		}
	}
	return wait.Cause(s.open)
}

// Until returns a writer that fails once a context has ended.
func Until(ctx context.Context, w io.Writer) io.Writer { return writerUntil{ctx, w} }

type writerUntil struct {
	ctx context.Context
	to  io.Writer
}

// Write implements io.Writer.
func (w writerUntil) Write(p []byte) (int, error) {
	if w.ctx.Err() != nil {
		return 0, wait.Cause(w.ctx)
	}
	return w.to.Write(p)
}

// readerUntil is a reader that fails once a context has ended.
type readerUntil struct {
	ctx  context.Context
	from io.Reader
}

// Read implements io.Reader.
func (r readerUntil) Read(p []byte) (int, error) {
	if r.ctx.Err() != nil {
		return 0, wait.Cause(r.ctx)
	}
	return r.from.Read(p)
}
