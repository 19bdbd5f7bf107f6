package whole_test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/gob"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"paxon/machine/internal/whole"
	"paxon/machine/state"
)

// readerOf returns the reader that a machine gets.
func readerOf(image io.Reader) (given io.Reader) {
	_ = whole.Restore(func(r io.Reader) error {
		given = r
		return nil
	}, image)
	return given
}

func TestItIsAReader(t *testing.T) {
	text := strings.Repeat("abcdefg", 1000)
	require.NoError(t, iotest.TestReader(readerOf(strings.NewReader(text)), []byte(text)))
}

func TestDamageIsNoShortRead(t *testing.T) {
	r := readerOf(io.MultiReader(strings.NewReader("a"), iotest.ErrReader(state.ErrDamaged)))
	_, err := r.Read(make([]byte, 2))
	require.ErrorIs(t, err, state.ErrDamaged)
	_, err = r.(io.ByteReader).ReadByte()
	require.ErrorIs(t, err, state.ErrDamaged)
}

func TestTheNextReadLearnsOfAClosedSource(t *testing.T) {
	r := readerOf(iotest.TimeoutReader(strings.NewReader("abc")))
	for _, want := range []error{nil, iotest.ErrTimeout} {
		_, err := r.Read(make([]byte, 1))
		require.Equal(t, want, err)
	}
}

func TestBytesThatTheReaderHasBufferedAreUnread(t *testing.T) {
	oneByte := func(r io.Reader) error {
		_, err := r.(io.ByteReader).ReadByte()
		return err
	}
	require.NoError(t, whole.Restore(oneByte, bytes.NewReader(make([]byte, 2049))))
	require.ErrorContains(t, whole.Restore(oneByte, bytes.NewReader(make([]byte, 2050))), "2049 bytes")
}

// Each reader stops after the content, without a look at what follows.
func TestTheUsualReadersLeaveOnlyATrailer(t *testing.T) {
	content := make([]byte, 100<<10+1) // Tar pads it by 511 bytes.
	var inTar, inGzip, inGob bytes.Buffer
	archive := tar.NewWriter(&inTar)
	require.NoError(t, archive.WriteHeader(&tar.Header{Name: "state", Size: int64(len(content))}))
	_, err := archive.Write(content)
	require.NoError(t, errors.Join(err, archive.Close()))
	compressed := gzip.NewWriter(&inGzip)
	require.NoError(t, errors.Join(gob.NewEncoder(compressed).Encode(content), compressed.Close()))
	require.NoError(t, gob.NewEncoder(&inGob).Encode(content))

	readGob := func(r io.Reader) error { return gob.NewDecoder(r).Decode(new([]byte)) }
	require.NoError(t, whole.Restore(readGob, &inGob))
	require.NoError(t, whole.Restore(func(r io.Reader) error {
		plain, err := gzip.NewReader(r)
		require.NoError(t, err)
		return readGob(plain)
	}, &inGzip))
	require.NoError(t, whole.Restore(func(r io.Reader) error {
		files := tar.NewReader(r)
		_, err := files.Next()
		require.NoError(t, err)
		_, err = io.ReadFull(files, content)
		return err
	}, &inTar))
	require.Equal(t, 1535, inTar.Len())
}
