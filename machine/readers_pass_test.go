package machine

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A reader that computes between its reads must block soon, however few reads that takes.
func TestAPassEndsByTime(t *testing.T) {
	for _, work := range []time.Duration{100, 100 * time.Microsecond, 5 * time.Millisecond} {
		now, reads := time.Now(), 0
		p := pass{fresh: now.Add(passTime), until: now.Add(time.Second)}
		for ; p.admits(now); now = now.Add(work) {
			reads++
		}
		require.Equal(t, max(1, int(passTime/work))+lateReads, reads, work)
	}
	now := time.Now()
	require.False(t, (&pass{fresh: now.Add(passTime), until: now}).admits(now), "the lease has ended")
}
