package api

import (
	"io"
	"sync"

	"paxon/internal/budget"
)

// Each request has narrow buffers, which are part of the fixed cost of its connection. A busy one borrows
// wide buffers while a budget has room. So a stalled client can only slow the others, for budget.SpareLag.
const (
	narrowBytes = 4 << 10
	wideBytes   = 64 << 10
	// readerBytes is the budget for the readers of deliveries, and streamBytes that for streams.
	readerBytes = 32 << 20
	streamBytes = 16 << 20
	// heldBytes is the budget for answers that wait for the end of their stream's body. A stream fails
	// without that room, so wide buffers must not use it up.
	heldBytes = 16 << 20
)

// width is a kind of wide buffers, and keeps those that are not in use.
type width struct {
	bytes int
	cost  int // What one holds of its budget.
	free  sync.Pool
}

//nolint:gochecknoglobals // A pool has no state that shows.
var (
	forAnswers = &width{bytes: wideBytes, cost: wideBytes}
	// A read of the disk has a fixed cost of two blocks.
	forHistory = &width{bytes: 4 * wideBytes, cost: 4 * wideBytes}
	// A stream also holds the copy that waits for room, and the list of its payloads.
	forStreams = &width{bytes: wideBytes, cost: 3 * wideBytes}
)

// buffer is memory that is narrow or wide. It belongs to one goroutine, which calls shrink at its end.
type buffer struct {
	share  budget.Share
	width  *width
	narrow []byte
	wide   *[]byte
}

func newBuffer(b *budget.Budget, p *budget.Pace, w *width) buffer {
	share := b.Share(w.cost)
	share.Pace = p
	return buffer{share: share, width: w}
}

// widest returns the memory, which is wide if the budget has room.
func (b *buffer) widest() []byte {
	if b.wide == nil && b.share.Borrow(b.width.cost) {
		if b.wide, _ = b.width.free.Get().(*[]byte); b.wide == nil {
			b.wide = new(make([]byte, b.width.bytes))
		}
	}
	if b.wide != nil {
		return *b.wide
	}
	return b.narrowest()
}

// narrowest returns the narrow memory.
func (b *buffer) narrowest() []byte {
	if b.shrink(); b.narrow == nil {
		b.narrow = make([]byte, narrowBytes)
	}
	return b.narrow
}

// shrink returns the wide memory to the budget.
func (b *buffer) shrink() {
	if b.wide != nil {
		b.width.free.Put(b.wide)
		b.wide = nil
		b.share.Release()
	}
}

// outlet collects the bytes of an answer, which costs less than a Write for each message.
type outlet struct {
	buffer
	to    io.Writer
	bytes []byte
	begun bool // A part of the answer was sent.
}

// lineBytes is more than a delivery or an answer has besides its payload.
const lineBytes = 256

// room makes room for more than lineBytes.
func (o *outlet) room() error {
	if cap(o.bytes)-len(o.bytes) > lineBytes {
		return nil
	}
	return o.renew()
}

func (o *outlet) renew() (err error) {
	if len(o.bytes) > 0 {
		err = o.write()
	}
	o.bytes = o.widest()[:0]
	return err
}

func (o *outlet) write() error {
	_, err := o.to.Write(o.bytes)
	o.begun, o.bytes = true, nil
	return err
}

// pass writes all that is collected, and then bytes that are not worth a copy.
func (o *outlet) pass(p []byte) error {
	if err := o.write(); err != nil {
		return err
	}
	_, err := o.to.Write(p)
	return err
}

// drain writes all that is collected, and holds no wide memory afterwards.
func (o *outlet) drain() error {
	defer o.shrink()
	return o.write()
}

// inlet buffers the body of a stream. It is wide while its reads find much.
type inlet struct {
	buffer
	from   io.Reader
	bytes  []byte // The result of the last read.
	at     int    // How many of them are used.
	failed error
	list   [][]byte // Memory for the payloads among them.
}

// arrived waits for bytes, and returns all that are buffered.
func (in *inlet) arrived() ([]byte, error) {
	for in.at == len(in.bytes) {
		if in.failed != nil {
			return nil, in.failed
		}
		var p []byte
		if len(in.bytes) >= narrowBytes/2 {
			p = in.widest()
		} else {
			p, in.list = in.narrowest(), nil
		}
		n, err := in.from.Read(p)
		in.bytes, in.at, in.failed = p[:n], 0, err
	}
	return in.bytes[in.at:], nil
}

func (in *inlet) Read(p []byte) (n int, err error) {
	if in.at == len(in.bytes) && in.failed == nil && len(p) >= narrowBytes {
		in.bytes, in.at, in.list = in.narrowest(), narrowBytes, nil // A long payload needs no buffer.
		n, in.failed = in.from.Read(p)
		return n, in.failed
	}
	arrived, err := in.arrived()
	n = copy(p, arrived)
	in.at += n
	return n, err
}

// ReadByte and UnreadByte keep the decoder of MessagePack from adding a buffer of its own.
func (in *inlet) ReadByte() (byte, error) {
	arrived, err := in.arrived()
	if err != nil {
		return 0, err
	}
	in.at++
	return arrived[0], nil
}

func (in *inlet) UnreadByte() error {
	in.at--
	return nil
}
