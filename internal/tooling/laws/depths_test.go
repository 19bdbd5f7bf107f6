package laws_test

import (
	"os"
	"os/exec"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
)

func TestEveryTestIsRunByAScript(t *testing.T) {
	t.Parallel()
	found, err := laws.Hidden(os.DirFS("../../.."))
	require.NoError(t, err)
	for _, f := range found {
		assert.Fail(t, f.String())
	}
}

// TestHidden shows that each way to hide a test is found.
func TestHidden(t *testing.T) {
	const test = "package p\nfunc TestX() {}\n"
	const sweeping = "package p\nimport \"m/internal/harness/sweep\"\n"
	tagged := func(condition string) string { return "//go:build " + condition + "\n\n" + test }
	for name, c := range map[string]struct {
		file, text string
		want       string // A part of the one finding, empty if there is none.
	}{
		"long":             {"p/x_test.go", tagged("long"), ""},
		"long, on Unix":    {"p/x_test.go", tagged("unix && long"), ""},
		"hunt":             {"p/x_test.go", tagged("hunt"), ""},
		"not with race":    {"p/x_test.go", tagged("!race"), ""},
		"known module":     {"known/x_test.go", test, ""},
		"harmless flag":    {"p/x_test.go", test + `var _ = flag.Bool` + `("rewrite", false, "")`, ""},
		"misspelt tag":     {"p/x_test.go", tagged("lon"), "p/x_test.go:4: TestX never runs: add a stage"},
		"tag in a comment": {"p/x_test.go", tagged("slow"), `"tagged slow"`},
		"other system":     {"p/x_test.go", tagged("darwin"), `"tagged darwin"`},
		"two tags":         {"p/x_test.go", tagged("long && hunt"), "needs several build tags"},
		"unknown module":   {"unknown/x/x_test.go", test, `"module unknown"`},
		"only long tests":  {"q/x_test.go", tagged("long"), "like all tests of its package"},
		"flag":             {"p/x_test.go", test + `var _ = flag.Bool` + `("all", true, "")`, ":3: a switch"},
		"sweep":            {"p/x_test.go", sweeping + "func TestX() { sweep.Size(1, 2) }", ""},
		"sweep in helper":  {"p/x_test.go", sweeping + "func x() { sweep.Size(1, 2) }", ":3: the hunt"},
		"short":            {"p/x_test.go", test + "var _ = testing.Short" + "()", ":3: a switch"},
	} {
		t.Run(name, func(t *testing.T) {
			found, err := laws.Hidden(fstest.MapFS{
				c.file:            {Data: []byte(c.text)},
				"p/quick_test.go": {Data: []byte(test)},
				".ci/run":         {Data: []byte("a() { tagged long; }\n# tagged slow\nmodule known\n")},
				"known/go.mod":    {},
				"unknown/go.mod":  {},
			})
			require.NoError(t, err)
			if c.want == "" {
				assert.Empty(t, found)
				return
			}
			require.Len(t, found, 1)
			assert.Contains(t, found[0].String(), c.want)
		})
	}
}

func TestTheLongTestsNeedBothHalves(t *testing.T) {
	const test, race = "package p\nfunc TestX() {}\n", "bash .ci/tests race\n"
	for script, hidden := range map[string]int{race: 1, race + "bash .ci/tests plain\n": 0} {
		found, err := laws.Hidden(fstest.MapFS{
			"p/x_test.go":     {Data: []byte("//go:build long\n\n" + test)},
			"p/quick_test.go": {Data: []byte(test)},
			".ci/run":         {Data: []byte(script)},
		})
		require.NoError(t, err)
		assert.Len(t, found, hidden, script)
	}
}

// Go's cache of test results watches only the files of a test's own module.
// The tests of other modules read or build the main one, so a cached result would hide a change of it.
func TestOtherModulesTakeNoCachedResult(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `(?m)^test -C tools .*-count=1 `, printed(t, "run", "tools"))
	assert.Regexp(t, `(?m)^test -C deploy/checks .*-count=1 `, printed(t, "tagged", "containers"))
}

// printed runs a script of .ci with a go command that only prints its arguments.
func printed(t *testing.T, script, argument string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), "bash", "-c", `go() { echo "$@"; }; export -f go; exec bash "$@"`,
		"bash", "../../../.ci/"+script, argument)
	_, err := os.Stat("../../../.ci/" + script) // The cache then watches the script.
	require.NoError(t, err)
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return string(out)
}
