package docs

import (
	"fmt"
	"go/build"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// swiss is the dependency that limits the versions of Go: see "A new version of Go" in CONTRIBUTING.md.
const swiss = "github.com/cockroachdb/swiss"

// farMinor stands for a Go that no module has seen yet.
const farMinor = 99

func TestReadmeNamesTheVersionsOfGoThatWork(t *testing.T) {
	oldest := minorIn(t, "../go.mod", `(?m)^go 1\.(\d+)`)
	files := runtimeFiles(t)
	newest := oldest - 1
	for newest < farMinor && buildsAny(t, files, newest+1) {
		newest++
	}
	require.GreaterOrEqual(t, newest, oldest, "%s excludes the Go of go.mod", swiss)
	require.Less(t, newest, farMinor, "%s allows each Go: README needs no upper bound any more", swiss)

	const readme = "../README.md"
	require.Equal(t, oldest, minorIn(t, readme, `with Go 1\.(\d+) (?:or|to) `),
		"README must name the oldest Go that go.mod allows")
	require.Equal(t, newest, minorIn(t, readme, `with Go 1\.\d+ (?:or|to) 1\.(\d+)`),
		"README must name the newest Go that %s allows", swiss)
	require.Equal(t, newest, minorIn(t, readme, `GOTOOLCHAIN=go1\.(\d+)\.\d+`),
		"GOTOOLCHAIN in README must be a release of the newest Go that %s allows", swiss)
}

// minorIn returns the N of a version 1.N in a file. The pattern has a group for it.
func minorIn(t *testing.T, path, pattern string) int {
	t.Helper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(fileText(t, path))
	require.NotNil(t, match, "%s has nothing that matches %s", path, pattern)
	minor, err := strconv.Atoi(match[1])
	require.NoError(t, err)
	return minor
}

// runtimeFiles returns the files of swiss that reach into Go's runtime. The package compiles only with one of
// them. This test imports it through package node, so the go command has downloaded it already.
func runtimeFiles(t *testing.T) []string {
	t.Helper()
	var complaints strings.Builder
	list := exec.CommandContext(t.Context(), "go", "list", "-find", "-f", "{{.Dir}}", swiss)
	list.Stderr = &complaints
	dir, err := list.Output()
	require.NoError(t, err, complaints.String())
	files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "runtime_go*.go"))
	require.NoError(t, err)
	require.NotEmpty(t, files, "%s has renamed its files: find those with a constraint on Go", swiss)
	return files
}

// buildsAny reports whether Go 1.minor meets the build constraint of one of the files.
func buildsAny(t *testing.T, files []string, minor int) bool {
	t.Helper()
	toolchain := build.Default
	toolchain.ReleaseTags = nil
	for m := 1; m <= minor; m++ {
		toolchain.ReleaseTags = append(toolchain.ReleaseTags, fmt.Sprintf("go1.%d", m))
	}
	for _, file := range files {
		builds, err := toolchain.MatchFile(filepath.Dir(file), filepath.Base(file))
		require.NoError(t, err)
		if builds {
			return true
		}
	}
	return false
}
