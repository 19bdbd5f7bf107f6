//go:build long

package grant_test

import (
	"testing"

	"paxon/conformance"
	"paxon/register/registertest"
	"paxon/seasons/internal/seasontest"
)

func TestRegisters(t *testing.T) {
	v := seasontest.Variant(t, "grant")
	a := registertest.Assumptions(v, 3, 3)
	a.Seeds = 300
	registertest.Run(t, registertest.Of(v), a)
}

func TestConformance(t *testing.T) {
	conforms(t, 50, conformance.Script, conformance.Seeds, conformance.Persistence, conformance.Hygiene)
}
