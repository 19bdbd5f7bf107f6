package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"paxon/machine"
)

// imageOfMany returns the image of so many accounts.
func imageOfMany(accounts int) (image []byte) {
	for i := range accounts {
		image = fmt.Appendf(image, "\x06%06d", i)
		image = append(image, account{Balance: uint64(i), Frozen: i%2 == 0}.encode()...)
	}
	return image
}

func written(t *testing.T, image machine.Image) []byte {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, image(&out))
	return out.Bytes()
}

// The large Restore makes bbolt map its file anew. That and Close wait for all read transactions.
func TestAnImageThatWaitsBlocksNothing(t *testing.T) {
	b, m := driven(t)
	small, large := imageOfMany(3), imageOfMany(2*restoreStep+1)
	require.NoError(t, m.Restore(bytes.NewReader(small)))
	first := must(m.Snapshot())
	require.NoError(t, m.Restore(bytes.NewReader(large)))
	require.NoError(t, conservesMoney(b))
	second := must(m.Snapshot())
	require.Equal(t, "0", apply(m, "open ann"))
	require.NoError(t, b.Close())
	require.Equal(t, large, written(t, second))
	require.Equal(t, small, written(t, first))
	require.Len(t, must(os.ReadDir(filepath.Dir(b.file))), 1, "no temporary file stays")
}

func TestErrorsOfTheStreamAreReturned(t *testing.T) {
	_, m := driven(t)
	image, broken := imageOfMany(2), errors.New("broken")
	require.ErrorIs(t, m.Restore(io.MultiReader(bytes.NewReader(image), iotest.ErrReader(broken))), broken)
	for _, length := range []int{1, len(image) - 1} {
		require.ErrorContains(t, m.Restore(bytes.NewReader(image[:length])), "expected 15")
	}
	require.NoError(t, m.Restore(bytes.NewReader(image)))
	r, w := io.Pipe()
	require.NoError(t, r.CloseWithError(broken))
	require.ErrorIs(t, must(m.Snapshot())(w), broken)
}
