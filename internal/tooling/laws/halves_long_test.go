//go:build long

package laws_test

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
)

// printingGo is a go command that prints the arguments of "go test" and compiles nothing.
const printingGo = `#!/bin/sh
case "$*" in
test*) echo "$@" ;;
*) exec "$REAL_GO" "$@" ;;
esac
`

// goTest is the arguments of one call of "go test".
type goTest []string

func (c goTest) value(flag string) string {
	if i := slices.Index(c, flag); i >= 0 {
		return c[i+1]
	}
	return ""
}

// runs reports whether the call runs a long test. The race detector's build lacks some files.
func (c goTest) runs(test laws.Test, builtForRace bool) bool {
	matches := func(flag string) bool { return regexp.MustCompile(c.value(flag)).MatchString(test.Name) }
	return (slices.Contains(c, path.Join("paxon", test.Dir)) || slices.Contains(c, "./"+test.Dir)) &&
		slices.Contains(strings.Split(c.value("-tags"), ","), "long") &&
		(builtForRace || !slices.Contains(c, "-race")) &&
		matches("-run") && (c.value("-skip") == "" || !matches("-skip"))
}

// A name that no test has would leave its renamed test under the detector.
func TestEachNameInTheListOfSweepsIsATest(t *testing.T) {
	tests, err := laws.Tests(os.DirFS("../../.."))
	require.NoError(t, err)
	list, err := os.ReadFile("../../../.ci/sweeps")
	require.NoError(t, err)
	names := regexp.MustCompile(`(?m)^Test\w+$`).FindAllString(string(list), -1)
	require.NotEmpty(t, names)
	for _, name := range names {
		exists := slices.ContainsFunc(tests, func(test laws.Test) bool { return test.Name == name })
		assert.True(t, exists, "%s is in .ci/sweeps, but no test has that name", name)
	}
}

// callsOfBothHalves lists what the script .ci/tests would run.
func callsOfBothHalves(t *testing.T) (calls []goTest) {
	t.Helper()
	realGo, err := exec.LookPath("go")
	require.NoError(t, err)
	bin := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(bin, "go"), []byte(printingGo), 0o700))
	for _, script := range []string{"tests", "tagged", "sweeps"} {
		_, err := os.Stat("../../../.ci/" + script) // Go's cache of results then watches the script.
		require.NoError(t, err)
	}
	for _, half := range []string{"plain", "race"} {
		c := exec.CommandContext(t.Context(), "bash", "../../../.ci/tests", half)
		c.Env = append(os.Environ(), "REAL_GO="+realGo,
			"PATH="+bin+string(filepath.ListSeparator)+os.Getenv("PATH"))
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%s", out)
		for line := range strings.Lines(string(out)) {
			calls = append(calls, strings.Fields(line))
		}
	}
	return calls
}

// withoutRace lists the tests that a package has only without the race detector.
func withoutRace(t *testing.T, dir string) (names []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "..", "..", dir, "*_test.go"))
	require.NoError(t, err)
	constraint, function := regexp.MustCompile(`\A//go:build .*!race`), regexp.MustCompile(`(?m)^func (\w+)`)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if constraint.Match(text) {
			for _, m := range function.FindAllSubmatch(text, -1) {
				names = append(names, string(m[1]))
			}
		}
	}
	return names
}

func TestTheHalvesRunEveryLongTest(t *testing.T) {
	t.Parallel()
	tests, err := laws.Tests(os.DirFS("../../.."))
	require.NoError(t, err)
	require.NotEmpty(t, tests)
	calls, plainOnly := callsOfBothHalves(t), map[string][]string{}
	for _, test := range tests {
		if test.Module != "." || test.Tag != "long" {
			continue
		}
		if _, known := plainOnly[test.Dir]; !known {
			plainOnly[test.Dir] = withoutRace(t, test.Dir)
		}
		builtForRace := !slices.Contains(plainOnly[test.Dir], test.Name)
		assert.True(t, slices.ContainsFunc(calls, func(c goTest) bool { return c.runs(test, builtForRace) }),
			"%s of %s runs in neither half of .ci/tests", test.Name, test.Dir)
	}
}
