//go:build long

package caspaxostest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
)

// No property falls if a single message is late, lost, or comes with a crash.
func TestOneMessageGoesWrong(t *testing.T) {
	for _, story := range stories() {
		_, sent := story.run(Ours, conformance.CrashRecovery())
		ones(sent, func(d deviation) bool {
			failures, _ := story.run(Ours, conformance.CrashRecovery(), d)
			require.Empty(t, failures, "%s, %v", story.name, d)
			return true
		})
	}
}
