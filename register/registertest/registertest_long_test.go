//go:build long

package registertest_test

import (
	"strings"
	"testing"

	"paxon/conformance"
)

func TestOurs(t *testing.T) {
	ours(t, func(name string, a *conformance.Assumptions) {
		if !strings.HasPrefix(name, "paxos") {
			a.Seeds = 300
		}
	})
}
