//go:build long

package relays_test

import (
	"testing"

	"paxon/conformance"
	"paxon/seasons/fall"
	"paxon/tob/tobtest"
)

// The scripts that the built-in compositions pass as well. TestRuns has the random runs.
func TestConformance(t *testing.T) {
	v := compose(t, fall.Season())
	a := tobtest.Assumed(v, 3)
	a.Layers = []string{conformance.Script}
	tobtest.Run(t, v.WithStrictChecks, a)
}
