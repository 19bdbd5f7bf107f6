package conformance_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/tooling/strict"
)

func TestALayerEndsOnceMessagesMultiply(t *testing.T) {
	report := conformance.NewReport(conformance.CrashRecovery())
	report.Begin(conformance.Seeds)
	report.Add(&conformance.Failure{Detail: "panic: nil pointer"})
	require.False(t, report.Over())
	report.Add(&conformance.Failure{Detail: "panic: " + strict.Multiply + " at 1s"})
	require.True(t, report.Over())
}
