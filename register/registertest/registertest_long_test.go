//go:build long

package registertest_test

import (
	"strings"
	"testing"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
)

// Paxos gets the whole suite, in CI with fewer seeds. The other variants get few seeds, and in CI shorter
// searches.
func TestOurs(t *testing.T) {
	const usual = 0 // The suite chooses.
	ours(t, func(name string, a *conformance.Assumptions) {
		a.Seeds = sweep.Size(2000, usual)
		if !strings.HasPrefix(name, "paxos") {
			a.Seeds, a.Schedules = sweep.Size(60, 300), sweep.Size(200, usual)
		}
	})
}
