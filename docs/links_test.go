package docs

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/manual"
)

func TestLinks(t *testing.T) {
	broken, err := manual.BrokenLinks(os.DirFS(".."))
	require.NoError(t, err)
	for _, b := range broken {
		t.Error(b)
	}
}

func TestIndexHasEveryPage(t *testing.T) {
	index := fileText(t, "README.md")
	forContributors := section(t, fileText(t, "../CONTRIBUTING.md"), "Pages for contributors")
	require.NoError(t, fs.WalkDir(os.DirFS("."), ".", func(file string, _ fs.DirEntry, err error) error {
		isPage := path.Ext(file) == ".md" && file != "README.md"
		inIndex := strings.Contains(index, "]("+file+")")
		inContributing := strings.Contains(forContributors, "](docs/"+file+")")
		if isPage && !inIndex && !inContributing {
			t.Errorf("no index links to %s: expected a row in docs/README.md or in CONTRIBUTING.md", file)
		}
		return err
	}))
}
