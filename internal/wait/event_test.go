package wait_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
)

func TestFireWakesOnlyThoseThatWatchedBefore(t *testing.T) {
	woken := func(c <-chan struct{}) bool {
		select {
		case <-c:
			return true
		default:
			return false
		}
	}
	var e wait.Event
	e.Fire()
	first, second := e.Watch(), e.Watch()
	require.False(t, woken(first))
	e.Fire()
	require.Equal(t, []bool{true, true, false}, []bool{woken(first), woken(second), woken(e.Watch())})
}
