package link

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"sync/atomic"

	"paxon/internal/sending"
	"paxon/retransmit"
	"paxon/wire"
)

const (
	// minFrame is the least number of bytes of a frame: that of an empty packet.
	minFrame = sending.FrameHeader + 7
	// readBuffer is the size of a reader's buffer until a frame needs a larger one.
	readBuffer = 64 << 10
	// readAtLeast is the least room that a buffer must have at its end for another frame to be read there.
	readAtLeast = 4 << 10
	// shareBytes is the least size of a value that stays in the reader's buffer. Shorter ones are copied out.
	// A buffer with such a value is not used again.
	shareBytes = 1 << 10
	// keptBuffer is the largest buffer that an empty queue keeps.
	keptBuffer = 4 << 20
)

// FrameError says that a connection carries something that is not a frame.
type FrameError struct {
	// Came is what was found, Expected what should have been.
	Came, Expected string
	// Err is the codec's error if the packet in the frame is wrong.
	Err error
}

// Error says what came and what was expected.
func (e *FrameError) Error() string {
	return fmt.Sprintf("link: %s, expected %s", e.Came, e.Expected)
}

// Unwrap returns the codec's error.
func (e *FrameError) Unwrap() error { return e.Err }

// frameReader reads packets from a stream of frames. Its memory grows with the bytes that have arrived, and
// not with the length that a frame announces.
type frameReader struct {
	in       io.Reader
	codec    *wire.Codec
	maxFrame int
	// buf[start:end] is read and not yet decoded. If shared, packets refer to bytes before start.
	buf        []byte
	start, end int
	shared     bool
	largest    int    // About the size of the largest recent frame.
	spare      []byte // A free buffer of readBuffer bytes, or nil.
	batch      []retransmit.Packet
	// unknown counts the frames that were skipped, because they have a message of a later build.
	unknown   *atomic.Uint64
	byzantine bool   // Config.Wary.
	waits     func() // Is called before each read for the rest of a frame. It may be nil.
}

func newFrameReader(in io.Reader, c *wire.Codec, maxFrame int) *frameReader {
	buf := make([]byte, min(readBuffer, maxFrame))
	return &frameReader{in: in, codec: c, maxFrame: maxFrame, buf: buf, unknown: new(atomic.Uint64)}
}

// next returns the packets of all complete frames that have arrived, at least one, and their size in bytes.
// The next call reuses the slice. The error is a *FrameError, the stream's, or io.EOF if the stream ends
// after a complete frame.
func (r *frameReader) next() (batch []retransmit.Packet, size int, err error) {
	clear(r.batch)
	r.batch = r.batch[:0]
	for {
		begin := r.start
		for err == nil && (!r.byzantine || len(r.batch) < byzantineBatch) {
			var whole bool
			if whole, err = r.frame(); !whole {
				break
			}
		}
		if len(r.batch) > 0 {
			return r.batch, r.start - begin, nil // An error comes again in the next call.
		}
		if err != nil {
			return nil, 0, err
		}
		if err = r.fill(); err != nil {
			return nil, 0, err
		}
	}
}

// frame decodes the first frame that was read, if it is complete.
func (r *frameReader) frame() (found bool, err error) {
	b := r.buf[r.start:r.end]
	if len(b) < sending.FrameHeader {
		return false, nil
	}
	size := binary.BigEndian.Uint32(b)
	if size < minFrame-sending.FrameHeader || uint64(size) > uint64(r.maxFrame-sending.FrameHeader) {
		return false, &FrameError{
			Came:     fmt.Sprintf("a frame of %d bytes", size),
			Expected: fmt.Sprintf("%d to %d", minFrame-sending.FrameHeader, r.maxFrame-sending.FrameHeader),
		}
	}
	if uint64(len(b)) < sending.FrameHeader+uint64(size) {
		return false, nil
	}
	whole := sending.FrameHeader + int(size)
	share := shareBytes
	if r.byzantine && 2*whole < len(r.buf) { // A short value would keep the whole buffer.
		share = math.MaxInt
	}
	p, shared, err := r.codec.DecodePacket(b[sending.FrameHeader:whole:whole], share)
	if err != nil {
		if bad, ok := errors.AsType[*wire.DecodeError](err); ok && bad.Later {
			r.start += whole
			r.unknown.Add(1)
			return true, nil
		}
		return false, &FrameError{Came: err.Error(), Expected: "a packet", Err: err}
	}
	r.start += whole
	r.shared = r.shared || shared
	r.largest = max(whole, r.largest-r.largest/16)
	r.batch = append(r.batch, p)
	return true, nil
}

// fill makes room and reads once. A frame that is too large for the buffer needs a larger one. That has the
// size of the frame if recent frames were about as large. Otherwise it has twice the bytes that have arrived.
func (r *frameReader) fill() error {
	left := r.end - r.start
	needs := left + 1
	if left >= sending.FrameHeader {
		needs = sending.FrameHeader + int(binary.BigEndian.Uint32(r.buf[r.start:]))
	}
	switch {
	case left == 0 && len(r.buf) > readBuffer:
		r.replace(readBuffer)
	case !r.shared && needs <= len(r.buf):
		copy(r.buf, r.buf[r.start:r.end])
		r.start, r.end = 0, left
	case needs <= len(r.buf)-r.start && (left > 0 || len(r.buf)-r.end >= readAtLeast):
	case needs <= max(2*r.largest, readBuffer):
		r.replace(max(needs, readBuffer))
	case left == len(r.buf)-r.start:
		r.replace(max(2*left, readBuffer))
	}
	if left > 0 && r.waits != nil {
		r.waits()
	}
	n, err := r.in.Read(r.buf[r.end:])
	r.end += n
	switch {
	case n > 0:
		return nil // An error comes again with the next read.
	case errors.Is(err, io.EOF) && left > 0:
		return &FrameError{
			Came:     fmt.Sprintf("the end after %d bytes of a frame", left),
			Expected: "the rest: the peer has stopped in the middle of a write",
		}
	case err == nil:
		return io.ErrNoProgress
	}
	return err
}

// replace moves what is not decoded yet to another buffer.
func (r *frameReader) replace(size int) {
	size = min(size, r.maxFrame)
	var buf []byte
	if size == len(r.spare) {
		buf, r.spare = r.spare, nil
	} else {
		buf = make([]byte, size)
	}
	r.end = copy(buf, r.buf[r.start:r.end])
	if !r.shared && len(r.buf) == min(readBuffer, r.maxFrame) {
		r.spare = r.buf
	}
	r.buf, r.start, r.shared = buf, 0, false
}
