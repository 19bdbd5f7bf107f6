package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simcmd"
	"paxon/command/internal/simulate"
	"paxon/sim"
)

func TestAReplayHasEditsOnlyIfItsVariantTakesThem(t *testing.T) {
	o := simcmd.Options{Edits: 3, Given: []string{"edits", "variant"}}
	h := simcmd.Hunted{Part: sim.OfBroadcast, Violation: &simulate.ViolationError{}}
	require.Contains(t, o.Again(h), " --edits 3")
	h.Variant.Fixed = "the members never change"
	require.NotContains(t, o.Again(h), "--edits")
}
