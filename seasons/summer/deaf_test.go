package summer_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/internal/traffictest"
)

// The others still hear p1, and it needs nobody to be fit.
func TestALeaderThatHearsNobodyIsReplaced(t *testing.T) {
	for _, variant := range []string{"summer", "fall+summer", "spring+summer"} {
		c := traffictest.Start(t, variant, 3, seasons.DefaultOptions())
		c.Broadcast(2)
		for _, broken := range []bool{true, false} {
			c.Cut(2, 1, broken)
			c.Cut(3, 1, broken)
			for _, p := range []process.ID{3, 2} {
				require.Less(t, c.Broadcast(p), time.Second, "%s, at %v", variant, p)
			}
			c.Pass(time.Second)
		}
		c.Broadcast(1)
	}
}
