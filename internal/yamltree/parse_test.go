package yamltree

import (
	"fmt"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/ast"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/allocated"
)

func TestRefusedInLittleMemory(t *testing.T) {
	r := strings.Repeat
	var stairs strings.Builder
	for i := range 1000 {
		stairs.WriteString(r(" ", i) + "a:\n")
	}
	for name, c := range map[string]struct{ text, want string }{
		"brackets":    {"a: " + r("[", 30000) + r("]", 30000), "line 1: more than 64 levels"},
		"braces":      {r("{a: ", 4000), "levels"},
		"dashes":      {r("- ", 30000) + "a", "levels"},
		"questions":   {r("? ", 30000) + "a", "levels"},
		"tags":        {r("!a ", 30000) + "a", "levels"},
		"tagged keys": {r("a: !a\n", 4000), "levels"},
		"flat dashes": {r("a:\n-\n", 4000), "levels"},
		"stairs":      {stairs.String(), "line 65: more than 64 levels"},
		"long key":    {r("k", 50000) + ": [" + r("1,", 20000) + "]", "long or deeply nested keys"},
		"keys":        {r("a:\n", 30000), "line 4097: more than 4096 keys"},
		"tokens":      {"a: [" + r("1,", 500_000) + "]", "more than 65536 words"},
	} {
		var err error
		assert.Less(t, allocated.By(func() { _, err = Parse(c.text) }), 64<<20, name)
		var limit *LimitError
		require.ErrorAs(t, err, &limit, name)
		assert.ErrorContains(t, err, c.want, name)
	}
}

func TestLongFlatTextsPass(t *testing.T) {
	r := strings.Repeat
	for _, text := range []string{
		"a: [" + r("[1, 2], ", 5000) + "]",
		"a: [" + r("{b: 1, c: [2]},\n  ", 1000) + "]",
		"a:\n" + r("- b: 1\n  c:\n  - 2\n", 1000),
		r("a: &x\n  b: !!str 1\nc: *x\n", 1000),
		r("- &x\n  - 1\n", 1000),
		r("# "+r("[,", 1000)+"\n", 200) + "a: 1",
		"a: '" + r("[,", 200_000) + "'",
		"a: |\n" + r("  - [ a: {\n", 20000),
	} {
		_, err := Parse(text)
		assert.NoError(t, err, "%.40q", text)
	}
}

// deepest finds the depth of a tree.
type deepest struct {
	depth int
	most  *int
}

func (d deepest) Visit(ast.Node) ast.Visitor {
	*d.most = max(*d.most, d.depth)
	return deepest{d.depth + 1, d.most}
}

func TestExcerpt(t *testing.T) {
	file, err := Parse("[a, {b: 1}]")
	require.NoError(t, err)
	assert.Equal(t, "[a, {b: 1}]", Excerpt(file.Docs[0].Body))
	file, err = Parse(fmt.Sprintf("%50000s%s]", "[", strings.Repeat("a: 1, ", 4000)))
	require.NoError(t, err)
	assert.Less(t, allocated.By(func() { assert.Equal(t, "[", Excerpt(file.Docs[0].Body)) }), 1<<20)
}

func TestAColonInAListWithinBraces(t *testing.T) {
	for list, want := range map[string][]string{
		"[http://10.0.0.1:7201]":           {"http://10.0.0.1:7201"},
		"[ a:1 , https://b:2/c:d,\n e:3 ]": {"a:1", "https://b:2/c:d", "e:3"},
		"[unix:/a:b, 'c:1', 1:2]":          {"unix:/a:b", "c:1", "1:2"},
		"[a: 1, {b:2}]":                    {"a mapping", "a mapping"},
	} {
		file, err := Parse("{via: " + list + ", role: spare}")
		require.NoError(t, err, list)
		pairs := file.Docs[0].Body.(*ast.MappingNode).Values
		require.Len(t, pairs, 2, list)
		var got []string
		for _, n := range pairs[0].Value.(*ast.SequenceNode).Values {
			if got = append(got, "a mapping"); n.Type() == ast.StringType {
				got[len(got)-1] = n.GetToken().Value
			}
		}
		assert.Equal(t, want, got, list)
	}
}
