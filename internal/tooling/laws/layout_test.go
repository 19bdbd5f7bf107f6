package laws_test

import (
	"fmt"
	"os"
	"path"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
)

func TestEachImportFollowsTheLayout(t *testing.T) {
	t.Parallel()
	found, err := laws.Layout(os.DirFS("../../.."))
	require.NoError(t, err)
	for _, f := range found {
		t.Error(f)
	}
}

// importing makes a module from pairs such as "tob/a.go process": a file, and the package that it imports.
// A file main.go belongs to a program.
func importing(pairs ...string) fstest.MapFS {
	module := fstest.MapFS{}
	for _, pair := range pairs {
		file, imported, _ := strings.Cut(pair, " ")
		name := strings.TrimSuffix(path.Base(file), ".go")
		text := fmt.Sprintf("package %s\n\nimport _ %q\n", name, "paxon/"+imported)
		module[file] = &fstest.MapFile{Data: []byte(text)}
	}
	return module
}

func TestLayoutFindsAWrongImport(t *testing.T) {
	for pair, rule := range map[string]string{
		"omega/a.go tob":                            "YP",
		"tob/frame/a.go sim":                        "YP",
		"tob/a.go register/registertest":            "YP",
		"tob/a.go internal/killboard":               "YP",
		"seasons/fall/a.go internal/tooling/strict": "YP",
		"client/a.go internal/tooling/grid":         "YS",
		"machine/a.go internal/killboard/slips":     "YS",
		"kv/host/a.go internal/harness/fake":        "YS",
		"draw/a.go internal/tooling/grid":           "YT",
		"bench/a.go internal/killboard/flawed":      "YK",
		"command/a.go internal/harness/fake":        "YH",
		"teach/a.go command/torture":                "YH",
	} {
		found, err := laws.Layout(importing(pair))
		require.NoError(t, err)
		if assert.Len(t, found, 1, pair) {
			assert.Contains(t, found[0].Message, "("+rule+")", pair)
		}
	}
}

func TestLayoutFollowsWhatAServerLinks(t *testing.T) {
	module := importing("node/a.go wire", "wire/a.go sim", "sim/a.go internal/tooling/strict")
	found, err := laws.Layout(module)
	require.NoError(t, err)
	require.Len(t, found, 1)
	assert.Contains(t, found[0].String(), "sim/a.go:3: sim imports internal/tooling/strict, but a server")
}

func TestLayoutAllowsTheRightImports(t *testing.T) {
	found, err := laws.Layout(importing(
		"tob/a.go omega",
		"tob/b.go internal/ids",
		"tob/a_test.go internal/harness/fake",
		"tob/tobtest/a.go sim",
		"sim/a.go internal/tooling/strict",
		"bench/a.go internal/tooling/grid",
		"teach/a.go internal/killboard/flawed",
		"internal/harness/walk/a.go internal/harness/smalldisk",
		"cmd/paxon/main.go command",
	))
	require.NoError(t, err)
	assert.Empty(t, found)
}
