package typed_test

import (
	"bytes"
	"hash/fnv"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/internal/typed"
)

type in[V any] struct{ V V }

func written(t *testing.T, image func(io.Writer) error) []byte {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, image(&b))
	return b.Bytes()
}

func digest(t *testing.T, state any) uint64 {
	t.Helper()
	h := fnv.New64a()
	require.NoError(t, typed.OfStruct(state)(h))
	return h.Sum64()
}

func restore(state any, image []byte) error {
	return typed.RestoreStruct(state, nil, bytes.NewReader(image[len(typed.StructMark):]))
}

// trip returns a value as it comes back. A replica that has restored it must write and hash the same.
func trip[V any](t *testing.T, v V) V {
	t.Helper()
	live, back := &in[V]{v}, &in[V]{}
	image := written(t, typed.OfStruct(live))
	require.NoError(t, restore(back, image))
	require.True(t, bytes.Equal(image, written(t, typed.OfStruct(back))), "the bytes differ")
	require.Equal(t, digest(t, live), digest(t, back))
	return back.V
}

func comesBack[V any](t *testing.T, v V) {
	t.Helper()
	require.Equal(t, v, trip(t, v))
}

func isRefused[V any](t *testing.T, v V, says string) {
	t.Helper()
	require.ErrorContains(t, typed.OfStruct(&in[V]{v})(io.Discard), says)
}

func readAs[To, From any](t *testing.T, v From) (To, error) {
	t.Helper()
	var back in[To]
	err := restore(&back, written(t, typed.OfStruct(&in[From]{v})))
	return back.V, err
}

func opensAs[To, From any](t *testing.T, v From, expected To) {
	t.Helper()
	back, err := readAs[To](t, v)
	require.NoError(t, err)
	require.Equal(t, expected, back)
}

func isRefusedAs[To, From any](t *testing.T, v From, says string) {
	t.Helper()
	_, err := readAs[To](t, v)
	require.ErrorContains(t, err, says)
}
