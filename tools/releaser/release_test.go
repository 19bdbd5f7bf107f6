package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"
)

// small is a clone of a module with all that a release needs.
const small = `
-- go.mod --
module small

go 1.27.0
-- cmd/paxon/main.go --
package main

import "small/command"

func main() { println(command.Version()) }
-- cmd/paxon-reindex/main.go --
package main

func main() {}
-- command/command.go --
// Package command: see small/command, and cmd/small/command.
package command

import "small/internal/build"

func Version() string { return build.Version() }
-- internal/build/released.go --
package build

const released = ""

func Version() string { return released }
-- teach/wasm/chapters/main_js.go --
package main

func main() {}
-- teach/wasm/paxon/main_js.go --
package main

func main() { println("small/teach") }
-- teach/page/dist/page.js --
/*! The bundle has
library: Copyright Somebody */
-- teach/page/package-lock.json --
{"packages": {"": {}, "node_modules/library": {}, "node_modules/tool": {"dev": true}}}
-- internal/tooling/laws/testdata/src/small/inside/inside.go --
package inside
-- nested/go.mod --
module small/nested

go 1.27.0

replace small => ..

require small v0.0.0
-- nested/nested.go --
package nested

import (
	"testing"

	_ "small/command"
)

const template = "import \"small/command\""

const requirement = "module small\n\nrequire small v0.0.0\n"
-- docs/api.md --
-- docs/configuration.md --
Run "go get small/command" or "go get MODULE".
Run "go test -coverpkg=small/... small/command". See /opt/small/command.
-- docs/backup.md --
-- docs/deploy.md --
-- docs/grades.md --
-- docs/members.md --
-- docs/monitoring.md --
-- docs/operations.md --
-- docs/security.md --
-- docs/store.md --
-- docs/upgrade.md --
`

// clone makes a repository with the small module, and the files in deploy of this one.
func clone(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(dir, "deploy"), os.DirFS("../../deploy")))
	for _, f := range txtar.Parse([]byte(small)).Files {
		path := filepath.Join(dir, f.Name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, f.Data, 0o600))
	}
	commitAll(t, dir)
	return dir
}

func commitAll(t *testing.T, dir string) {
	t.Helper()
	for _, args := range [][]string{
		{"init", "--quiet"},
		{"add", "--all"},
		{"-c", "user.name=A", "-c", "user.email=a@example.com", "commit", "--quiet", "--message", "First"},
	} {
		_, err := git(t.Context(), dir, args...)
		require.NoError(t, err)
	}
}

// runWith runs the program with arguments and gives its exit status and what it says of problems.
func runWith(t *testing.T, args ...string) (status int, problems string) {
	t.Helper()
	var out, log bytes.Buffer
	status = run(t.Context(), args, &out, &log)
	return status, log.String()
}

// TestMistakes has an answer for each, and leaves nothing behind.
func TestMistakes(t *testing.T) {
	source, parent := clone(t), t.TempDir()
	out := filepath.Join(parent, "out")
	const path = "example.com/paxon"
	for want, args := range map[string][]string{
		"expected three: MODULE VERSION OUT":            {path, "v0.1.0"},
		"flag provided but not defined: -frob":          {"--frob", path, "v0.1.0", out},
		"missing dot in first path element":             {"paxon", "v0.1.0", out},
		`version "0.1.0": expected a semantic version`:  {path, "0.1.0", out},
		`version "v0.1": expected a semantic version`:   {path, "v0.1", out},
		`version "latest": expected a semantic version`: {path, "latest", out},
		"takes it for a commit":                         {path, "v0.0.0-20261221051234-0123456789ab", out},
		"expected the path example.com/paxon/v2":        {path, "v2.0.0", out},
		"expected the path example.com/paxon/v3":        {path + "/v2", "v3.0.0", out},
		"expected the path example.com/paxon, without":  {path + "/v2", "v1.0.0", out},
		"exists: expected a name":                       {path, "v0.1.0", parent},
		"expected none with --notices":                  {"--notices", out},
		`platform "linux": expected a system`:           {"--platforms", "linux", path, "v0.1.0", out},
	} {
		status, problems := runWith(t, append([]string{"--source", source}, args...)...)
		assert.Equal(t, statusUsage, status, problems)
		assert.Contains(t, problems, want)
	}

	require.NoError(t, os.WriteFile(filepath.Join(source, "new file"), nil, 0o600))
	status, problems := runWith(t, "--source", source, path, "v0.1.0", out)
	assert.Equal(t, statusUsage, status)
	assert.Contains(t, problems, `has changes that no commit has, such as "new file"`)

	left, err := os.ReadDir(parent)
	require.NoError(t, err)
	assert.Empty(t, left)
}

// TestFailure tells what a command has said, and leaves nothing behind. So does an interrupt.
func TestFailure(t *testing.T) {
	source, parent := clone(t), t.TempDir()
	args := []string{"--source", source, "--platforms", "linux/pdp11", "example.com/paxon", "v0.1.0"}
	status, problems := runWith(t, append(args, filepath.Join(parent, "out"))...)
	assert.Equal(t, statusFailure, status)
	assert.Contains(t, problems, "unsupported GOOS/GOARCH pair linux/pdp11")

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var out, log bytes.Buffer
	assert.Equal(t, statusInterrupted, run(ctx, append(args, filepath.Join(parent, "out")), &out, &log))
	assert.Equal(t, "release: interrupted\n", log.String())

	left, err := os.ReadDir(parent)
	require.NoError(t, err)
	assert.Empty(t, left)
}

// TestRelease makes a release of a small module twice, and finds the same in both.
func TestRelease(t *testing.T) {
	source, parent := clone(t), t.TempDir()
	head, err := git(t.Context(), source, "rev-parse", "HEAD")
	require.NoError(t, err)
	platforms := runtime.GOOS + "/" + runtime.GOARCH + ",linux/arm64"
	var tags, sums []string
	for _, name := range []string{"first", "second"} {
		out := filepath.Join(parent, name)
		status, problems := runWith(t, "--source", source, "--platforms", platforms,
			"small.example/paxon/v2", "v2.1.0-rc.1", out)
		require.Zero(t, status, problems)
		tag, err := git(t.Context(), filepath.Join(out, repositoryName), "rev-parse", "v2.1.0-rc.1")
		require.NoError(t, err)
		sum, err := os.ReadFile(filepath.Join(out, sumsName))
		require.NoError(t, err)
		tags, sums = append(tags, tag), append(sums, string(sum))
	}
	assert.Equal(t, tags[0], tags[1])
	assert.Equal(t, sums[0], sums[1])
	assert.Contains(t, sums[0], "  paxon_2.1.0~rc.1_arm64.deb\n")

	first := filepath.Join(parent, "first")
	version, err := exec.CommandContext(t.Context(),
		filepath.Join(first, "paxon_v2.1.0-rc.1_"+runtime.GOOS+"_"+runtime.GOARCH)).CombinedOutput()
	require.NoError(t, err)
	assert.Equal(t, "v2.1.0-rc.1 (commit "+strings.TrimSpace(head)+")\n", string(version))

	released, err := treeOf(t.Context(), filepath.Join(first, repositoryName))
	require.NoError(t, err)
	for name, want := range map[string]string{
		"go.mod":             "module small.example/paxon/v2\n",
		"command/command.go": "see small.example/paxon/v2/command, and cmd/small/command.",
		"docs/configuration.md": `Run "go get small.example/paxon/v2/command" or ` +
			"\"go get small.example/paxon/v2\".\n" +
			`Run "go test -coverpkg=small.example/paxon/v2/... ` +
			`small.example/paxon/v2/command". See /opt/small/command.`,
		"nested/go.mod": "module small.example/paxon/v2/nested\n\ngo 1.27.0\n\n" +
			"replace small.example/paxon/v2 => ..\n\nrequire small.example/paxon/v2 v2.0.0\n",
		"nested/nested.go": `const template = "import \"small.example/paxon/v2/command\""

const requirement = "module small.example/paxon/v2\n\nrequire small.example/paxon/v2 v2.0.0\n"`,
		"internal/tooling/laws/testdata/src/small.example/paxon/v2/inside/inside.go": "package inside",
	} {
		assert.Contains(t, released[name].text, want, name)
	}

	assertNotices(t, first, released)
	assert.Contains(t, sums[0], "_linux_arm64."+noticesName+"\n")
	assert.Contains(t, released[engineFolder+"wasm_exec.js"].text, "globalThis.Go = ")
	assert.NotEmpty(t, released[engineFolder+"chapters.wasm.gz"].text)
	unpacker, err := gzip.NewReader(strings.NewReader(released[engineFolder+"paxon.wasm.gz"].text))
	require.NoError(t, err)
	wasm, err := io.ReadAll(unpacker)
	require.NoError(t, err)
	assert.True(t, bytes.Contains(wasm, []byte("small.example/paxon/v2/teach")), "built after the renaming")
}
