//go:build long

package laws_test

import (
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"paxon/internal/laws"
)

// TestGalleryOfImports does the same for imports. It type-checks much of the standard library.
func TestGalleryOfImports(t *testing.T) {
	analysistest.Run(t, analysistest.TestData(), laws.Analyzer, "imports")
}
