package wait_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
)

func TestVirtualTimePassesWhileASecondCallerWaitsForOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls := 0
		once := wait.Once(func() int {
			<-time.After(time.Second)
			calls++
			return calls
		})
		go once()
		synctest.Wait()
		require.Equal(t, 1, once())
	})
}
