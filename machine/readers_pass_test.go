package machine

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A reader that computes between its reads must block soon, however few reads that takes.
func TestAPassEndsByTime(t *testing.T) {
	for work, want := range map[time.Duration]int{
		100 * time.Nanosecond: passReads, 100 * time.Microsecond: 11, 2 * time.Millisecond: rareReads,
		20 * time.Millisecond: 50, // A rare reader never waits.
	} {
		now, reads := time.Now(), 0
		p := pass{until: now.Add(time.Second)}
		for holds, spent := p.use(now); holds && !spent; holds, spent = p.use(now) {
			now, reads = now.Add(work), reads+1
		}
		require.Equal(t, want, reads, work)
	}
	now := time.Now()
	holds, _ := (&pass{until: now}).use(now)
	require.False(t, holds, "the lease has ended")
}
