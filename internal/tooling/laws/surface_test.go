package laws_test

import (
	"os"
	"reflect"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
	"paxon/omega"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

func TestEachPublicPackageIsSupportedOrTooling(t *testing.T) {
	t.Parallel()
	found, err := laws.Unlisted(os.DirFS("../../.."))
	require.NoError(t, err)
	for _, sentence := range found {
		assert.Fail(t, sentence)
	}
}

// Each public package and each exported field must be kept for ever. Raise a number only after looking for
// another way: an internal package, a Relaxation, or a field of the season's own type.
func TestTheSurfaceDoesNotGrow(t *testing.T) {
	t.Parallel()
	public, err := laws.PublicPackages(os.DirFS("../../.."))
	require.NoError(t, err)
	assert.Len(t, public, 138, "public packages")
	exported := func(of reflect.Type) (fields int) {
		for f := range of.Fields() {
			if f.IsExported() {
				fields++
			}
		}
		return fields
	}
	for of, fields := range map[reflect.Type]int{
		reflect.TypeFor[seasons.Variant](): 32,
		reflect.TypeFor[seasons.Season]():  16,
		reflect.TypeFor[seasons.Host]():    25,
		reflect.TypeFor[tob.Parts]():       31,
		reflect.TypeFor[tob.Editing]():     12,
		reflect.TypeFor[omega.Hooks]():     21,
		reflect.TypeFor[register.Config](): 13,
	} {
		assert.Equal(t, fields, exported(of), "fields of %v", of)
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
