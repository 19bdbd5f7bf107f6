package docs

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A page's core ends at referenceHeading, which referenceSentence follows. A page without it is all core.
const (
	referenceHeading  = "\n## Reference\n"
	referenceSentence = "\nThe core of this page ends here. The rest is for looking things up.\n"
)

// section returns the text from a heading of the second level to the next one.
func section(t *testing.T, page, heading string) string {
	t.Helper()
	_, text, found := strings.Cut(page, "\n## "+heading+"\n")
	require.True(t, found, "expected the heading %q", heading)
	text, _, _ = strings.Cut(text, "\n## ")
	return text
}

// corePages returns each page that a reading path of the index names, once.
func corePages(t *testing.T) []string {
	t.Helper()
	paths := section(t, fileText(t, "README.md"), "Reading paths")
	var pages []string
	for _, link := range linkedPage.FindAllStringSubmatch(paths, -1) {
		pages = append(pages, link[1])
	}
	require.NotEmpty(t, pages)
	slices.Sort(pages)
	return slices.Compact(pages)
}

func TestCoreIsShort(t *testing.T) {
	total := 0
	for _, page := range corePages(t) {
		core, rest, hasReference := strings.Cut(fileText(t, page), referenceHeading)
		if hasReference {
			assert.True(t, strings.HasPrefix(rest, referenceSentence),
				"%s: expected %q below the heading Reference", page, referenceSentence)
		}
		words := len(strings.Fields(core))
		t.Logf("%s: %d words", page, words)
		total += words
	}
	t.Logf("the core: %d words", total)
	assert.LessOrEqual(t, total, 12_000, "words, as wc -w counts: move details below the heading Reference")
}
