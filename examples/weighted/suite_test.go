//go:build long

package weighted

import (
	"testing"

	"paxon/register/registertest"
	"paxon/seasons/fall"
	"paxon/tob/tobtest"
)

// The conformance suites that the built-in registers and compositions pass as well.
func TestConformance(t *testing.T) {
	v := compose(t, []int{2, 1, 1, 1}, fall.Season())
	t.Run("register", func(t *testing.T) {
		a := registertest.Assumptions(v, 4, 0)
		a.Seeds = 2000
		registertest.Run(t, registertest.Of(v), a)
	})
	t.Run("broadcast", func(t *testing.T) {
		tobtest.Run(t, v.WithStrictChecks, tobtest.Assumed(v, 4))
	})
}
