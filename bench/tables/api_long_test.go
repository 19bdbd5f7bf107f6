//go:build long

package tables

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func TestMain(m *testing.M) {
	if bench.IsChild() {
		os.Exit(bench.ServeChildWith(nil, Systems()...))
	}
	os.Exit(m.Run())
}

// Package bench checks that the reader of each process gets every message once, and in the same order.
func TestAPIOnProcesses(t *testing.T) {
	r := &runner{Size: 16, Times: Times{Duration: 30 * time.Millisecond}, Dir: t.TempDir()}
	for _, route := range []route{streamRoute, broadcastRoute} {
		config := r.benchOf(clusterRow{processes: 3}, bench.AtLeader, 8)
		config.Settings[0].System = route.Name()
		m, err := bench.Measure(t.Context(), config, "")
		require.NoError(t, err, route)
		assert.Positive(t, m.PerSecond, route)
	}
}
