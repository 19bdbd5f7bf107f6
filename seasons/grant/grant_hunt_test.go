//go:build hunt

package grant_test

import (
	"testing"

	"paxon/conformance"
)

func TestConformanceInSearches(t *testing.T) { conforms(t, 0, conformance.Exhaustive) }
