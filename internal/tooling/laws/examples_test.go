//go:build long

package laws_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// copied is a module of its own, which has Paxon from this clone. Folders maps its folders to those of the
// clone that they are copies of.
func copied(t *testing.T, folders map[string]string) string {
	t.Helper()
	clone, err := filepath.Abs("../../..")
	require.NoError(t, err)
	dir := t.TempDir()
	edit := func(from, to string, changes ...string) {
		text, err := os.ReadFile(from)
		require.NoError(t, err)
		changed := strings.NewReplacer(changes...).Replace(string(text))
		require.NoError(t, os.WriteFile(to, []byte(changed), 0o600))
	}
	for to, from := range folders {
		require.NoError(t, os.CopyFS(filepath.Join(dir, to), os.DirFS(filepath.Join(clone, from))))
	}
	// These programs have all commands, which take a minute to compile for another module.
	for _, example := range []string{"coded", "epaxos", "quepaxa", "roster"} {
		require.NoError(t, os.RemoveAll(filepath.Join(dir, example, "paxon-"+example)))
	}
	require.NoError(t, filepath.WalkDir(dir, func(file string, _ fs.DirEntry, err error) error {
		if filepath.Ext(file) == ".go" {
			edit(file, file, `"paxon/examples/`, `"mine/`)
		}
		return err
	}))
	edit(filepath.Join(clone, "go.mod"), filepath.Join(dir, "go.mod"),
		"module paxon\n", "module mine\n\nrequire paxon v0.0.0\n\nreplace paxon => "+clone+"\n")
	edit(filepath.Join(clone, "go.sum"), filepath.Join(dir, "go.sum"))
	return dir
}

// run runs the go command in a directory.
func run(t *testing.T, dir string, args ...string) (out string, err error) {
	t.Helper()
	c := exec.CommandContext(t.Context(), "go", args...)
	c.Dir, c.Env = dir, append(os.Environ(), "GOWORK=off", "GOPROXY=off")
	text, err := c.CombinedOutput()
	return string(text), err
}

// An example that is copied into another module compiles and passes there, tests included.
func TestExamplesCanBeCopied(t *testing.T) {
	dir := copied(t, map[string]string{".": "examples"})
	const quick = "^(Example|TestRefused|TestLinesGetPositions|TestInTheSimulator|" +
		"TestAnEmptyNameIsRefused|TestTheOperatorGetsOnlyItsOwnPaths|TestTheLeaderTalksOnlyToRelays)$"
	out, err := run(t, dir, "test", "-run", quick, "./...")
	require.NoError(t, err, out)
	require.NotContains(t, out, "no tests to run")

	inside := "package weighted\n\nimport _ \"paxon/internal/harness/fake\"\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "weighted", "inside_test.go"), []byte(inside), 0o600))
	out, err = run(t, dir, "test", "./weighted")
	require.Error(t, err)
	require.Contains(t, out, "use of internal package paxon/internal/harness/fake not allowed")
}

// Mencius, Raft and RS-Paxos need nothing that an outsider lacks. They build in another module, and the
// shared code has no line for them.
func TestOutsidersNeedNoPrivilege(t *testing.T) {
	dir := copied(t, map[string]string{
		"mencius": "seasons/mencius", "coded": "examples/coded", "raft": "seasons/raft",
		"both": "internal/tooling/laws/testdata/outside",
	})
	for _, season := range []string{"mencius", "raft"} {
		tests, err := filepath.Glob(filepath.Join(dir, season, "*_test.go"))
		require.NoError(t, err)
		for _, file := range tests { // They share internal helpers with the tests of other seasons.
			require.NoError(t, os.Remove(file))
		}
	}
	out, err := run(t, dir, "test", "./both", "./coded", "./raft")
	require.NoError(t, err, out)
	require.Regexp(t, `(?s)ok\s+mine/both\s.*ok\s+mine/coded\s`, out)

	names := regexp.MustCompile(`(?i:mencius|\braft|rs-?paxos|quepaxa|\bepaxos)|[^a-zA-Z-]coded|Coded`)
	for _, shared := range []string{"tob", "node", "sim", "explore"} {
		files, err := filepath.Glob(filepath.Join("..", "..", "..", shared, "*.go"))
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			if !strings.HasSuffix(file, "_test.go") { // A test may have a table of all seasons.
				require.Empty(t, names.FindString(string(text)), file)
			}
		}
	}
}
