//go:build hunt

package command

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
)

func TestEachCommandOfTheTextBreaksItsProperty(t *testing.T) {
	text, err := os.ReadFile("../docs/text.md")
	require.NoError(t, err)
	breaks := regexp.MustCompile(`(?m)^    paxon (.*?) +# violates (\w+)$`)
	all := breaks.FindAllStringSubmatch(string(text), -1)
	require.Len(t, all, 10)
	t.Chdir(t.TempDir())
	for _, line := range all {
		var out bytes.Buffer
		root := newRootCommand(cli.Program{})
		root.SetOut(&out)
		root.SetErr(&out)
		shell.Run(t.Context(), root, strings.Fields(line[1]))
		require.Regexp(t, `(violates|│) `+line[2]+` `, out.String(), line[1])
	}
}
