package brokencaspaxos_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/internal/killboard/brokencaspaxos"
)

func TestFirstPartsAreFound(t *testing.T) { partsAreFound(t, brokencaspaxos.Parts()[:3]) }

// The suite finds each broken part within a tenth of its default seeds.
func partsAreFound(t *testing.T, parts []brokencaspaxos.Part) {
	t.Helper()
	for _, p := range parts {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			a := p.Assumptions
			a.Until, a.Seeds = p.Properties, caspaxostest.Seeds/10
			var others []*conformance.Failure
			for _, layer := range []string{conformance.Hygiene, conformance.Script, conformance.Seeds} {
				a.Layers = []string{layer}
				for _, f := range conformance.Failures(caspaxostest.Check(p.Factory, a)) {
					if p.Breaks(f.Property) {
						t.Log(layer, f.Property, f.Tried)
						return
					}
					others = append(others, f)
				}
			}
			require.Fail(t, "it survives", "%v", others)
		})
	}
}
