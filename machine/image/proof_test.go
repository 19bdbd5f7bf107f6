package image

import (
	"context"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/machine/state"
)

// fetchProven fetches from a server that is a function.
func fetchProven(ctx context.Context, to *Store, proof state.Proof, serve func(net.Conn) error) error {
	near, far := net.Pipe()
	served := make(chan struct{})
	go func() {
		defer close(served)
		defer far.Close()
		_ = serve(far)
	}()
	err := to.FetchProven(ctx, near, proof)
	near.Close()
	<-served
	return err
}

// chunks puts the tag of a CHUNK before each block, and drops the preamble.
type chunks struct{ io.Writer }

func (c chunks) Write(p []byte) (int, error) {
	if int64(len(p)) == preambleBytes {
		return len(p), nil
	}
	return c.Writer.Write(append([]byte{tagChunk}, p...))
}

// serving answers any FETCH with an image that has valid checksums.
func serving(body func(io.Writer) error) func(net.Conn) error {
	return func(conn net.Conn) error {
		_, _ = conn.Read(make([]byte, 64))
		_, err := Write(chunks{conn}, testCluster, 7, testHead, body)
		return err
	}
}

func TestIM5Proven(t *testing.T) {
	from, to := open(t, vfs.NewMem()), open(t, vfs.NewMem())
	proof, err := from.Prove(save(t, from, 7, large))
	require.NoError(t, err)

	// A liar can make an image with the size and the checksum of another. Then only the digest differs.
	other := proof
	other.Digest = "x" + proof.Digest[1:]
	require.ErrorContains(t, fetchProven(t.Context(), to, other, from.Serve), "the peer lies")
	require.Empty(t, names(t, to))

	before := to.Fetched()
	require.ErrorIs(t, fetchProven(t.Context(), to, proof, serving(func(w io.Writer) (err error) {
		for err == nil {
			_, err = w.Write(large)
		}
		return err
	})), state.ErrDamaged)
	require.Less(t, to.Fetched()-before, proof.Image.Size+blockBytes)
	require.Empty(t, names(t, to))

	require.ErrorIs(t, fetchProven(t.Context(), to, proof, serving(func(w io.Writer) error {
		_, _ = w.Write(large[1 : contentBytes+1])
		return io.ErrClosedPipe
	})), errCut)
	to.Abandon()
	require.NoError(t, fetchProven(t.Context(), to, proof, from.Serve))
	requireImage(t, to, proof.Image, large)
	require.Equal(t, []state.Base{proof.Image}, to.All())
}

func TestAPeerThatIsNeverSilentForLongEndsWithTheContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
		defer cancel()
		proof := state.Proof{Image: state.Base{Next: 7, Size: 1 << 30}}
		err := fetchProven(ctx, open(t, vfs.NewMem()), proof, func(conn net.Conn) (err error) {
			_, _ = conn.Read(make([]byte, 64))
			for _, err = conn.Write([]byte("C\x00\x10\x00\x00")); err == nil; {
				<-time.After(20 * time.Second) // In virtual time.
				_, err = conn.Write([]byte{0})
			}
			return err
		})
		require.ErrorIs(t, err, context.DeadlineExceeded)
	})
}
