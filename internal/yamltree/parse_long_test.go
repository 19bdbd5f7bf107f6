//go:build long

package yamltree

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/ast"
	"github.com/stretchr/testify/assert"
)

// TestNoTextIsDeeperThanItsShape compares shape with the parser, on texts that repeat a random motif.
func TestNoTextIsDeeperThanItsShape(t *testing.T) {
	parts := []string{
		"a:", "a:", "a: b", "-", "-", "?", ":", "!t", "!!map", "!!seq", "&x", "*x", "[", "]", "{", "}", ",",
		"a", "'a':", "# c", "|", "<<:", "}<<:", "---",
	}
	const repeats = 4 * mostDepth
	random, parsed := rand.New(rand.NewPCG(1, 1)), 0
	some := func(most int) string {
		var text strings.Builder
		for range random.IntN(most + 1) {
			text.WriteString(parts[random.IntN(len(parts))])
			text.WriteString([]string{" ", " ", "\n", "\n", "\n", "\n ", "\n  "}[random.IntN(7)])
		}
		return text.String()
	}
	for range 1500 {
		begin, motif, end := some(1), some(4), some(1)
		file, err := Parse(begin + strings.Repeat(motif, repeats) + end)
		if err != nil {
			continue
		}
		parsed++
		depth := 0
		for _, document := range file.Docs {
			if document.Body != nil {
				ast.Walk(deepest{most: &depth}, document.Body)
			}
		}
		assert.Less(t, depth, repeats-2, "%q, then %q repeated, then %q", begin, motif, end)
	}
	assert.Greater(t, parsed, 100)
}
