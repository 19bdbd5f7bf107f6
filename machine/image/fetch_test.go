package image

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/machine/state"
)

func TestIM3FetchResumesAfterACut(t *testing.T) {
	const chunk = 1 + blockBytes
	from := open(t, vfs.NewMem())
	b := save(t, from, 7, large)
	all := b.Size - preambleBytes + 3
	for _, cut := range []int64{0, 1, 3, chunk - 1, chunk, chunk + 9, 2 * chunk, all - 1} {
		fs := vfs.NewCrashableMem()
		to := open(t, fs)
		err, _ := fetch(t, to, from, b, cut)
		require.ErrorIs(t, err, errCut)
		require.Zero(t, to.Newest())
		require.NoError(t, to.Prune(7, nil))
		require.NoError(t, errors.Join(fetch(t, to, from, b, uncut)))
		require.Equal(t, all+cut%chunk, to.Fetched())
		require.Len(t, names(t, to), 1)
		requireImage(t, open(t, fs.CrashClone(vfs.CrashCloneCfg{})), b, large)
	}
}

func TestAServerSetsItsDamagedImageAside(t *testing.T) {
	from, other, to := open(t, vfs.NewMem()), open(t, vfs.NewMem()), open(t, vfs.NewMem())
	b := save(t, from, 7, large)
	alter(t, from, flip(blockBytes+99))
	fetched, served := fetch(t, to, from, b, uncut)
	require.ErrorIs(t, fetched, ErrGone)
	require.ErrorIs(t, served, state.ErrDamaged)
	require.Zero(t, from.Newest())
	require.Len(t, names(t, from), 1)
	save(t, from, 8, small)
	require.Len(t, names(t, from), 1, "the new image replaces it")

	save(t, other, 7, large)
	require.NoError(t, errors.Join(fetch(t, to, other, b, uncut)))
	require.Less(t, to.Fetched(), b.Size)
	fetched, _ = fetch(t, to, from, b, 0)
	require.NoError(t, fetched, "the store has the image")
	alter(t, to, flip(blockBytes+99))
	require.NoError(t, errors.Join(fetch(t, to, other, b, uncut)))
	requireImage(t, to, b, large)
}

func TestUnfinishedFetchesAreDropped(t *testing.T) {
	from, to := open(t, vfs.NewMem()), open(t, vfs.NewMem())
	b, newer := save(t, from, 7, large), save(t, from, 8, small)
	for _, drop := range []func(){
		func() { require.NoError(t, errors.Join(fetch(t, to, from, newer, uncut))) },
		func() { require.NoError(t, to.Prune(8, nil)) },
		to.Close,
	} {
		err, _ := fetch(t, to, from, b, blockBytes+99)
		require.ErrorIs(t, err, errCut)
		drop()
		require.Len(t, names(t, to), 1)
	}
}

func TestTransfersWithASilentPeerEnd(t *testing.T) {
	for _, want := range []error{os.ErrDeadlineExceeded, ErrClosed, context.Canceled} {
		synctest.Test(t, func(t *testing.T) {
			s := open(t, vfs.NewMem())
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			ended := make(chan error)
			for range 2 { // The second waits for the first.
				conn, _ := net.Pipe()
				go func() {
					err := s.Fetch(ctx, conn, state.Base{Next: 7, Size: 99})
					ended <- err
				}()
			}
			running := 2
			if !errors.Is(want, context.Canceled) {
				conn, _ := net.Pipe()
				go func() { ended <- s.Serve(conn) }()
				running++
			}
			synctest.Wait()
			if end := map[error]func(){ErrClosed: s.Close, context.Canceled: cancel}[want]; end != nil {
				end()
			}
			for range running {
				require.ErrorIs(t, <-ended, want)
			}
		})
	}
}

// saying returns a connection to a peer that sends input, and takes anything.
func saying(t *testing.T, input []byte) net.Conn {
	t.Helper()
	near, far := net.Pipe()
	go func() { _, _ = io.Copy(io.Discard, far) }()
	t.Cleanup(func() { near.Close() })
	return tapped{near, bytes.NewReader(input)}
}

func chunkOf(image []byte) []byte { return append([]byte{tagChunk}, image[preambleBytes:]...) }

func TestFetchRefusesAnotherImage(t *testing.T) {
	image, b := encode(t, testHead, small)
	s := open(t, vfs.NewMem())
	for _, wrong := range []state.Base{
		{Next: 8, Size: b.Size, Sum: b.Sum},
		{Next: 7, Size: 99, Sum: b.Sum},
		{Next: 7, Size: b.Size},
		{Next: 7},
	} {
		err := s.Fetch(t.Context(), saying(t, chunkOf(image)), wrong)
		require.Error(t, err)
	}
	s.options.Cluster = "blue"
	err := s.Fetch(t.Context(), saying(t, chunkOf(image)), b)
	require.ErrorContains(t, err, `cluster "red", expected "blue"`)
	require.Empty(t, names(t, s))
}

// No input gives a fetcher a wrong image, or takes a sound one from a server.
func FuzzTransfer(f *testing.F) {
	image, b := encode(f, testHead, small)
	f.Add(chunkOf(image))
	f.Add(flip(30)(chunkOf(image)))
	for _, offset := range []int64{-1, 0, preambleBytes, preambleBytes + 1, preambleBytes + blockBytes} {
		input, err := binary.Append(nil, binary.BigEndian, request{tagFetch, b, offset})
		require.NoError(f, err)
		f.Add(input)
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		s := open(t, vfs.NewMem())
		err := s.Fetch(t.Context(), saying(t, input), b)
		require.Equal(t, bytes.HasPrefix(input, chunkOf(image)), err == nil)
		require.Equal(t, err == nil, s.Newest() == b)
		save(t, s, 7, small)
		_ = s.Serve(saying(t, input))
		requireImage(t, s, b, small)
	})
}
