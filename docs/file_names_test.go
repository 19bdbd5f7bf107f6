package docs

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// hiddenNames returns the listings whose file the paragraph above does not name. A renderer drops the name
// in the first line of a fenced block.
func hiddenNames(page string) []listing {
	var hidden []listing
	lines := strings.Split(page, "\n")
	for _, l := range listings(page) {
		above := strings.Join(lines[:l.line-1], "\n")
		named := strings.Contains(lastParagraph(above), "`"+l.file+"`")
		if l.file != "" && !named {
			hidden = append(hidden, l)
		}
	}
	return hidden
}

func lastParagraph(text string) string {
	paragraphs := strings.Split(strings.TrimSpace(text), "\n\n")
	return paragraphs[len(paragraphs)-1]
}

func TestHiddenNames(t *testing.T) {
	const block = "```go main.go\npackage main\n```\n"
	require.Empty(t, hiddenNames("Save `main.go`:\n\n"+block))
	require.Empty(t, hiddenNames("```sh\nls\n```\n"))
	require.Len(t, hiddenNames(block), 1)
	require.Len(t, hiddenNames("Save `try/main.go`:\n\n"+block), 1)
	require.Len(t, hiddenNames("See `main.go`.\n\nSave this:\n\n"+block), 1)
}

func TestEachListingNamesItsFile(t *testing.T) {
	err := fs.WalkDir(os.DirFS(".."), ".", func(page string, entry fs.DirEntry, err error) error {
		if page == ".git" && entry.IsDir() {
			return fs.SkipDir
		}
		if err != nil || path.Ext(page) != ".md" {
			return err
		}
		text := fileText(t, "../"+page)
		for _, l := range hiddenNames(text) {
			t.Errorf("%s:%d: expected `%s` in the paragraph above the listing", page, l.line, l.file)
		}
		return nil
	})
	require.NoError(t, err)
}
