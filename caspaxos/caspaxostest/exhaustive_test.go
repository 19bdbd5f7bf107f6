package caspaxostest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
)

// The layer exhaustive gives each message of a story each fate, so the number of messages is what it covers.
func TestMessagesInStories(t *testing.T) {
	counts := map[string]int{}
	for _, story := range stories() {
		failures, sent := story.run(Ours, conformance.CrashRecovery())
		require.Empty(t, failures)
		counts[story.name] = sent
	}
	require.Equal(t, map[string]int{
		"two propose": 43, "a key is deleted and collected": 67, "a process joins": 115,
	}, counts)
}
