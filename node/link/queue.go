package link

import (
	"encoding/binary"
	"fmt"

	"paxon/internal/sending"
	"paxon/retransmit"
	"paxon/wire"
)

// apartBytes is the least size of a value that is written from where it is, and not copied into the queue.
const apartBytes = 2 << 10

// queue is frames for one peer. Its zero value is empty.
type queue struct {
	own     []byte       // The encoded frames, without the values apart.
	apart   []wire.Piece // Values that belong between two parts of own, in order.
	packets int
	size    int // Bytes in all.
}

// add encodes a packet as a frame. It returns full, and adds nothing, if the frame takes more than room
// bytes. The error says that the packet can never be sent.
func (q *queue) add(
	c *wire.Codec, p retransmit.Packet, maxFrame, room int,
) (full bool, err error) {
	begin := len(q.own)
	b, apart, err := c.AppendPacketPieces(append(q.own, 0, 0, 0, 0), q.apart, p, apartBytes)
	size, added := len(b)-begin, apart[len(q.apart):]
	for _, a := range added {
		size += len(a.Value)
	}
	if size > min(maxFrame, room) {
		clear(added) // The spare room of q.apart must not keep them in memory.
	}
	switch {
	case err != nil:
		return false, err
	case size > maxFrame:
		return false, fmt.Errorf("it takes %d bytes, expected at most the %d of Limits.MaxFrame",
			size, maxFrame)
	case size > room:
		return true, nil
	}
	binary.BigEndian.PutUint32(b[begin:], uint32(size-sending.FrameHeader))
	q.own, q.apart = b, apart
	q.packets++
	q.size += size
	return false, nil
}

// iovecs appends all bytes of the queue, in order, without copying them.
func (q *queue) iovecs(to [][]byte) [][]byte {
	from := 0
	for _, a := range q.apart {
		to = append(to, q.own[from:a.At], a.Value)
		from = a.At
	}
	if from < len(q.own) {
		to = append(to, q.own[from:])
	}
	return to
}

// empty removes all frames, and keeps the buffers for the next ones unless they are large.
func (q *queue) empty() {
	clear(q.apart)
	*q = queue{own: q.own[:0], apart: q.apart[:0]}
	if cap(q.own) > keptBuffer {
		q.own = nil
	}
}

// after drops the first n bytes.
func after(iovecs [][]byte, n int) [][]byte {
	for len(iovecs) > 0 && n >= len(iovecs[0]) {
		n -= len(iovecs[0])
		iovecs[0] = nil
		iovecs = iovecs[1:]
	}
	if n > 0 {
		iovecs[0] = iovecs[0][n:]
	}
	return iovecs
}
