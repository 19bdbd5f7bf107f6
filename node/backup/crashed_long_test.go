//go:build long

package backup_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

// The bound is a second on a disk that just keeps up. On a slower one it is 0.7 s and three fsyncs.
func TestTheBoundHoldsUnderLoadOnSlowDisks(t *testing.T) {
	const ms = time.Millisecond
	for fsync, bound := range map[time.Duration]time.Duration{150 * ms: time.Second, 250 * ms: 1450 * ms} {
		for _, pause := range []time.Duration{40 * ms, 190 * ms, 530 * ms} {
			for load := 1000 * ms; load < 6000*ms; load += 830 * ms {
				synctest.Test(t, func(t *testing.T) {
					require.LessOrEqual(t, oldestLoss(t, catalog.Default, fsync, pause, load, 0), bound)
				})
			}
		}
	}
}
