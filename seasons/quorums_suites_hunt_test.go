//go:build hunt

package seasons_test

import (
	"testing"

	"paxon/conformance"
	"paxon/register/registertest"
)

func TestSearchesGoByQuorums(t *testing.T) {
	for name, v := range weighted(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			broadcastConforms(t, v, 0, conformance.Exhaustive)
			a := registertest.Assumptions(v, 4, 0)
			a.Layers = []string{conformance.Exhaustive}
			registertest.Run(t, registertest.Of(v), a)
		})
	}
}
