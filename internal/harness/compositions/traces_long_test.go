//go:build long

package compositions_test

import (
	"slices"
	"strings"
	"testing"

	"paxon/internal/harness/compositions"
)

func TestTracesOfEachPairOfSeasons(t *testing.T) {
	noPair := func(name string) bool { return strings.Count(name, "+") != 1 }
	pairs := slices.DeleteFunc(compositions.All(), noPair)
	pin(t, "pairs.txt", pairs, runs{seeds: []uint64{4, 5}, shorter: 2})
}
