package machine

// A snapshot that has written nothing for Config.Silence counts as failing, so that the alert fires before
// the history fills the disk. It is never aborted, because it may only be slow.

import (
	"cmp"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"paxon/machine/state"
	"paxon/register"
)

// silence measures for how long the machine has given nothing to the snapshot that the replica stores.
type silence struct {
	began atomic.Pointer[time.Time] // Nil while there is no such snapshot.
	// since is the time from began to the end of the last write, or writing during one.
	since atomic.Int64
}

// writing stands for a write in progress. That waits for Config.ImageRate and the disk, not the machine.
const writing = -1

func (s *silence) begin() {
	s.since.Store(0)
	s.began.Store(new(time.Now()))
}

func (s *silence) end() { s.began.Store(nil) }

func (s *silence) length() time.Duration {
	began, since := s.began.Load(), s.since.Load()
	if began == nil || since == writing {
		return 0
	}
	return time.Since(*began) - time.Duration(since)
}

// watching returns an ImageWriter whose writes break the silence. It must be called between begin and end.
func (s *silence) watching(write state.ImageWriter) state.ImageWriter {
	began := *s.began.Load()
	return func(next register.Instance, head []byte, body func(io.Writer) error) (state.Base, error) {
		return write(next, head, func(w io.Writer) error { return body(watched{w, s, began}) })
	}
}

type watched struct {
	to      io.Writer
	silence *silence
	began   time.Time
}

// Write implements io.Writer.
func (w watched) Write(p []byte) (int, error) {
	w.silence.since.Store(writing)
	n, err := w.to.Write(p)
	w.silence.since.Store(int64(time.Since(w.began)))
	return n, err
}

// checkSilent returns an error while a snapshot is silent for too long.
func (h *host) checkSilent() error {
	silent := h.counts.silence.length()
	if silent < h.config.Silence {
		return nil
	}
	return fmt.Errorf("it does not end, and has written nothing for %v: kill -QUIT ends the program, and "+
		"prints the call that waits", silent.Round(time.Millisecond))
}

// snapshotFailure returns why the replica gets no snapshot written, or nil.
func (h *host) snapshotFailure() error {
	if err := h.checkSilent(); err != nil {
		return err
	}
	if failure := cmp.Or(h.counts.unwritten.Load(), h.counts.refused.Load()); failure != nil {
		return *failure
	}
	return nil
}
