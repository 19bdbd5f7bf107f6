//go:build long

package multi_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestConformance(t *testing.T) { seasontest.Conforms(t, "multi", 3) }
