//go:build long

package votes_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestConformance(t *testing.T) {
	for _, name := range []string{"fall+spring+votes", "multi+quorums=3:2+votes"} {
		seasontest.Conforms(t, name, 4)
	}
}
