package prose_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/prose"
	"paxon/process"
)

func TestOnlyOneIsSingular(t *testing.T) {
	assert.Equal(t, "0 runs", prose.Counted(0, "run"))
	assert.Equal(t, "1 run", prose.Counted(1, "run"))
	assert.Equal(t, "2 runs", prose.Counted(uint64(2), "run"))
}

func TestAListEndsWithAnd(t *testing.T) {
	all := []process.ID{1, 2, 3}
	for n, expected := range []string{"", "p1", "p1 and p2", "p1, p2 and p3"} {
		assert.Equal(t, expected, prose.List(all[:n]))
	}
}
