//go:build hunt

package preferred

import "testing"

// TestManyRuns is TestRuns with more seeds.
func TestManyRuns(t *testing.T) { runs(t, 300) }
