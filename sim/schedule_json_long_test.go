//go:build long

package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
)

// TestScheduleFile shows that a schedule is read as it was written.
func TestScheduleFile(t *testing.T) {
	for _, v := range catalog.Variants() {
		for seed := range uint64(3) {
			s, _ := sim.Record(sim.DefaultConfig(v.Variant, 3), seed)
			require.NoError(t, s.Check(v.Variant))
			read, err := sim.ReadSchedule(strings.NewReader(written(t, s)))
			require.NoError(t, err)
			require.Equal(t, s, read)
		}
	}
}
