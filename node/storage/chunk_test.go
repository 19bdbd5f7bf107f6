package storage

import (
	"bytes"
	"io"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/record"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// newLogWriter calls record.NewLogWriter, whose second parameter has a type that Pebble does not export.
func newLogWriter[T ~uint64](
	construct func(io.Writer, T, record.LogWriterConfig) *record.LogWriter,
	w io.Writer, number uint32, config record.LogWriterConfig,
) *record.LogWriter {
	return construct(w, T(number), config)
}

// The writer's bytes are the same as those of Pebble's own writer.
func TestChunksAreThoseOfPebble(t *testing.T) {
	rng := rand.New(rand.NewPCG(7, 7))
	sizes := []int{
		0, 1, blockBytes, blockBytes - headerBytes, 100, blockBytes - 119 - headerBytes*2, 0,
		3 << 20, 17,
	}
	for range 500 {
		sizes = append(sizes, rng.IntN(1<<rng.IntN(18)))
	}
	var theirs bytes.Buffer
	theirWriter := newLogWriter(record.NewLogWriter, &theirs, 77, record.LogWriterConfig{
		WriteWALSyncOffsets: func() bool { return true },
	})
	fs := vfs.NewMem()
	file, err := fs.Create("log", category)
	require.NoError(t, err)
	ours := chunkWriter{file: file, number: 77}
	for i, size := range sizes {
		p := patterned(size, byte(i))
		end, err := theirWriter.WriteRecord(p)
		require.NoError(t, err)
		ours.beginRecord()
		half := rng.IntN(size + 1)
		_, _ = ours.Write(p[:half])
		_, _ = ours.Write(p[half:])
		ours.endRecord()
		require.Equal(t, end, ours.position())
		if rng.IntN(3) == 0 {
			ours.flush()
		}
	}
	ours.flush()
	require.NoError(t, ours.err)
	require.NoError(t, theirWriter.Close())
	data, err := fs.UnsafeGetFileDataBuffer("log")
	require.NoError(t, err)
	require.True(t, bytes.Equal(theirs.Bytes()[:ours.position()], data))

	i := 0
	end, err := readRecords(bytes.NewReader(data), 77, math.MaxInt64, func(_ int64, p []byte) error {
		require.True(t, bytes.Equal(patterned(sizes[i], byte(i)), p), "record %d", i)
		i++
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, len(sizes), i)
	require.Equal(t, ours.position(), end)
}

// readByPebble is readRecords by Pebble's Reader. It returns the records, and the position behind them.
func readByPebble[T ~uint64](
	construct func(io.Reader, T) *record.Reader, data []byte, number uint32,
) (records []string, end int64) {
	r := construct(bytes.NewReader(data), T(number))
	for {
		next, err := r.Next()
		if err != nil {
			return records, end
		}
		payload, err := io.ReadAll(next)
		if err != nil {
			return records, end
		}
		records, end = append(records, string(payload)), nextChunk(r.Offset())
	}
}

// The segments are cut, torn, overwritten only in part, or read from a later block. The records are short,
// because Pebble takes long over a wrong checksum of a long one.
func TestRecordsAreThoseThatPebbleReads(t *testing.T) {
	rng := rand.New(rand.NewPCG(8, 8))
	written := func(number uint32) []byte {
		w := chunkWriter{number: number}
		for w.position() < 3*blockBytes {
			w.beginRecord()
			_, _ = w.Write(patterned(rng.IntN(1<<rng.IntN(10)), byte(w.position())))
			w.endRecord()
		}
		return w.buf[:3*blockBytes]
	}
	for round := range 20 {
		whole, older := written(77), written(75)
		at := rng.IntN(len(whole))
		if round%2 == 0 {
			at = blockBytes - 2*headerBytes + rng.IntN(4*headerBytes)
		}
		for name, data := range map[string][]byte{
			"cut":    whole[:at],
			"torn":   append(whole[:at:at], make([]byte, len(whole)-at)...),
			"reused": append(whole[:at:at], older[at:]...),
			"later":  whole[blockBytes:],
		} {
			var got []string
			end, err := readRecords(bytes.NewReader(data), 77, math.MaxInt64, func(_ int64, p []byte) error {
				got = append(got, string(p))
				return nil
			})
			require.NoError(t, err)
			want, wantEnd := readByPebble(record.NewReader, data, 77)
			require.Equal(t, wantEnd, end, "%s at %d", name, at)
			require.Equal(t, want, got, "%s at %d", name, at)
		}
	}
}
