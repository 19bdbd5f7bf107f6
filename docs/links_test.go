package docs

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/manual"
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
	require.NoError(t, fs.WalkDir(os.DirFS("."), ".", func(file string, _ fs.DirEntry, err error) error {
		if path.Ext(file) == ".md" && file != "README.md" && !strings.Contains(index, "]("+file+")") {
			t.Errorf("docs/README.md has no link to %s: expected a row with the task that it serves", file)
		}
		return err
	}))
}
