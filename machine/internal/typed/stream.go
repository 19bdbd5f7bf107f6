package typed

import (
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
)

const (
	chunkBytes     = 64 << 10 // A chunk ends after the value with which it has reached this size.
	mostChunkBytes = 1 << 20
	lengthBytes    = 4
)

// output writes chunks.
type output struct {
	to     io.Writer
	buffer []byte // It begins with room for the length.
}

func newOutput(to io.Writer) output { return output{to, make([]byte, lengthBytes, 512)} }

func (o *output) uint(n uint64) { o.buffer = binary.AppendUvarint(o.buffer, n) }
func (o *output) int(n int64)   { o.buffer = binary.AppendVarint(o.buffer, n) }
func (o *output) count(n int)   { o.uint(uint64(n)) }

func (o *output) bool(b bool) {
	if b {
		o.uint(1)
	} else {
		o.uint(0)
	}
}

func (o *output) text(s string) {
	o.count(len(s))
	raw(o, s, nil)
}

func (o *output) bytes(b []byte) {
	o.count(len(b))
	raw(o, b, nil)
}

// raw writes bytes without their length. Unless see is nil, it gets the copy of each piece.
func raw[B string | []byte](o *output, b B, see io.Writer) {
	for len(b) > 0 {
		n := min(len(b), chunkBytes)
		o.buffer, b = append(o.buffer, b[:n]...), b[n:]
		if see != nil {
			_, _ = see.Write(o.buffer[len(o.buffer)-n:]) // It is a hash.
		}
		o.spill()
	}
}

func (o *output) spill() {
	if len(o.buffer) >= chunkBytes {
		o.flush()
	}
}

func (o *output) flush() {
	binary.BigEndian.PutUint32(o.buffer, uint32(len(o.buffer)-lengthBytes))
	_, err := o.to.Write(o.buffer)
	check(err)
	o.buffer = o.buffer[:lengthBytes]
}

// end writes the rest, and the empty chunk.
func (o *output) end() {
	if len(o.buffer) > lengthBytes {
		o.flush()
	}
	o.flush()
}

// input reads chunks.
type input struct {
	from   io.Reader
	buffer []byte
	next   int // The first byte of the buffer that is unread.
	total  int // So many bytes have come.
	taken  int // So many elements have got memory.
}

func damaged(what string) error {
	return fmt.Errorf("machine: the snapshot is damaged: it has %s: restore another one", what)
}

// more appends a chunk to the unread bytes, and returns its length.
func (in *input) more() int {
	var length [lengthBytes]byte
	in.fill(length[:])
	n := int(binary.BigEndian.Uint32(length[:]))
	if n < 0 || n > mostChunkBytes {
		check(damaged(fmt.Sprintf("a chunk of %d bytes", n)))
	}
	unread := slices.Delete(in.buffer, 0, in.next)
	in.buffer, in.next, in.total = slices.Grow(unread, n)[:len(unread)+n], 0, in.total+n
	in.fill(in.buffer[len(unread):])
	return n
}

func (in *input) fill(b []byte) {
	_, err := io.ReadFull(in.from, b)
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		check(fmt.Errorf("machine: reading the snapshot: %w", err))
	}
}

func (in *input) needMore() {
	if in.more() == 0 {
		check(damaged("an early end"))
	}
}

// end reads the empty chunk.
func (in *input) end() {
	if in.next < len(in.buffer) || in.more() > 0 {
		check(damaged("bytes after its value"))
	}
}

func (in *input) uint() uint64 {
	for {
		n, size := binary.Uvarint(in.buffer[in.next:])
		if size > 0 {
			in.next += size
			return n
		}
		if size < 0 {
			check(damaged("a number of more than 64 bits"))
		}
		in.needMore()
	}
}

func (in *input) int() int64 {
	n := in.uint()
	return int64(n>>1) ^ -int64(n&1)
}

// below reads an index.
func (in *input) below(end int) int {
	n := in.uint()
	if n >= uint64(end) {
		check(damaged(fmt.Sprintf("the index %d among %d", n, end)))
	}
	return int(n)
}

// count reads a length.
func (in *input) count() int { return in.expect(in.uint()) }

// expect checks a length before memory is taken for it. Each element has a byte or more, so it reads ahead
// until a part of those bytes has come.
func (in *input) expect(n uint64) int {
	for uint64(in.total) < n/16 || n > math.MaxInt {
		in.needMore()
	}
	return int(n)
}

// reserve is expect for elements that get memory now. It counts them all, because lists may be nested.
func (in *input) reserve(n int) int {
	in.taken = in.expect(uint64(in.taken) + uint64(n))
	return n
}

// piece returns between 1 and n bytes. They are valid until the next call of a method.
func (in *input) piece(n int) []byte {
	if in.next == len(in.buffer) {
		in.needMore()
	}
	b := in.buffer[in.next:min(len(in.buffer), in.next+n)]
	in.next += len(b)
	return b
}

func (in *input) raw(to []byte) {
	for len(to) > 0 {
		to = to[copy(to, in.piece(len(to))):]
	}
}

func (in *input) text() string { return in.textOf(in.count()) }

func (in *input) textOf(n int) string {
	var b strings.Builder
	b.Grow(n)
	for b.Len() < n {
		b.Write(in.piece(n - b.Len()))
	}
	return b.String()
}

func (in *input) bytes() []byte {
	b := make([]byte, in.count())
	in.raw(b)
	return b
}
