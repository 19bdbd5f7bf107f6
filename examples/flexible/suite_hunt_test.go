//go:build hunt

package flexible

import (
	"testing"
)

// TestManyRuns is TestRuns with more seeds.
func TestManyRuns(t *testing.T) { runs(t, 300) }
