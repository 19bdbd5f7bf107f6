package simcmd

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simulate"
	"paxon/sim"
)

func TestAReplayHasEditsOnlyIfItsVariantTakesThem(t *testing.T) {
	o := Options{Edits: 3, Given: []string{"edits", "variant"}}
	h := hunted{Part: sim.OfBroadcast, violation: &simulate.ViolationError{}}
	require.Contains(t, o.again(h), " --edits 3")
	h.Variant.Fixed = "the members never change"
	require.NotContains(t, o.again(h), "--edits")
}
