package frame

import (
	"bytes"
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

// payloadsOf makes n payloads, of 0 to n − 1 bytes.
func payloadsOf(n int) [][]byte {
	var all [][]byte
	for i := range n {
		all = append(all, bytes.Repeat([]byte{byte(i)}, i))
	}
	return all
}

// A run unpacks to its messages.
func TestRunsRoundTrip(t *testing.T) {
	c := Client{1, 2, 3, 4}
	for _, n := range []int{1, 2, 15, 300} {
		for _, first := range []uint64{1, 127, math.MaxUint32} {
			payloads := payloadsOf(n)
			frame := AppendRun(nil, c, first, payloads)
			require.True(t, Whole(frame))
			i := 0
			for m := range Unpack(frame) {
				require.Equal(t, Broadcast{c, first + uint64(i), payloads[i]}, Broadcast{
					m.Client, m.Sequence, append([]byte{}, m.Payload...),
				}, "message %d of %d", i, n)
				i++
			}
			require.Equal(t, n, i)
			r, err := ParseRun(frame)
			require.NoError(t, err)
			require.Equal(t, frame, r.Append(nil))
		}
	}
}

// A frame that is cut, or has another number of payloads than it says, is not valid.
func TestRunsThatAreNone(t *testing.T) {
	frame := AppendRun(nil, Client{1, 2, 3, 4}, 5, [][]byte{[]byte("a"), []byte("bc")})
	for n := range frame {
		require.False(t, n > 0 && Whole(frame[:n]), "the first %d bytes", n)
	}
	for _, count := range []byte{0, 1, 3, 127} {
		frame[6] = count
		require.False(t, Whole(frame), "%d messages", count)
	}
}

// The tail of a run has the frame of its messages.
func TestRunsFromASequence(t *testing.T) {
	payloads := payloadsOf(5)
	whole, err := ParseRun(AppendRun(nil, Client{1, 1, 1, 1}, 7, payloads))
	require.NoError(t, err)
	for i := range payloads {
		rest := whole.Tail(7 + uint64(i))
		require.Equal(t, AppendRun(nil, Client{1, 1, 1, 1}, 7+uint64(i), payloads[i:]), rest.Frame)
	}
}

func FuzzRuns(f *testing.F) {
	f.Add(AppendRun(nil, Client{1, 2, 3, 4}, 5, payloadsOf(3)))
	f.Add(AppendRun(nil, Client{1, 2, 3, 4}, 5, payloadsOf(1)))
	f.Fuzz(func(t *testing.T, b []byte) {
		if !Whole(b) {
			return
		}
		var again []byte
		for s := ScanRuns(b); s.Next(); {
			again = s.Run.Append(again)
		}
		require.True(t, Whole(again))
		n := 0
		for range Unpack(b) {
			n++
		}
		for range Unpack(again) {
			n--
		}
		require.Zero(t, n)
	})
}

// Batches in which clients follow each other, and themselves, unpack to what ParseFrame finds.
func TestUnpackAsParseFrame(t *testing.T) {
	var batch []byte
	for i := range 300 {
		c := Client{1, 2, uint64(i / 7 % 3), 1 << (i / 50 * 8)}
		batch = AppendFrame(batch, Broadcast{c, uint64(i), bytes.Repeat([]byte{1}, i)})
	}
	rest := batch
	for m := range Unpack(batch) {
		want, n, err := ParseFrame(rest)
		require.NoError(t, err)
		require.Equal(t, want, m)
		rest = rest[n:]
	}
	require.Empty(t, rest)
}

func BenchmarkUnpack(b *testing.B) {
	var batch []byte
	for i := range 1000 {
		batch = AppendFrame(batch, Broadcast{Client{1, 1, 0, 1}, uint64(i) + 1<<20, make([]byte, 128)})
	}
	b.SetBytes(int64(len(batch)))
	for b.Loop() {
		for s := Scan(batch); s.Next(); {
			_ = s.Payload()
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/1000, "ns/message")
}
