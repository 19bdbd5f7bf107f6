//go:build long

package caspaxos_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
)

// A caller that repeats an edit does not restart the scan that this needs.
func TestAskingAgainInAScan(t *testing.T) {
	c := newCluster(t, 5, 5)
	left := 0
	for i := range 2000 {
		left++
		c.world.Call(1, func() {
			c.at(1).Change(fmt.Sprint(i), caspaxos.Set{Value: []byte("x")}, func(caspaxos.Outcome) { left-- })
		})
	}
	c.until(time.Minute, func() bool { return left == 0 })
	e := caspaxos.Edit{Remove: ids(5)}
	c.done(c.edit(e))
	most := 0
	for range 100 {
		if len(c.at(1).Configuration().Target) == 0 {
			require.Greater(t, most, 1000, "the scan came to most registers")
			require.Zero(t, c.at(1).Scanned(), "the scan is over")
			return
		}
		most = max(most, c.at(1).Scanned())
		c.done(c.edit(e))
	}
	require.Fail(t, "the scan restarts again and again")
}
