//go:build long

package vertical_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

// Of four processes, the members of two epochs need not meet.
func TestSuites(t *testing.T) {
	seasontest.Conforms(t, "vertical", 3)
	seasontest.Conforms(t, "vertical", 4)
}
