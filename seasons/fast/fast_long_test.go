//go:build long

package fast_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestConformance(t *testing.T) {
	for _, name := range []string{"fast", "fast=uncoordinated+quorums=3:2:p1.p2"} {
		seasontest.Conforms(t, name, 4)
	}
}
