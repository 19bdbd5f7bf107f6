//go:build long

package settings

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/harness/allocated"
)

func TestASmallTextTakesLittleMemory(t *testing.T) {
	r := strings.Repeat
	for _, c := range []struct{ text, want string }{
		{"name: " + r("[", 30000) + r("]", 30000), "line 1: more than 64 levels"},
		{"sets: [&a [" + r("1,", 1200) + "]" + r(", *a", 1200) + "]", "line 1: sets: more than 2 MiB"},
		{"names: [&a " + r("x", 100_000) + r(", *a", 5000) + "]", "line 1: names: more than 2 MiB"},
		{"names:\n- &a |\n  " + r("x", 100_000) + r("\n- *a", 5000), "line 1: names: more than 2 MiB"},
		{"names: [" + r("xxxxxxxx,", 20000) + "}", "expected YAML"},
		{r(" ", 100_000) + "[" + r("a: 1, ", 4000) + "]", "expected lines of a key"},
	} {
		var into struct {
			Name  string   `yaml:"name"`
			Names []string `yaml:"names"`
			Sets  [][]int  `yaml:"sets"`
		}
		var err error
		assert.Less(t, allocated.By(func() { _, err = Decode(c.text, &into) }), 200<<20, c.want)
		assert.ErrorContains(t, err, c.want)
	}
}
