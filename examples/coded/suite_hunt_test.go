//go:build hunt

package coded_test

import "testing"

// TestManyRuns is TestRuns and TestWithEachSeason with more seeds.
func TestManyRuns(t *testing.T) {
	runs(t, 40)
	withEachSeason(t, 8)
}
