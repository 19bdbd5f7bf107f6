package command

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
)

func TestVersion(t *testing.T) {
	var out bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&out)
	assert.Zero(t, shell.Run(t.Context(), root, []string{"--version"}))
	assert.Regexp(t, `^paxon (devel|v\d+\.\d+\.\d+\S*) \(commit .+\)\n$`, out.String())
}
