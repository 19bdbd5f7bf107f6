//go:build !linux

package rows

import (
	"runtime"
	"sync/atomic"
	"time"
)

// nap is how often a process looks at its bell.
const nap = 200 * time.Microsecond

func await(bell *atomic.Uint64, most time.Duration) {
	for ; most > 0 && bell.Load() != 0; most -= nap {
		time.Sleep(nap)
	}
}

func wake(*atomic.Uint64) {}

// Yield offers the core to another goroutine.
func Yield() { runtime.Gosched() }
