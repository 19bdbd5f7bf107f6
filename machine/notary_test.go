package machine

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestTheTimeOfAFetchGrowsWithTheImageAndTheRound(t *testing.T) {
	c := Config{Silence: 3 * time.Second, ImageRate: 100}
	require.Equal(t, 13*time.Second, c.fetchTime(500, 0))
	require.Equal(t, 52*time.Second, c.fetchTime(500, 2))
}
