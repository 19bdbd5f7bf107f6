//go:build hunt

package compositions_test

import (
	"slices"
	"strings"
	"testing"

	"paxon/internal/compositions"
)

// A composition counts for the last of its seasons in Forms. So a new season at the end of Forms adds one
// line, and changes no other.
func TestTracesOfEveryComposition(t *testing.T) {
	forms, groups := compositions.Forms(), map[string][]string{}
	for _, name := range compositions.All() {
		last := slices.MaxFunc(strings.Split(name, "+"), func(a, b string) int {
			return slices.Index(forms, a) - slices.Index(forms, b)
		})
		groups[last] = append(groups[last], name)
	}
	pin(t, "all.txt", groups, runs{seeds: []uint64{12}, shorter: 6})
}
