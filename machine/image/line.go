package image

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync/atomic"
	"time"

	"paxon/internal/wait"
	"paxon/machine/state"
)

// FetchTag is the first byte that a fetcher sends on its connection.
const FetchTag = 'F'

// The first bytes of the messages.
const (
	tagFetch = FetchTag
	tagChunk = 'C'
	tagGone  = 'G'
)

// request is FETCH, as encoding/binary writes it.
type request struct {
	Tag    byte
	Base   state.Base
	Offset int64
}

// errCut replaces io.EOF, which in the middle of a block would count as damage.
var errCut = errors.New("the peer has closed the connection before the end: try again")

// line is the connection of a transfer. It fails after Options.Silence without progress.
type line struct {
	conn     net.Conn
	silence  time.Duration
	received *atomic.Int64
}

// Read implements io.Reader.
func (l line) Read(p []byte) (int, error) {
	_ = l.conn.SetReadDeadline(time.Now().Add(l.silence)) // It fails on a closed connection, as Read does.
	n, err := l.conn.Read(p)
	l.received.Add(int64(n))
	return n, l.explain(err)
}

// Write implements io.Writer.
func (l line) Write(p []byte) (n int, err error) {
	for {
		_ = l.conn.SetWriteDeadline(time.Now().Add(l.silence)) // As in Read.
		more, err := l.conn.Write(p[n:])
		if n += more; more == 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
			return n, l.explain(err)
		}
	}
}

func (l line) explain(err error) error {
	switch {
	case errors.Is(err, io.EOF):
		return errCut
	case errors.Is(err, os.ErrDeadlineExceeded):
		return fmt.Errorf("the peer was silent for %v: try again: %w", l.silence, err)
	}
	return err
}

// transfer calls do with a context that also ends at Close. Its end closes conn, and is then the error.
func (s *Store) transfer(ctx context.Context, conn net.Conn, do func(context.Context) error) error {
	if s.open.Err() != nil {
		return ErrClosed
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(s.open, func() { cancel(ErrClosed) })()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	err := do(ctx)
	if err != nil && ctx.Err() != nil {
		return wait.Cause(ctx)
	}
	return err
}
