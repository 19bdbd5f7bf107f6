//go:build hunt

package relays_test

import "testing"

// TestManyRuns is TestRuns with more seeds.
func TestManyRuns(t *testing.T) { runs(t, 200) }
