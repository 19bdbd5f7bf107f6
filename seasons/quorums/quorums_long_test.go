//go:build long

package quorums_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestConformance(t *testing.T) {
	for _, name := range []string{"quorums=3:2", "quorums=grid2x2", "fall+quorums=3of2.1.1.1"} {
		seasontest.Conforms(t, name, 4)
	}
}
