package walk_test

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/walk"
)

var foundings = flag.Uint64("walk.foundings", 4, "the number of founding walks")

func TestFoundingWalks(t *testing.T) { foundingWalks(t, *first, *foundings) }

func foundingWalks(t *testing.T, first, count uint64) {
	t.Helper()
	total := 0
	for _, seed := range seedsFrom(first, count) {
		acknowledged, failure := walk.DrawFounding(t, seed, "")
		if failure != nil {
			t.Fatalf("seed %d: %v\n%s", seed, failure, failure.Details)
		}
		total += acknowledged
	}
	t.Logf("%d walks have acknowledged %d writes", count, total)
	require.Positive(t, total)
}
