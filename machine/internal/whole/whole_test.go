package whole_test

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"paxon/machine/internal/whole"
	"paxon/machine/state"
)

func TestItIsAReader(t *testing.T) {
	text := strings.Repeat("abcdefg", 1000)
	require.NoError(t, iotest.TestReader(whole.Reader(strings.NewReader(text)), []byte(text)))
}

func TestDamageIsNoShortRead(t *testing.T) {
	r := whole.Reader(io.MultiReader(strings.NewReader("a"), iotest.ErrReader(state.ErrDamaged)))
	_, err := r.Read(make([]byte, 2))
	require.ErrorIs(t, err, state.ErrDamaged)
	_, err = r.(io.ByteReader).ReadByte()
	require.ErrorIs(t, err, state.ErrDamaged)
}

func TestTheNextReadLearnsOfAClosedSource(t *testing.T) {
	r := whole.Reader(iotest.TimeoutReader(strings.NewReader("abc")))
	for _, want := range []error{nil, iotest.ErrTimeout} {
		_, err := r.Read(make([]byte, 1))
		require.Equal(t, want, err)
	}
}
