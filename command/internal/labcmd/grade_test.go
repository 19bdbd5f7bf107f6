package labcmd

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/teach/labs"
)

func TestSeedFollowsKeyAndLab(t *testing.T) {
	seed := func(key string, lab int) uint64 {
		return (&grading{Grade: Grade{Key: key}, lab: labs.All()[lab]}).seed()
	}
	first := seed("a", 1)
	assert.Equal(t, first, seed("a", 1))
	assert.NotEqual(t, first, seed("b", 1))
	assert.NotEqual(t, first, seed("a", 2))
}
