package client

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	"paxon/internal/wait"
	"paxon/tob"
)

// mostPieces is how many ended requests of a Stream may wait for Receive, besides its last one. Each holds a
// connection.
const mostPieces = 8

// pieces carries a Stream whose header a proxy has withheld. A request then gets its answers only after its
// body has ended. So the messages go in a series of short streams, the pieces, and a Flush ends one.
//
// A piece stays open until the process has begun to answer the one before, and takes the messages of further
// flushes meanwhile. So frequent flushes share a request, and no piece overtakes another inside a proxy that
// collects bodies. The sender never waits for the receiver: while mostPieces are unread, the open one grows.
// CloseSend ends that one too, so all messages are delivered without a Receive.
type pieces struct {
	ctx    context.Context
	client *Client
	name   tob.Client

	// flushed has the open piece while that holds only whole messages. Either the sender takes it back to add
	// more, or run takes it to end it. CloseSend closes the channel.
	flushed chan *Stream
	ended   chan *Stream  // In the order of sending. It is closed behind the last piece.
	unread  chan struct{} // It has a token for each piece in ended, and one for the piece that run awaits.
	closed  chan struct{} // Closed behind flushed. The last piece needs no token.
	failed  atomic.Pointer[error]

	// These belong to the sender.
	writing *Stream // The open piece, from a write to the next flush.
	counted int     // The messages of the whole Stream at the last flush.

	reading *Stream // It belongs to the receiver.
}

// startPieces returns pieces that last until ctx ends.
func startPieces(ctx context.Context, c *Client, name tob.Client) *pieces {
	p := &pieces{
		ctx: ctx, client: c, name: name,
		flushed: make(chan *Stream, 1), ended: make(chan *Stream, mostPieces+1),
		unread: make(chan struct{}, mostPieces), closed: make(chan struct{}),
	}
	go p.run()
	return p
}

// Write adds bytes to the open piece. The caller must call flush at the end of their message, or after an
// error.
func (p *pieces) Write(b []byte) (n int, err error) {
	if err = p.open(); err == nil {
		n, err = p.writing.pipe.Write(b)
	}
	if err != nil {
		//nolint:errorlint // Its type would tell the outcome of one piece as that of all.
		return n, fmt.Errorf("a request of the stream has failed: %v", err)
	}
	return n, nil
}

// open sets writing: to the open piece, or to a new one if that has ended.
func (p *pieces) open() (err error) {
	if failed := p.failed.Load(); failed != nil {
		return *failed
	}
	if p.writing != nil {
		return nil
	}
	select {
	case p.writing = <-p.flushed:
	default:
		p.writing, err = p.client.ShortStream(p.ctx, p.name)
	}
	return err
}

// flush lets the open piece end. The whole Stream has written so many messages by now.
func (p *pieces) flush(messages int) {
	if p.writing == nil {
		return
	}
	p.writing.messages += messages - p.counted
	p.counted = messages
	p.flushed <- p.writing // It has room, because open has left it empty.
	p.writing = nil
}

// close says that no further message comes. It must be called once, after flush.
func (p *pieces) close() {
	close(p.flushed)
	close(p.closed)
}

// run ends one piece after the other, and hands each to the receiver.
func (p *pieces) run() {
	for {
		select {
		case p.unread <- struct{}{}:
		case <-p.closed:
		case <-p.ctx.Done():
			return
		}
		piece, err := p.next(p.flushed)
		if errors.Is(err, errNoPiece) {
			close(p.ended)
		}
		if err != nil {
			return
		}
		_ = piece.CloseSend() // Its answers end with the same error.
		p.ended <- piece      // It has room for each token, and for the last piece.
		<-piece.begun
		if piece.failed != nil {
			p.failed.Store(&piece.failed)
			return
		}
	}
}

var errNoPiece = errors.New("the last piece has passed")

// next waits for a piece. The error is errNoPiece behind the last one, or an *UnreachableError.
func (p *pieces) next(from <-chan *Stream) (*Stream, error) {
	select {
	case piece, more := <-from:
		if !more {
			return nil, errNoPiece
		}
		return piece, nil
	case <-p.ctx.Done():
		return nil, &UnreachableError{p.client.base, wait.Cause(p.ctx)}
	}
}

// receive is Stream.Receive. After an answer, reading is the piece that has brought it.
func (p *pieces) receive() (Answer, error) {
	for {
		if p.reading == nil {
			piece, err := p.next(p.ended)
			if errors.Is(err, errNoPiece) {
				return Answer{}, io.EOF
			}
			if err != nil {
				return Answer{}, err
			}
			p.reading = piece
			select {
			case <-p.unread:
			default: // The last piece may have no token.
			}
		}
		a, err := p.reading.Receive()
		if err == nil {
			return a, nil
		}
		if !errors.Is(err, io.EOF) {
			p.failed.Store(new(err))
			return Answer{}, p.doubted(err)
		}
		p.reading.Close()
		p.reading = nil
	}
}

// doubted turns the error of a piece into that of the whole Stream. Even if this piece has not reached the
// process, the one behind it may have.
func (p *pieces) doubted(err error) error {
	if MayBeDelivered(err) {
		return err
	}
	if refused, ok := errors.AsType[*RefusedError](err); ok {
		unknown := *refused
		unknown.Outcome = unknownOutcome
		return &unknown
	}
	if unreachable, ok := errors.AsType[*UnreachableError](err); ok {
		err = unreachable.Err
	}
	return &UnreachableError{p.client.base, errors.New(err.Error())}
}
