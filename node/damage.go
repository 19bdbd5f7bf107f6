package node

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"syscall"

	"github.com/sirupsen/logrus"

	"paxon/node/storage"
	"paxon/register"
)

const damageManual = `"A file is damaged" in docs/recovery.md`

// UnreadableError says that the process cannot read the batch of a decided instance from its disk. The
// process goes on, and votes. Another process may have the batch.
type UnreadableError struct {
	Instance register.Instance
	// Err is a *storage.CorruptError, or the error of the file system.
	Err error
}

func (e *UnreadableError) Error() string {
	return fmt.Sprintf("node: instance %d cannot be read here: %v", e.Instance, e.Err)
}

// Unwrap returns the underlying error.
func (e *UnreadableError) Unwrap() error { return e.Err }

// Damage is a file in which a read of the history has failed.
type Damage struct {
	File string
	// In reaches from the lowest to the highest instance that a read has failed at.
	In Interval
}

// damages is the one place that treats an unreadable batch. It is safe for concurrent use.
type damages struct {
	mu    sync.Mutex
	files []Damage
}

// Damaged returns the files in which a read of the history has failed since the start. A file leaves the list
// when those instances are truncated.
func (n *Node) Damaged() []Damage {
	first, _ := n.Bounds()
	d := &n.damages
	d.mu.Lock()
	defer d.mu.Unlock()
	d.files = slices.DeleteFunc(d.files, func(f Damage) bool { return f.In.Last < first })
	return append([]Damage(nil), d.files...)
}

// unreadable takes the error of any read of the history, and returns the one for the reader. It logs each
// file once. A lack of file descriptors says nothing about the file.
func (n *Node) unreadable(l register.Instance, err error) error {
	if err == nil || errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE) {
		return err
	}
	file := n.config.Dir
	if corrupt, ok := errors.AsType[*storage.CorruptError](err); ok {
		file = corrupt.File
		corrupt.Remedy = cmp.Or(corrupt.Remedy, "read it at another process; keep this one running, because "+
			"it still votes, and replace it once all others are ready: see "+damageManual)
	} else if failed, ok := errors.AsType[*fs.PathError](err); ok {
		file = failed.Path
	}
	d := &n.damages
	d.mu.Lock()
	defer d.mu.Unlock()
	if i := slices.IndexFunc(d.files, func(f Damage) bool { return f.File == file }); i >= 0 {
		in := &d.files[i].In
		in.First, in.Last = min(in.First, l), max(in.Last, l)
	} else {
		d.files = append(d.files, Damage{file, Interval{First: l, Last: l}})
		n.log.WithFields(logrus.Fields{"file": file, "instance": uint64(l)}).WithError(err).
			Error("the history is damaged: the process goes on, and others must supply that part")
	}
	return &UnreadableError{l, err}
}
