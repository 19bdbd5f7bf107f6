package secure

import (
	"testing"
	"testing/synctest"
)

// A stop that waits for the look is a deadlock, which fails the test.
func TestPollStopsWhileTheDiskIsBlocked(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		looking, disk := make(chan struct{}, 1), make(chan struct{})
		stop := Poll(&Watch{look: func() State {
			select {
			case looking <- struct{}{}:
			default:
			}
			<-disk
			return State{}
		}})
		<-looking
		stop()
		close(disk)
	})
}
