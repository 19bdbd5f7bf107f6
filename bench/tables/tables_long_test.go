//go:build long

package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// No client waits for CASPaxos longer than a round of its loop takes, whoever is isolated. Those of
// a broadcast wait for the next leader if it is the leader.
func TestSimulatedIsolation(t *testing.T) {
	simulated, err := simulateIsolation()
	require.NoError(t, err)
	text := map[string]string{}
	for _, r := range simulated {
		text[r.Name] = fmt.Sprint(r.Cells)
	}
	require.Equal(t, map[string]string{
		"CASPaxos":                              "[2 2 2]",
		"broadcast fall+spring, time-out 300ms": "[4 4 327.5 (306.5 to 347.5)]",
		"broadcast fall+spring, defaults":       "[4 4 23 (21 to 24)]",
		"broadcast paxos, time-out 300ms":       "[6 6 278.5 (258.5 to 299)]",
		"broadcast fall+spring, time-out 1s":    "[4 4 1028 (1006 to 1048)]",
	}, text)
}
