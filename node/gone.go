package node

import (
	"errors"
	"fmt"
	"time"

	"paxon/internal/wait"
)

// lookEvery is the time between two looks at the directory.
const lookEvery = 2 * time.Second

// ErrDirectoryGone matches the error of a process whose directory was removed or moved while it runs. The
// process may hold the last copy of its data in memory, so it must not be restarted.
var ErrDirectoryGone = errors.New("the directory of the process is gone")

// watchDirectory notices that the directory is gone, and that it is back. The log writes to open files, so no
// write shows that. A slow disk holds up only this goroutine.
func (r *running) watchDirectory() {
	for wait.For(r.stopped, lookEvery) == nil {
		switch missing, known := r.storage.Missing(), r.Gone() != nil; {
		case missing != "" && !known:
			err := fmt.Errorf("node: %w: %s is missing, so nothing is durable here: move it back, or else "+
				"keep the process running and take a backup now: see \"The directory is gone\" in "+
				"docs/operations.md", ErrDirectoryGone, missing)
			r.gone.Store(&err)
			r.log.WithError(err).Error("the directory is gone")
		case missing == "" && known:
			r.gone.Store(nil)
			r.log.Info("the directory is back")
		}
	}
}

// Gone returns an error that matches ErrDirectoryGone while that holds, and otherwise nil. It never waits.
func (r *running) Gone() error {
	if err := r.gone.Load(); err != nil {
		return *err
	}
	return nil
}
