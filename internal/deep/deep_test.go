package deep_test

import (
	"bytes"
	"io"
	"io/fs"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/deep"
)

type data struct {
	Lists   [][]int
	Entries map[string][]int
	Pair    [2][]int
	Inner   *data
	Empty   []int
}

func sample() data {
	return data{
		Lists: [][]int{{1}, nil}, Entries: map[string][]int{"a": {2}}, Pair: [2][]int{{3}},
		Inner: &data{Lists: [][]int{{4}}}, Empty: []int{},
	}
}

func TestACopyIsEqualAndSharesNothing(t *testing.T) {
	original := sample()
	c := deep.Copy(original)
	require.Equal(t, original, c, "nil and empty stay apart")
	for _, list := range [][]int{c.Lists[0], c.Entries["a"], c.Pair[0], c.Inner.Lists[0]} {
		clear(list)
	}
	clear(c.Entries)
	require.Equal(t, sample(), original)
}

func TestObjectsStayShared(t *testing.T) {
	type objects struct {
		Buffer *bytes.Buffer
		Err    error
	}
	original := objects{&bytes.Buffer{}, &fs.PathError{}}
	c := deep.Copy(original)
	require.Same(t, original.Buffer, c.Buffer)
	require.Same(t, original.Err, c.Err)
}

func TestAnErrorIsCopiedUnlessItIsASentinel(t *testing.T) {
	var original error = &fs.PathError{Op: "read", Err: io.EOF}
	require.Equal(t, original, deep.Copy(original))
	require.NotSame(t, original, deep.Copy(original))
	require.Same(t, io.EOF, deep.Copy(io.EOF))
	require.NoError(t, deep.Copy[error](nil))
}
