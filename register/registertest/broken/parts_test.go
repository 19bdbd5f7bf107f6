package broken_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/register/registertest"
	"paxon/register/registertest/broken"
)

func TestFirstPartsFail(t *testing.T) { partsFail(t, broken.Parts()[:2]) }

// The suite finds a violated property of every broken part.
func partsFail(t *testing.T, parts []broken.Part) {
	t.Helper()
	for _, part := range parts {
		t.Run(part.Name, func(t *testing.T) {
			t.Parallel()
			a := part.Assumptions
			a.Until, a.Schedules = part.Properties, 300
			err := registertest.Check(part.Factory, a)
			found := false
			for _, f := range conformance.Failures(err) {
				if part.Breaks(f.Property) {
					found = true
					t.Logf("%s, %s, after %d: %s", f.Property, f.Layer, f.Tried, f.Replay)
				}
			}
			require.True(t, found, "expected one of %q, but it fails in %q: %v", part.Properties,
				conformance.Properties(err), err)
		})
	}
}
