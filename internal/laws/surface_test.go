package laws_test

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/laws"
)

func TestEachPublicPackageIsSupportedOrTooling(t *testing.T) {
	t.Parallel()
	found, err := laws.Unlisted(os.DirFS("../.."))
	require.NoError(t, err)
	for _, sentence := range found {
		assert.Fail(t, sentence)
	}
}

func TestUnlisted(t *testing.T) {
	module := fstest.MapFS{"other/go.mod": {}}
	for name, text := range map[string]string{
		"docs/packages.md": "## Supported\n| `kept`, `gone`, `both` | beside `new` |\n" +
			"## Tooling\n| `kept/tool`, `both`, `program` | |\n## Other\n| `new` | |\n",
		"kept/a.go": "package kept", "kept/tool/a.go": "package tool", "both/a.go": "package both",
		"new/a.go": "package new", "program/a.go": "package main", "tests/a_test.go": "package tests",
		"kept/internal/p/a.go": "package p", "kept/testdata/a.go": "package p", "other/p/a.go": "package p",
		"web/node_modules/p/a.go": "package p",
	} {
		module[name] = &fstest.MapFile{Data: []byte(text)}
	}
	found, err := laws.Unlisted(module)
	require.NoError(t, err)
	want := []string{"lists gone, which", "lists both twice", "lists program, which", "new is public"}
	require.Len(t, found, len(want))
	for i, part := range want {
		assert.Contains(t, found[i], part)
	}
}
