package image

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/zeebo/xxh3"

	"paxon/machine/state"
)

// The parts of a full block.
const (
	lengthBytes  = 4
	contentBytes = 1 << 20
	sumBytes     = 8
	blockBytes   = lengthBytes + contentBytes + sumBytes
)

var errEnded = errors.New("snapshot: a write after its end: write before the function returns")

// position is the end of the preamble or of a block.
type position struct {
	offset int64
	sum    uint64 // The sum that ends there.
}

// endOf returns the position at the end of an image.
func endOf(b state.Base) position { return position{b.Size, b.Sum} }

// behind returns the position behind a piece and its sum, which begin at p.
func (p position) behind(piece []byte) position {
	return position{p.offset + int64(len(piece)), binary.BigEndian.Uint64(piece[len(piece)-sumBytes:])}
}

// appendSum appends the sum to a piece that begins at p.
func (p position) appendSum(piece []byte) []byte {
	return binary.BigEndian.AppendUint64(piece, xxh3.HashSeed(piece, p.sum))
}

// verify checks the sum of a piece that begins at p.
func (p position) verify(piece []byte) error {
	came, expected := p.behind(piece).sum, xxh3.HashSeed(piece[:len(piece)-sumBytes], p.sum)
	if came != expected {
		return p.damaged("the checksum %016x, expected %016x", came, expected)
	}
	return nil
}

// fill reads all of a part of the piece that begins at p. An early end is damage.
func (p position) fill(r io.Reader, part []byte) error {
	_, err := io.ReadFull(r, part)
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return p.damaged("an early end, expected the rest of the snapshot")
	}
	return err
}

func (p position) damaged(format string, args ...any) error {
	what := fmt.Sprintf(format, args...)
	return fmt.Errorf("%w: from byte %d on it has %s", state.ErrDamaged, p.offset, what)
}

// blockWriter cuts content into blocks. Its first error stays.
type blockWriter struct {
	to    io.Writer
	at    position
	block []byte // Room for the length, and the content so far.
	err   error
}

// Write implements io.Writer.
func (w *blockWriter) Write(p []byte) (n int, err error) {
	for w.err == nil && n < len(p) {
		more := min(len(p)-n, lengthBytes+contentBytes-len(w.block))
		w.block = append(w.block, p[n:n+more]...)
		if n += more; len(w.block) == lengthBytes+contentBytes {
			w.flush()
		}
	}
	return n, w.err
}

func (w *blockWriter) flush() {
	binary.BigEndian.PutUint32(w.block, uint32(len(w.block)-lengthBytes))
	w.emit(w.at.appendSum(w.block))
}

// emit writes a piece with its sum, and uses its memory for the next block.
func (w *blockWriter) emit(piece []byte) {
	w.at, w.block = w.at.behind(piece), piece[:lengthBytes]
	_, w.err = w.to.Write(piece)
}

// end writes the last block.
func (w *blockWriter) end() (err error) {
	if w.err == nil {
		w.flush()
	}
	err, w.err = w.err, errEnded
	return err
}

// blockReader reads and checks blocks. It reads no byte beyond the last one.
type blockReader struct {
	from   io.Reader
	at     position // Behind the last block that was checked.
	end    position // Where the image must end, zero if that is unknown.
	ended  bool     // The last block was read.
	block  []byte
	unread []byte // The content that Read has not returned yet.
	err    error  // The first error of Read, except io.EOF.
}

// next reads one block into r.block.
func (r *blockReader) next() error {
	var length [lengthBytes]byte
	if err := r.at.fill(r.from, length[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint32(length[:])
	if n > contentBytes {
		return r.at.damaged("a block of %d bytes, expected at most %d", n, contentBytes)
	}
	size := lengthBytes + int(n) + sumBytes
	r.block = append(slices.Grow(r.block[:0], size), length[:]...)[:size]
	if err := r.at.fill(r.from, r.block[lengthBytes:]); err != nil {
		return err
	}
	if err := r.at.verify(r.block); err != nil {
		return err
	}
	at, last := r.at.behind(r.block), n < contentBytes
	if r.end != (position{}) && (last && at != r.end || !last && at.offset >= r.end.offset) {
		return r.at.damaged("a block of another snapshot, expected one of %d bytes with the checksum %016x",
			r.end.offset, r.end.sum)
	}
	r.at, r.ended = at, last
	return nil
}

// Read implements io.Reader for the content.
func (r *blockReader) Read(p []byte) (int, error) {
	for len(r.unread) == 0 {
		switch {
		case r.err != nil:
			return 0, r.err
		case r.ended:
			return 0, io.EOF
		}
		if r.err = r.next(); r.err == nil {
			r.unread = r.block[lengthBytes : len(r.block)-sumBytes]
		}
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

// left returns how many bytes of content Read has not returned yet. It reads nothing, so it needs r.end.
func (r *blockReader) left() int64 {
	stored := r.end.offset - r.at.offset
	blocks := (stored + blockBytes - 1) / blockBytes // Only the last one is not full.
	framing := blocks * (lengthBytes + sumBytes)
	return int64(len(r.unread)) + stored - framing
}

// blocksAt returns a reader of a file's blocks from an offset on.
func blocksAt(f io.ReaderAt, offset, size int64) (*blockReader, error) {
	from := io.NewSectionReader(f, offset-sumBytes, size-offset+sumBytes)
	var sum [sumBytes]byte
	before := position{offset: offset - sumBytes}
	err := before.fill(from, sum[:])
	return &blockReader{from: from, at: before.behind(sum[:])}, err
}

// blockStart returns the offset of the block that has the byte at an offset.
func blockStart(offset int64) int64 {
	return preambleBytes + max(offset-preambleBytes, 0)/blockBytes*blockBytes
}
