package machinetest

import (
	"bytes"
	"fmt"
	"sync/atomic"
	"time"

	"paxon/machine/state"
	"paxon/sim"
)

// longestSilence is for how long an Image may write nothing. A replica reports its snapshot as failing after
// the same time, by default.
const longestSilence = 30 * time.Second

// progressing is a buffer that notes each write.
type progressing struct {
	written bytes.Buffer
	wrote   atomic.Bool
}

// Write is io.Writer.
func (p *progressing) Write(b []byte) (int, error) {
	p.wrote.Store(true)
	return p.written.Write(b)
}

// writeImage returns the bytes of an image. It gives up on one that never ends, whose goroutine then stays.
func writeImage(image state.Image) ([]byte, error) {
	var (
		to       progressing
		err      error
		panicked *sim.Violation
	)
	done := make(chan struct{})
	go func() {
		defer close(done)
		panicked, _ = sim.Guard(func() { inPresentFormat(func() { err = image(&to) }) })
	}()
	for {
		select {
		case <-done:
			if panicked != nil {
				panic("machinetest: in an Image: " + panicked.Detail + "\n" + panicked.Stack)
			}
			return to.written.Bytes(), err
		case <-time.After(longestSilence):
			if !to.wrote.Swap(false) {
				return nil, fmt.Errorf("it does not end, and has written nothing for %v: look for a lock "+
					"or a channel that it waits for", longestSilence)
			}
		}
	}
}
