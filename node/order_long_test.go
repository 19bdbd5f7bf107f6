//go:build long

package node_test

import (
	"testing"
	"testing/synctest"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// Each cluster compares equal orders across a restart first. Then p1, which leads, differs in one message.
func TestN7AProcessThatDiffersFromAMajorityStops(t *testing.T) {
	t.Parallel()
	for variant, x := range map[string]struct {
		processes int
		keepers   []process.ID
	}{
		"fall+spring": {}, "crash-stop": {}, "winter": {}, "summer": {}, "multi": {}, "fast": {},
		"generalized": {}, "thrifty": {}, "vertical": {}, "fall+lease+spring": {}, "grant": {},
		"mencius":               {},
		"chain+fall+spring":     {},
		"byzantine":             {4, []process.ID{1, 2, 3, 4}},
		"cheap+fall+spring":     {5, []process.ID{1, 3, 5}},
		"roles=pal.a.al.a.l.ca": {6, []process.ID{1, 3, 5}},
	} {
		if x.processes == 0 {
			x.processes, x.keepers = 3, []process.ID{1, 2, 3}
		}
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.New(t, withOdd(t, variant, x.processes, 1))
				c.AwaitLeader()
				first := c.Broadcast(1, []byte("first"))
				if variant != "crash-stop" {
					c.PowerFailure(3)
					c.Start(3)
				}
				requireOneOrder(t, c, first, x.keepers...)
				at := c.Broadcast(1, []byte("right"))
				c.Broadcast(1, []byte("third"))
				requireDiverged(t, c, node.DivergedError{Process: 1, Majority: x.keepers[1:], In: only(at)})
			})
		})
	}
}
