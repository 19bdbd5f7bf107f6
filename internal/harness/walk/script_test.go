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

func TestADrawnWalkWithoutAStepFails(t *testing.T) {
	impossible := Script{Setting{Subject: Broadcast, Founders: 1}, []Step{{Do: Start, P: 9}}}
	_, failure := judgeSteps(impossible.Play(t))
	require.NotNil(t, failure)
	require.Equal(t, Walks, failure.Property)
}
