//go:build long

package redis

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestMatchTime matches a pattern that takes the recursive algorithm exponential time, and one that takes
// this one too long.
func TestMatchTime(t *testing.T) {
	for pattern, want := range map[string]bool{
		strings.Repeat("a*", 1000) + "b": false, strings.Repeat("*a", 1000) + "*": true,
	} {
		is, err := new(client).matches(pattern, strings.Repeat("a", 10_000))
		require.NoError(t, err)
		assert.Equal(t, want, is)
	}
	_, err := new(client).matches("*"+strings.Repeat("a", 4<<20)+"b", strings.Repeat("a", 8<<20))
	assert.Equal(t, errPattern, err)
}
