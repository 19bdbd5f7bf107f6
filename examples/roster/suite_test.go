//go:build long

package roster

import (
	"testing"

	"paxon/conformance"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

func TestRunsOfFive(t *testing.T) { runs(t, 5, 10) }

// The scripts that the built-in compositions pass as well.
func TestConformance(t *testing.T) {
	v := compose(t, short)
	a := tobtest.Assumed(v, 3)
	a.Layers = []string{conformance.Script}
	tobtest.Run(t, func() seasons.Variant { return v }, a)
}
