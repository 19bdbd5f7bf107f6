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

const (
	// mostPieces is how many ended requests of a Stream may have unread answers, besides its last one. Each
	// holds a connection.
	mostPieces = 8
	// pieceBytes is the size from which a request takes no more messages. It may exceed that by one buffer,
	// and still stays well below the 1 MiB that nginx allows by default. A longer message goes alone.
	pieceBytes = 512 << 10
)

// pieces carries a Stream whose header a proxy has withheld. A request then gets its answers only after its
// body has ended. So the messages go in a series of short streams, the pieces, and a Flush ends one.
//
// A piece stays open until the process has begun to answer the one before, and takes the messages of further
// flushes meanwhile. So frequent flushes share a request, and no piece overtakes another inside a proxy that
// collects bodies. Once the open piece is full, the sender fills one more, and then waits.
//
// The answers are read into memory as they come. So all messages are delivered without a Receive, as far as
// they would be on a direct stream.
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
	working context.Context // It ends with ctx, or once failed is set.
	stop    context.CancelFunc
	answers answerQueue

	// These belong to the sender.
	writing *Stream // The open piece, from a write to the next flush.
	counted int     // The messages of the whole Stream at the last flush.
	size    int     // The bytes of the last piece.
}

// startPieces returns pieces that last until ctx ends.
func startPieces(ctx context.Context, c *Client, name tob.Client) *pieces {
	p := &pieces{
		ctx: ctx, client: c, name: name,
		flushed: make(chan *Stream, 1), ended: make(chan *Stream, mostPieces+1),
		unread: make(chan struct{}, mostPieces), closed: make(chan struct{}),
	}
	p.working, p.stop = context.WithCancel(ctx)
	go p.run()
	go p.collect()
	return p
}

// write adds bytes to the open piece. The last message that they begin has a payload of a length. The caller
// must call flush at the end of that message, or after an error.
func (p *pieces) write(b []byte, length int) (n int, err error) {
	if err = p.open(length); err == nil {
		n, err = p.writing.pipe.Write(b)
		p.size += n
	}
	if err != nil {
		//nolint:errorlint // Its type would tell the outcome of one piece as that of all.
		return n, fmt.Errorf("a request of the stream has failed: %v", err)
	}
	return n, nil
}

// open sets writing: to the open piece, or to a new one if that has ended or lacks room for a payload.
func (p *pieces) open(length int) (err error) {
	if failed := p.failed.Load(); failed != nil {
		return *failed
	}
	if p.writing != nil {
		return nil
	}
	if p.size+length <= pieceBytes {
		select {
		case p.writing = <-p.flushed:
			return nil
		default:
		}
	}
	p.size = 0
	p.writing, err = p.client.ShortStream(p.ctx, p.name)
	return err
}

// flush lets the open piece end. The whole Stream has written so many messages by now.
func (p *pieces) flush(messages int) {
	if p.writing == nil {
		return
	}
	p.writing.messages += messages - p.counted
	p.counted = messages
	select {
	case p.flushed <- p.writing: // It waits while a full piece is there.
	case <-p.working.Done():
		p.writing.Close()
	}
	p.writing = nil
}

// fail refuses further messages.
func (p *pieces) fail(err error) {
	p.failed.Store(&err)
	p.stop()
}

// close says that no further message comes. It must be called once, after flush.
func (p *pieces) close() {
	close(p.flushed)
	close(p.closed)
}

// run ends one piece after the other, and hands each to collect.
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
			p.fail(piece.failed)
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

// collect reads the answers of one piece after the other.
func (p *pieces) collect() {
	for {
		piece, err := p.next(p.ended)
		if errors.Is(err, errNoPiece) {
			err = io.EOF
		}
		if err != nil {
			p.answers.end(err)
			return
		}
		select {
		case <-p.unread:
		default: // The last piece may have no token.
		}
		if err := p.read(piece); !errors.Is(err, io.EOF) {
			p.fail(err)
			p.answers.end(p.doubted(err))
			return
		}
		piece.Close()
	}
}

// read queues the answers of a piece. The error is that of its Receive.
func (p *pieces) read(piece *Stream) (err error) {
	var some []Answer
	for err == nil {
		some, err = piece.ReceiveBatch(some[:0])
		p.answers.add(p.ctx, some)
	}
	return err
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
