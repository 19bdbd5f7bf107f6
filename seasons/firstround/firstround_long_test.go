//go:build long

package firstround_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestConformance(t *testing.T) {
	seasontest.Conforms(t, "first-round+multi", 3)
	seasontest.Conforms(t, "fall+first-round", 3)
}
