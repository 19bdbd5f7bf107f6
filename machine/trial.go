package machine

import (
	"io"
	"os"
	"strconv"
	"sync"

	"github.com/zeebo/xxh3"

	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/register"
)

// buildOf returns a hash of the running program, or "" if its file cannot be read. A commit would not do,
// because a program may be built with changes, or without one.
//
//nolint:gochecknoglobals // A constant that Go cannot declare as one.
var buildOf = sync.OnceValue(func() string {
	path, _ := os.Executable() // Open fails without it.
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close() //nolint:errcheck // It is only read.
	hash := xxh3.New()
	if _, err := io.Copy(hash, file); err != nil {
		return ""
	}
	return strconv.FormatUint(hash.Sum64(), 16)
})

// Try implements replica.Trier. A failure is reported like that of a stored snapshot. That holds for a panic
// too, because the program may never have needed a snapshot.
func (w worker) Try(done func(ok bool)) {
	var err error
	w.run(func() { done(err == nil) }, func() error {
		to := &limited{Writer: image.Until(w.stopped, io.Discard), room: w.config.ImageBytes}
		if _, err = w.writeImage(w.applier.state.Snapshot, to.writeImage); to.full() {
			err = nil // The rest of a large state is left to the stored snapshots.
		}
		if w.Err() != nil {
			return w.Err()
		}
		w.noteSnapshot(err)
		return nil
	})
}

// limited is a writer that fails once it has got more bytes than it has room for.
type limited struct {
	io.Writer
	room int64
}

func (l *limited) full() bool { return l.room < 0 }

// Write implements io.Writer.
func (l *limited) Write(p []byte) (int, error) {
	if l.room -= int64(len(p)); l.full() {
		return 0, io.ErrClosedPipe
	}
	return l.Writer.Write(p)
}

// writeImage is a state.ImageWriter that leaves out the head.
func (l *limited) writeImage(_ register.Instance, _ []byte, body func(io.Writer) error) (state.Base, error) {
	return state.Base{}, body(l)
}
