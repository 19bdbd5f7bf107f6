//go:build long

package laws_test

import (
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"paxon/internal/tooling/laws"
)

// TestGalleryOfImports does the same for imports. It type-checks much of the standard library.
func TestGalleryOfImports(t *testing.T) {
	analysistest.Run(t, analysistest.TestData(), laws.Analyzer, "imports")
}

// TestGallery shows that every law fires on what breaks it, and not on what looks like it.
func TestGallery(t *testing.T) {
	t.Parallel()
	analysistest.Run(t, analysistest.TestData(), laws.Analyzer, "loop", "order", "unread", "uses")
	analysistest.Run(t, analysistest.TestData(), laws.Learner, "learner")
	analysistest.Run(t, analysistest.TestData(), laws.Seasons, "paxon/tob", "paxon/sim", "paxon/explore")
}
