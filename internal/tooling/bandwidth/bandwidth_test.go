package bandwidth_test

import (
	"io"
	"math/rand/v2"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/wait"
)

const queue = 256 << 10

// sink counts bytes.
type sink struct{ atomic.Int64 }

func (s *sink) Write(p []byte) (int, error) { s.Add(int64(len(p))); return len(p), nil }
func (*sink) Close() error                  { return nil }

// flood writes until the network is closed.
func flood(n *bandwidth.Network, from, to, size int) *sink {
	s := &sink{}
	w := n.Writer(from, to, s)
	go func() {
		for p, err := make([]byte, size), error(nil); err == nil; {
			_, err = w.Write(p)
		}
	}()
	return s
}

// B3, B4.
func TestAConnectionIsLikeASocket(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := bandwidth.New(queue)
		defer n.Close()
		n.Limit(1, 0, bandwidth.Mbit)
		near, far := net.Pipe()
		c, sent := n.Conn(0, 1, near), make([]byte, 2*queue)
		_, _ = rand.NewChaCha8([32]byte{}).Read(sent) // It never fails.
		require.NoError(t, c.SetWriteDeadline(time.Now().Add(time.Second)))
		written, err := c.Write(sent)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.Equal(t, queue, written)

		require.NoError(t, c.SetDeadline(time.Time{}))
		go func() {
			_, _ = c.Write(sent[written:]) // The reader misses what fails.
			_ = c.Close()
		}()
		got, err := io.ReadAll(far)
		require.NoError(t, err)
		require.Equal(t, sent, got)
		_, err = c.Write(sent)
		require.ErrorIs(t, err, net.ErrClosed)
	})
}

func TestAWriterLearnsThatItsReaderIsGone(t *testing.T) {
	n := bandwidth.New(queue)
	defer n.Close()
	near, far := net.Pipe()
	require.NoError(t, far.Close())
	_, err := n.Conn(0, 1, near).Write(make([]byte, 2*queue))
	require.ErrorIs(t, err, io.ErrClosedPipe)
}

func TestParse(t *testing.T) {
	for text, want := range map[string]bandwidth.Rate{"100Mbit": 100e6, "2.5 gbit/s": 2.5e9, "64kbit": 64e3} {
		got, err := bandwidth.Parse(text)
		require.NoError(t, err)
		require.Equal(t, want, got)
		again, err := bandwidth.Parse(got.String())
		require.NoError(t, err)
		require.Equal(t, want, again)
	}
	for _, text := range []string{"", "100", "100MB", "0Mbit", "-1Mbit", "NaNMbit", "InfGbit", "Mbit"} {
		_, err := bandwidth.Parse(text)
		require.ErrorContains(t, err, "such as 100Mbit", text)
	}
}

// BenchmarkRealTime reports the share of its rate that an uplink with two connections carries.
func BenchmarkRealTime(b *testing.B) {
	for _, rate := range []bandwidth.Rate{20 * bandwidth.Mbit, bandwidth.Gbit} {
		b.Run(rate.String(), func(b *testing.B) {
			n := bandwidth.New(4 << 20)
			defer n.Close()
			n.Limit(0, rate, rate)
			one, two := flood(n, 0, 1, 64<<10), flood(n, 0, 2, 64<<10)
			for b.Loop() {
				require.NoError(b, wait.For(b.Context(), time.Millisecond))
			}
			b.ReportMetric(float64(one.Load()+two.Load())/b.Elapsed().Seconds()/rate.Bytes(), "share")
		})
	}
}
