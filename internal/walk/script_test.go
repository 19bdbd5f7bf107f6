package walk

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEachKindOfStepHasWords(t *testing.T) {
	seen := map[string]bool{"": true}
	for kind := range kinds {
		words := Step{Do: kind, P: 1, Q: 2}.String()
		require.False(t, seen[words], "kind %d: %q", kind, words)
		seen[words] = true
	}
}
