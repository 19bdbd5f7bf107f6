package labcmd

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
	"paxon/teach/labs"
)

func TestEachTaskListsTheImportsThatTheLawsAllow(t *testing.T) {
	for _, l := range labs.All() {
		if l.Link != "" { // Its answer is a link, and no program.
			continue
		}
		files, err := l.Files()
		require.NoError(t, err)
		for _, name := range laws.Imports() {
			assert.Contains(t, string(files["README.md"]), "`"+name+"`", "lab %d", l.Number)
		}
	}
}
