//go:build long

package preferred

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/tob/tobtest"
)

// The conformance suite that the built-in compositions pass as well.
func TestConformance(t *testing.T) {
	v, err := seasons.Compose(Season(3, 1, 2), fall.Season(), spring.Season())
	require.NoError(t, err)
	tobtest.Run(t, v.WithStrictChecks, tobtest.Assumed(v, 3))
}
