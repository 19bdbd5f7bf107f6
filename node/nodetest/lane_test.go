package nodetest

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/process"
)

// connected returns the two ends of a connection from p1 to p2, and the lane from p1 to p2.
func connected(t *testing.T) (near, far net.Conn, there *lane) {
	t.Helper()
	n := newNetwork([]process.ID{1, 2}, nil)
	l, err := endpoint{n, 2}.Listen("p2:1")
	require.NoError(t, err)
	_, err = endpoint{n, 2}.Listen("p2:1")
	require.ErrorIs(t, err, syscall.EADDRINUSE)
	accepted := make(chan net.Conn)
	go func() {
		c, err := l.Accept()
		if err == nil {
			accepted <- c
		}
	}()
	near, err = endpoint{n, 1}.Dial(t.Context(), "p2:1")
	require.NoError(t, err)
	far = <-accepted
	require.Equal(t, "p1:1", far.RemoteAddr().String())
	require.Equal(t, near.LocalAddr(), far.RemoteAddr())
	require.NoError(t, l.Close())
	_, err = endpoint{n, 1}.Dial(t.Context(), "p2:1")
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
	return near, far, n.lanes[direction{1, 2}]
}

func send(t *testing.T, c net.Conn, text string) {
	t.Helper()
	_, err := c.Write([]byte(text))
	require.NoError(t, err)
}

// arrives requires that a text arrives after exactly that time.
func arrives(t *testing.T, c net.Conn, text string, after time.Duration) {
	t.Helper()
	begun := time.Now()
	found := make([]byte, len(text))
	_, err := io.ReadFull(c, found)
	require.NoError(t, err)
	require.Equal(t, text, string(found))
	require.Equal(t, after, time.Since(begun))
}

func TestDelayKeepsTheOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, there := connected(t)
		there.change(func() { there.delay = time.Second })
		send(t, near, "a")
		there.change(func() { there.delay = 0 })
		send(t, near, "b")
		arrives(t, far, "a", time.Second)
		arrives(t, far, "b", 0)
		send(t, far, "c")
		arrives(t, near, "c", 0)
	})
}

func TestWhatIsCutOffArrivesLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, there := connected(t)
		there.change(func() { there.cut = true })
		send(t, near, "a")
		time.AfterFunc(time.Minute, func() { there.change(func() { there.cut = false }) })
		arrives(t, far, "a", time.Minute)
	})
}

func TestDialWaitsWhileALaneIsCut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork([]process.ID{1, 2}, nil)
		l, err := endpoint{n, 2}.Listen("p2:1")
		require.NoError(t, err)
		back := n.lanes[direction{2, 1}]
		back.change(func() { back.cut = true })
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err = endpoint{n, 1}.Dial(ctx, "p2:1")
		require.ErrorIs(t, err, context.DeadlineExceeded)
		time.AfterFunc(time.Minute, func() { back.change(func() { back.cut = false }) })
		go func() { _, _ = l.Accept() }()
		begun := time.Now()
		_, err = endpoint{n, 1}.Dial(t.Context(), "p2:1")
		require.NoError(t, err)
		require.Equal(t, time.Minute, time.Since(begun))
	})
}

// A writer waits while the stream is full, up to its deadline.
func TestAStreamIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, _ := connected(t)
		much := make([]byte, streamBytes+1)
		require.NoError(t, near.SetDeadline(time.Now().Add(time.Second)))
		n, err := near.Write(much)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.Equal(t, streamBytes, n)
		_, err = near.Read(much)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.NoError(t, near.SetDeadline(time.Time{}))
		wrote := make(chan error, 1)
		go func() {
			_, err := near.Write(much[:1])
			wrote <- err
		}()
		require.NoError(t, wait.For(t.Context(), time.Minute))
		require.Empty(t, wrote)
		_, err = io.ReadFull(far, much)
		require.NoError(t, err)
		require.NoError(t, <-wrote)
	})
}

func TestClosedConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, _ := connected(t)
		send(t, near, "a")
		require.NoError(t, near.Close())
		require.NoError(t, near.Close())
		arrives(t, far, "a", 0)
		var one [1]byte
		_, err := far.Read(one[:])
		require.ErrorIs(t, err, io.EOF)
		_, err = far.Write(one[:])
		require.ErrorIs(t, err, syscall.EPIPE)
		_, err = near.Read(one[:])
		require.ErrorIs(t, err, net.ErrClosed)
		_, err = near.Write(one[:])
		require.ErrorIs(t, err, net.ErrClosed)
	})
}

func TestAWriterThatIsCutOffKnowsOfNoClose(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, there := connected(t)
		there.change(func() { there.cut = true })
		require.NoError(t, far.Close())
		send(t, near, "a")
		there.change(func() { there.cut = false })
		_, err := near.Write([]byte("b"))
		require.ErrorIs(t, err, syscall.EPIPE)
	})
}

var errGone = errors.New("gone")

// The locks of an incarnation that has ended are free for the next one.
func TestLocksEndWithTheIncarnation(t *testing.T) {
	files := vfs.NewCrashableMem()
	first := newDisk(files, newDrive())
	_, err := first.Lock("a")
	require.NoError(t, err)
	closed, err := first.Lock("b")
	require.NoError(t, err)
	require.NoError(t, closed.Close())
	next := newDisk(files, newDrive())
	_, err = next.Lock("a")
	require.Error(t, err)
	first.fail(errGone)
	require.NoError(t, first.unlock())
	_, err = next.Lock("a")
	require.NoError(t, err)
	_, err = next.Lock("b")
	require.NoError(t, err)
	require.NoError(t, closed.Close(), "and it frees nothing")
	_, err = newDisk(files, newDrive()).Lock("b")
	require.Error(t, err)
	_, err = first.Lock("c")
	require.ErrorIs(t, err, errGone)
}
