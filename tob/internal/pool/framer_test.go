package pool

import (
	"bytes"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob/frame"
)

// The memory for a frame is reserved by the lengths of the longest numbers. If all numbers have that
// length, no byte is left over.
func TestFrameHeaderIsTheMost(t *testing.T) {
	longest := frame.Broadcast{
		Client: frame.Client{
			Process: math.MaxUint32, Incarnation: math.MaxUint64, Number: math.MaxUint64,
			Born: math.MaxUint64,
		},
		Sequence: math.MaxUint64, Payload: make([]byte, math.MaxUint16+1),
	}
	var f Framer
	made := f.Frame(longest.Client, longest.Sequence, [][]byte{longest.Payload})
	require.Len(t, made, frame.MaxHeader+frame.MaxPayloadHeader+len(longest.Payload))
	require.Equal(t, len(made), cap(made))
}

// one makes the frame of a message alone.
func (f *Framer) one(m frame.Broadcast) []byte {
	return f.Frame(m.Client, m.Sequence, [][]byte{m.Payload})
}

// Frames share memory, and do not overlap.
func TestFramesAreApart(t *testing.T) {
	var f Framer
	var made [][]byte
	for i := range 2000 {
		m := frame.Broadcast{Sequence: uint64(i), Payload: bytes.Repeat([]byte{byte(i)}, i%400)}
		made = append(made, f.one(m))
		if i%100 == 99 {
			f.Batched(3000)
		}
	}
	for i, b := range made {
		m, n, err := frame.ParseFrame(b)
		require.NoError(t, err)
		require.Equal(t, len(b), n)
		require.Equal(t, uint64(i), m.Sequence)
		require.Equal(t, bytes.Repeat([]byte{byte(i)}, i%400), append([]byte{}, m.Payload...))
	}
	large := f.one(frame.Broadcast{Payload: make([]byte, mostPiece)})
	require.LessOrEqual(t, cap(large), frame.MaxHeader+frame.MaxPayloadHeader+mostPiece)
}

func TestFramesAllocateRarely(t *testing.T) {
	var f Framer
	payload := make([]byte, 128)
	for range 1000 {
		f.one(frame.Broadcast{Payload: payload})
	}
	require.Less(t, testing.AllocsPerRun(10000, func() { f.one(frame.Broadcast{Payload: payload}) }), 0.01)
}

// A batch of frames that were made in a row is not copied, except where a piece of memory ends. It has
// their bytes either way, and frames that are made later do not overwrite it.
func TestBatchesAreWhereTheirFramesAre(t *testing.T) {
	var f Framer
	payload := make([]byte, 100)
	f.size.Value = 1 << 13
	copied := 0
	for i := range 100 {
		b := batchBuilder{}
		var want []byte
		first := []byte(nil)
		for j := range i % 20 {
			payload[0] = byte(i + j)
			made := f.one(frame.Broadcast{Sequence: uint64(j), Payload: payload})
			if j == 0 {
				first = made
			}
			want = append(want, made...)
			b.add(made)
		}
		f.Batched(len(want))
		batch := b.done()
		require.Equal(t, want, append([]byte(nil), batch...))
		require.Equal(t, len(batch), cap(batch))
		if len(batch) > 0 && &batch[0] != &first[0] {
			copied++
		}
	}
	require.Less(t, copied, 10)
	b := batchBuilder{}
	x, y := f.one(frame.Broadcast{Payload: payload}), f.one(frame.Broadcast{Payload: payload})
	b.add(y)
	b.add(x) // Not behind y.
	require.Equal(t, append(append([]byte(nil), y...), x...), b.done())
	require.True(t, b.copied)
}

// Long batches are not copied either, up to a megabyte, once there were some of that length.
func TestLongBatchesAreWhereTheirFramesAre(t *testing.T) {
	for _, size := range []int{1 << 10, 50 << 10, 200 << 10, 256 << 10} {
		var f Framer
		var b batchBuilder
		for range 8 {
			b = batchBuilder{}
			for range 4 {
				b.add(f.one(frame.Broadcast{Payload: make([]byte, size-100)}))
			}
			f.Batched(len(b.batch))
		}
		require.False(t, b.copied, "of %d bytes each", size)
	}
}

func TestJoinTakesTheFramesThatFit(t *testing.T) {
	batch, rest := Join([][]byte{[]byte("a"), []byte("b"), []byte("long")}, 2)
	require.Equal(t, "ab", string(batch))
	batch, rest = Join(rest, 2)
	require.Equal(t, "long", string(batch), "it goes alone")
	require.Empty(t, rest)
}

func TestALongRunGetsMemoryForItsLongestHeaders(t *testing.T) {
	var f Framer
	made := f.Frame(a, 1, [][]byte{make([]byte, mostPiece), nil})
	const payloadHeaders = 5 + 2
	require.Equal(t, frame.MaxHeader+frame.MaxRunHeader+payloadHeaders+mostPiece, cap(made))
}
