//go:build long

package brokenregister_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/brokenregister"
	"paxon/register/registertest"
)

// TestHunt shows that whole random runs find the broken parts. The hardest one takes 2515 runs.
func TestHunt(t *testing.T) {
	// A hunt draws single messages, each with a Turn of its own. restarts_test.go has the layers for these.
	needWholeAttempts := []string{
		"earlier-incarnation", "unchanged-value", "repeated-read", "one-dirty", "diskless-recovery",
		"full-queue",
	}
	for _, part := range brokenregister.Parts() {
		if slices.Contains(needWholeAttempts, part.Name) {
			continue
		}
		t.Run(part.Name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(30_000) {
				o := registertest.Hunt(part.Factory, part.Assumptions, seed, false)
				if o.Violation != nil {
					require.NotEmpty(t, o.Log)
					return
				}
			}
			t.Error("survives")
		})
	}
}
