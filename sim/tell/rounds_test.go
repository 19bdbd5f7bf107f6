package tell_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/sim/tell"
)

func TestRounds(t *testing.T) {
	var r tell.Rounds
	assert.Equal(t, "X@12. a.p1.1 1.p2", r.Short("X@12.p1.1. a.p1.1 1.p2"))
	const all = "1.p1.1 1.p1.1 2.p1.1<2.p2.1 3.p1.1 3.p1.2 3.p2.1"
	r.See(all)
	assert.Equal(t, "1 1 2.p1<2.p2 3.p1.1 3.p1.2 3.p2", r.Short(all))
	assert.Equal(t, "1.p3", r.Short("1.p3.1"))
}
