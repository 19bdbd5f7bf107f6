//go:build long

package quepaxa

import (
	"testing"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/register/registertest"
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
		a := tobtest.Assumed(v, 3)
		a.Layers = []string{ // Paxon's hunt does tobtest.Long. In your copy, leave Layers empty.
			conformance.Script, conformance.Exhaustive, conformance.Persistence, conformance.Seeds,
			conformance.Hygiene,
		}
		tobtest.Run(t, v.WithStrictChecks, a)
	})
}
