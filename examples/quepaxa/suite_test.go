//go:build long

package quepaxa

import (
	"testing"

	"paxon/consensus/consensustest"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

// The conformance suites that the built-in consensus and compositions pass as well.
func TestConformance(t *testing.T) {
	v := compose(t)
	t.Run("consensus", func(t *testing.T) {
		a := registertest.Assumptions(v, 3, 0)
		a.Seeds = 500
		consensustest.Run(t, consensustest.Of(v), a)
	})
	t.Run("broadcast", func(t *testing.T) {
		tobtest.Run(t, func() seasons.Variant { return v }, tobtest.Assumed(v, 3))
	})
}
