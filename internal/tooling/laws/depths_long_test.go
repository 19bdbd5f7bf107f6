//go:build long

package laws_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
)

// The script .ci/tagged finds tests by their text. A go command that only prints shows which it would run.
func TestTheScriptFindsEveryTaggedTest(t *testing.T) {
	t.Parallel()
	tests, err := laws.Tests(os.DirFS("../../.."))
	require.NoError(t, err)
	commands := map[string][]string{} // By tag.
	for _, test := range tests {
		if test.Tag == "" {
			continue
		}
		if commands[test.Tag] == nil {
			commands[test.Tag] = strings.Split(printed(t, "tagged", test.Tag), "\n")
		}
		dir, err := filepath.Rel(test.Module, test.Dir)
		require.NoError(t, err)
		assert.True(t, slices.ContainsFunc(commands[test.Tag], func(line string) bool {
			args := strings.Fields(line)
			after := func(flag string) string { return args[slices.Index(args, flag)+1] }
			return slices.Contains(args, "./"+dir) && after("-C") == test.Module &&
				after("-tags") == test.Tag && regexp.MustCompile(after("-run")).MatchString(test.Name)
		}), "%s of %s is not in %q", test.Name, test.Dir, commands[test.Tag])
	}
	require.NotEmpty(t, commands)
}
