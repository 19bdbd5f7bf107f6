//go:build hunt

package roster

import "testing"

// TestManyRuns is TestRuns with more seeds.
func TestManyRuns(t *testing.T) { runs(t, 3, 300) }
