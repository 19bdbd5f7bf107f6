package pool

import (
	"slices"

	"paxon/internal/pack"
	"paxon/process"
	"paxon/tob/frame"
)

// Framer makes frames, and puts them one behind the other into shared pieces of memory. A batch of
// frames that were made in a row then exists already, and is not copied.
//
// For example, a process broadcasts three messages, whose frames have 110 bytes each. They take bytes 0
// to 329 of a piece. The batch of all three is piece[0:330].
//
// The garbage collector frees a piece when none of its frames is in use.
type Framer struct {
	piece     process.Derived[[]byte] // The current piece. It is free from its length on.
	size      process.Derived[int]    // The capacity of the last piece, in bytes.
	lastBatch process.Derived[int]    // The length of the last batch, in bytes.
}

// The capacities of pieces, in bytes. They begin at leastPiece, for processes that broadcast little,
// and double up to mostPiece. Only where batches are long they grow on, up to longestPiece: Go sets a
// new piece to zero, and the end of a long one has left the core's cache again before it is used.
const (
	leastPiece   = 1 << 10
	mostPiece    = 512 << 10
	longestPiece = 2 << 20
)

// Frame makes the frame of a run: messages of a client, with the sequence of the first. A frame longer
// than a quarter of the largest piece gets memory of its own.
func (f *Framer) Frame(c frame.Client, sequence uint64, payloads [][]byte) []byte {
	needs := frame.MaxHeader + pack.BinsSize(payloads)
	if len(payloads) > 1 {
		needs += frame.MaxRunHeader
	}
	most := max(mostPiece, min(2*f.lastBatch.Value, longestPiece))
	if needs > most/4 {
		return frame.AppendRun(make([]byte, 0, needs), c, sequence, payloads)
	}
	piece := f.piece.Value
	begin := len(piece)
	if cap(piece)-begin < needs {
		f.size.Value = min(max(2*f.size.Value, leastPiece, needs), most)
		piece, begin = make([]byte, 0, f.size.Value), 0
	}
	piece = frame.AppendRun(piece, c, sequence, payloads)
	f.piece.Value = piece
	return piece[begin:]
}

// Batched hears that all frames so far went into a batch of so many bytes. If the current piece has no
// room for another batch of this length, the next frame begins a new piece. Otherwise the next batch
// would be in two pieces, and would have to be copied.
func (f *Framer) Batched(bytes int) {
	f.lastBatch.Value = bytes
	if piece := f.piece.Value; cap(piece)-len(piece) < bytes {
		f.piece.Value = nil
	}
}

// batchBuilder joins frames to a batch.
type batchBuilder struct {
	batch  []byte
	copied bool // The batch has memory of its own. Otherwise it is where its frames are.
	hint   int  // The expected length of the batch, in bytes.
}

// fits reports whether a frame keeps the batch within maxBytes, or is its first one.
func (b *batchBuilder) fits(frame []byte, maxBytes int) bool {
	return len(b.batch) == 0 || len(b.batch)+len(frame) <= maxBytes
}

// add adds a frame. As long as each frame is right behind the one before in memory, the batch only
// grows over it. The first frame that is elsewhere makes add copy the batch, and all frames from then
// on.
func (b *batchBuilder) add(frame []byte) {
	n := len(b.batch)
	switch {
	case n == 0:
		b.batch = frame
	case b.copied:
		b.batch = append(b.batch, frame...)
	case cap(b.batch)-n >= len(frame) && &b.batch[:n+1][n] == &frame[0]:
		b.batch = b.batch[:n+len(frame)]
	default:
		own := make([]byte, 0, max(b.hint, 2*n, n+len(frame)))
		b.batch, b.copied = append(append(own, b.batch...), frame...), true
	}
}

// done is the batch. Appending to it does not overwrite the frames behind it.
func (b *batchBuilder) done() []byte { return slices.Clip(b.batch) }

// Join makes a batch of the first frames, up to maxBytes, and returns the others. A longer frame goes alone.
func Join(frames [][]byte, maxBytes int) (batch []byte, rest [][]byte) {
	var b batchBuilder
	for ; len(frames) > 0 && b.fits(frames[0], maxBytes); frames = frames[1:] {
		b.add(frames[0])
	}
	return b.done(), frames
}
