//go:build long

package twovotes_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestConformance(t *testing.T) {
	seasontest.Conforms(t, ofThree, 3)
	seasontest.Conforms(t, ofMore, 4)
}
