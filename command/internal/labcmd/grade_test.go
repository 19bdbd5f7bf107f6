package labcmd

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/teach/labs"
)

func TestSeedFollowsKeyAndLab(t *testing.T) {
	seed := func(key string, lab int) uint64 {
		return seedOf(labs.All()[lab], key)
	}
	first := seed("a", 1)
	assert.Equal(t, first, seed("a", 1))
	assert.NotEqual(t, first, seed("b", 1))
	assert.NotEqual(t, first, seed("a", 2))
}
