package bench

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoTwoChildrenGetOneAddress(t *testing.T) {
	same := []reply{{Addresses: []string{"a:1", "a:2"}}, {Addresses: []string{"a:2", "a:3"}}}
	apart := []reply{{Addresses: []string{"a:1"}}, {Addresses: []string{"b:1"}}}
	answers := [][]reply{same, apart}
	got, err := disjoint(func() ([]reply, error) {
		next := answers[0]
		answers = answers[1:]
		return next, nil
	})
	require.NoError(t, err)
	require.Equal(t, apart, got)

	_, err = disjoint(func() ([]reply, error) { return same, nil })
	require.ErrorContains(t, err, "expected none twice")
}
