//go:build long

package tobtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/seasons"
)

func TestHastyMenciusFails(t *testing.T) {
	v := hasty(t)
	a := Assumed(v, 3)
	a.Layers = []string{conformance.Persistence}
	require.ErrorContains(t, Check(func() seasons.Variant { return v }, a),
		"CA Agreement does not hold (persistence, Put ")
}
