package room

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
)

// followed returns the data, the lengths of its messages and the number of frames, from parts of one size.
func followed(wire []byte, size int) (data []byte, lengths []int, ended int) {
	var f frames
	var r requestReader
	for part := range slices.Chunk(wire, size) {
		f.follow(part, func(b []byte) {
			for data = append(data, b...); len(b) > 0; {
				n, announced, _ := r.next(b)
				if b = b[n:]; announced {
					lengths = append(lengths, r.left)
				}
			}
		}, func() { ended++ })
	}
	return data, lengths, ended
}

func sample(t testing.TB) []byte {
	t.Helper()
	var wire bytes.Buffer
	w := http2.NewFramer(&wire, nil)
	require.NoError(t, w.WriteSettings())
	require.NoError(t, w.WriteData(1, false, []byte("\x00\x00\x00")))
	require.NoError(t, w.WritePing(false, [8]byte{1}))
	require.NoError(t, w.WriteDataPadded(1, false, []byte("\x00\x02ab\x00\x00\x00\x00\x00"), make([]byte, 7)))
	require.NoError(t, w.WriteDataPadded(1, false, nil, []byte{}))
	require.NoError(t, w.WriteData(1, true, []byte("\x00\x00\x00\x00\x01c")))
	return wire.Bytes()
}

func TestFramesAreFollowedInAnyParts(t *testing.T) {
	wire := sample(t)
	for size := 1; size <= len(wire); size++ {
		data, lengths, ended := followed(wire, size)
		require.Equal(t, "\x00\x00\x00\x00\x02ab\x00\x00\x00\x00\x00\x00\x00\x00\x00\x01c", string(data))
		require.Equal(t, []int{2, 0, 1}, lengths)
		require.Equal(t, 6, ended)
	}
}

func FuzzFrames(f *testing.F) {
	f.Add(sample(f), uint8(3))
	f.Fuzz(func(t *testing.T, wire []byte, size uint8) {
		data, lengths, ended := followed(wire, len(wire)+1)
		inParts, theirLengths, theirEnds := followed(wire, 1+int(size))
		require.Equal(t, []any{data, lengths, ended}, []any{inParts, theirLengths, theirEnds})
	})
}
