package bench

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnreportedCostsAreAbsent(t *testing.T) {
	for _, c := range []struct {
		system    string
		wireBytes float64
		mentions  int // In the JSON of the point and of its repetition, and in benchstat.
	}{{"", 0, 3}, {"silent", 0, 0}, {"metered", 300, 3}} {
		all := []Repetition{{Messages: 7, PerSecond: 7, WireBytes: c.wireBytes}}
		s := Setting{System: c.system, Processes: 3, Fault: NoFault}
		r := Report{Points: []Point{pointOf(s, all, Limits{}, Bandwidths{})}}
		var out strings.Builder
		require.NoError(t, r.JSON(&out))
		require.NoError(t, r.Benchstat(&out))
		count := func(key, unit string) int {
			return strings.Count(out.String(), key) + strings.Count(out.String(), unit)
		}
		require.Equal(t, c.mentions, count("forcesPerMessage", " forces/op\t"), c.system)
		require.Equal(t, c.mentions, count("wireBytesPerMessage", " wire-B/op\n"), c.system)
		require.Contains(t, out.String(), `"repetitions":[{"messages":7,`)
	}
}
