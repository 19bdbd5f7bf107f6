package links_test

import (
	"bytes"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/links"
)

// echo sends back what it gets, on one connection after the other.
func echo(t testing.TB) (address string) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			c, err := listener.Accept()
			if err != nil {
				return
			}
			go func() { _, _ = io.Copy(c, c) }()
		}
	}()
	return listener.Addr().String()
}

// exchange sends some bytes over a connection and wants them back.
func exchange(t testing.TB, c net.Conn, text string) {
	t.Helper()
	_, err := c.Write([]byte(text))
	require.NoError(t, err)
	got := make([]byte, len(text))
	_, err = io.ReadFull(c, got)
	require.NoError(t, err)
	require.Equal(t, text, string(got))
}

// Bytes sent while a process is isolated arrive after its release, in both directions and in order.
func TestLinks(t *testing.T) {
	l := links.New()
	defer l.Close()
	for name, add := range map[string]func() (string, error){
		"of a pair": func() (string, error) { return l.Add(0, 1, echo(t), time.Millisecond) },
		"shared": func() (string, error) {
			return l.AddShared(1, echo(t), func(from int) time.Duration {
				return time.Duration(from) * time.Millisecond
			}, func(b []byte) (int, bool) { return 2, b[0] == '2' })
		},
	} {
		t.Run(name, func(t *testing.T) {
			address, err := add()
			require.NoError(t, err)
			c, err := net.Dial("tcp", address)
			require.NoError(t, err)
			defer c.Close()
			exchange(t, c, "1 hello")
			exchange(t, c, "2 hello")
			for _, p := range []int{0, 1, 2} {
				l.Isolate(p, true)
				_, err = c.Write([]byte("held, "))
				require.NoError(t, err)
				l.Isolate(p, false)
				got := make([]byte, len("held, "))
				_, err = io.ReadFull(c, got)
				require.NoError(t, err)
				exchange(t, c, "and on")
			}
		})
	}
}

// N5. The lower processes share one link to the target of AddShared, so a cut of one hits all.
func TestACutOfASharedLinkEndsTheConnectionsThatHaveLostBytes(t *testing.T) {
	l := links.NewShallow()
	defer l.Close()
	address, err := l.AddShared(4, echo(t), nil, nil)
	require.NoError(t, err)
	c, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer c.Close()
	exchange(t, c, "hello")
	require.EqualValues(t, len("hello"), l.Busiest())

	mend := l.Cut(2, 4, false)
	_, err = c.Write(make([]byte, 32<<20)) // The sockets hold less, so the link has read some of it.
	require.NoError(t, err)
	require.Zero(t, l.Busiest())
	mend()
	rest, _ := io.ReadAll(c) // The error is the reset.
	require.Empty(t, rest)
}

// More bytes than are ever in flight come whole, and in order.
func TestBytesInOrder(t *testing.T) {
	l := links.New()
	defer l.Close()
	address, err := l.Add(0, 1, echo(t), 200*time.Microsecond)
	require.NoError(t, err)
	c, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer c.Close()
	sent := make([]byte, 1<<20)
	for i := range sent {
		sent[i] = byte(i / 7)
	}
	const times = 10
	go func() {
		for range times {
			_, _ = c.Write(sent) // What is missing, the other side misses.
		}
	}()
	got := make([]byte, len(sent))
	for range times {
		_, err := io.ReadFull(c, got)
		require.NoError(t, err)
		require.True(t, bytes.Equal(sent, got))
	}
}

// BenchmarkRoundTrip reports by how much round trips are longer than twice the delay.
func BenchmarkRoundTrip(b *testing.B) {
	for _, delay := range []time.Duration{0, 200 * time.Microsecond, 2500 * time.Microsecond} {
		b.Run(delay.String(), func(b *testing.B) {
			l := links.New()
			defer l.Close()
			address, err := l.Add(0, 1, echo(b), delay)
			require.NoError(b, err)
			c, err := net.Dial("tcp", address)
			require.NoError(b, err)
			defer c.Close()
			var late []time.Duration
			for b.Loop() {
				begun := time.Now()
				exchange(b, c, "hello")
				late = append(late, time.Since(begun)-2*delay)
			}
			slices.Sort(late)
			b.ReportMetric(float64(late[len(late)/2].Nanoseconds())/1e3, "µs-late-p50")
			b.ReportMetric(float64(late[len(late)*99/100].Nanoseconds())/1e3, "µs-late-p99")
		})
	}
}

// BenchmarkBandwidth sends in one direction.
func BenchmarkBandwidth(b *testing.B) {
	for _, delay := range []time.Duration{0, 200 * time.Microsecond, 100 * time.Millisecond} {
		b.Run(delay.String(), func(b *testing.B) {
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			require.NoError(b, err)
			defer listener.Close()
			l := links.New()
			defer l.Close()
			address, err := l.Add(0, 1, listener.Addr().String(), delay)
			require.NoError(b, err)
			from, err := net.Dial("tcp", address)
			require.NoError(b, err)
			defer from.Close()
			to, err := listener.Accept()
			require.NoError(b, err)
			defer to.Close()
			sent, got := make([]byte, 1<<20), make([]byte, 1<<20)
			b.SetBytes(int64(len(sent)))
			go func() {
				for {
					if _, err := from.Write(sent); err != nil {
						return
					}
				}
			}()
			for b.Loop() {
				_, err := io.ReadFull(to, got)
				require.NoError(b, err)
			}
		})
	}
}

// N4. Each direction of a connection counts at the uplink of its sender, and at the downlink of its receiver.
func TestLimit(t *testing.T) {
	l := links.New()
	defer l.Close()
	l.Limit(0, 100e6)
	address, err := l.Add(0, 1, echo(t), time.Millisecond)
	require.NoError(t, err)
	c, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer c.Close()
	exchange(t, c, strings.Repeat("0123456789", 5000))
	for p := range 2 {
		up, down := l.Carried(p)
		require.Equal(t, []int64{50_000, 50_000}, []int64{up, down})
	}
}
