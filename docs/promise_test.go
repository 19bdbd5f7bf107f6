//go:build upgrade

package docs

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/builds"
	"paxon/internal/tooling/child"
)

// userModule is a module outside the tree, so it can import no internal package of Paxon.
type userModule struct {
	t   *testing.T
	dir string
}

// newUserModule returns a module "mine" that imports the working tree.
func newUserModule(t *testing.T) userModule {
	t.Helper()
	clone, err := filepath.Abs("..")
	require.NoError(t, err)
	m := userModule{t, t.TempDir()}
	requirements := strings.Replace(fileText(t, "../go.mod"), "module paxon", "module mine", 1)
	m.put("go.mod", requirements+"\nrequire paxon v0.0.0\nreplace paxon => "+clone+"\n")
	m.put("go.sum", fileText(t, "../go.sum"))
	return m
}

func (m userModule) put(name, text string) {
	file := filepath.Join(m.dir, name)
	require.NoError(m.t, os.MkdirAll(filepath.Dir(file), 0o700))
	require.NoError(m.t, os.WriteFile(file, []byte(text), 0o600))
}

var (
	// notCopied are the examples that no user can copy: a module of its own, and tests of Paxon itself.
	notCopied = regexp.MustCompile(`^examples/(etcd/|coded/broken/|scheduler/.*_test\.go|.*/testdata/)`)
	labFile   = regexp.MustCompile(`^teach/labs/tasks/lab[1-9]/[^/]*\.go\.txt$`)
	// outsideTest begins a test that sees its package as users do.
	outsideTest = regexp.MustCompile(`(?m)^package \w+_test$`)
	// readersModule begins an import of the module that the reader of a page has made.
	readersModule = regexp.MustCompile(`"example\.com/\w+/`)
)

// take copies what a file of the last release has shown to users, and returns the kind of that, if any.
func (m userModule) take(tree, name string) (kind string) {
	read := func() string { return fileText(m.t, filepath.Join(tree, name)) }
	switch {
	case notCopied.MatchString(name):
		return ""
	case strings.HasPrefix(name, "examples/") && path.Ext(name) == ".go":
		m.put(name, strings.ReplaceAll(read(), `"paxon/examples/`, `"mine/examples/`))
		return "examples"
	case labFile.MatchString(name):
		m.put(strings.TrimSuffix(name, ".txt"), read())
		return "labs"
	case path.Base(name) == "example_test.go" && path.Dir(name) != "node/nodetest": // That has a helper.
		if text := read(); outsideTest.MatchString(text) && !strings.Contains(text, "/internal/") {
			m.put(path.Join("functions", name), text)
			return "functions"
		}
	case path.Dir(name) == "docs" && path.Ext(name) == ".md":
		folder := path.Join("pages", strings.TrimSuffix(path.Base(name), ".md"))
		for _, l := range listings(read()) {
			if l.language == "go" && l.file != "" && !strings.Contains(l.text, "paxon/examples/etcd") {
				m.put(path.Join(folder, l.file), readersModule.ReplaceAllString(l.text, `"mine/`+folder+"/"))
				kind = "pages"
			}
		}
	}
	return kind
}

// The examples, Example functions, labs and whole files in the manual of the last release compile today.
func TestTheProgramsOfTheLastReleaseCompile(t *testing.T) {
	tree, m := builds.ReleasedTree(t), newUserModule(t)
	taken := map[string]int{}
	err := fs.WalkDir(os.DirFS(tree), ".", func(name string, _ fs.DirEntry, err error) error {
		taken[m.take(tree, name)]++
		return err
	})
	require.NoError(t, err)
	for _, kind := range []string{"examples", "labs", "functions", "pages"} {
		require.Positive(t, taken[kind], kind)
	}

	// Go's vet checks the types of the tests too. One cheap analyzer is enough for that.
	vet := child.Command(t.Context(), m.dir, "go", "vet", "-tags", "long", "-assign",
		"./...", "./examples/pebbled") // The copy of go.mod hides the latter from the pattern.
	out, err := vet.CombinedOutput()
	require.NoError(t, err, "%s", out)
}
