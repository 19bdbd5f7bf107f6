package image

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/wait"
	"paxon/machine/state"
	"paxon/register"
)

// nameFormat makes the name of an image from its Next and its serial. Names sort as these numbers do.
const nameFormat = "%020d-%020d.image"

// ErrClosed matches the errors of calls that Close has ended, or that came after it.
var ErrClosed = errors.New("the store of snapshots is closed")

// Damage is the verdict on one file, so a context must not pass it on to the reader of another.
var _ = wait.AsOutcome(state.ErrDamaged)

var errMissing = fmt.Errorf("%w or missing", state.ErrDamaged)

// Store has the images of one process. It implements state.Files, and is safe for concurrent use.
type Store struct {
	fs      vfs.FS
	dir     string
	options Options
	open    context.Context // Ends at Close.
	cancel  context.CancelCauseFunc

	changing sync.Mutex // Held while files get or lose their final names.
	serial   uint64     // The highest in a name. Guarded by changing.

	mu      sync.Mutex // Never held during I/O.
	images  []*file    // Durable, and each with another Next.
	damaged []*file    // They stay on the disk until they are replaced.

	partial chan *partial // Has one element, perhaps nil, unless a Fetch runs.
	fetched atomic.Int64
}

// file is a file in the directory.
type file struct {
	path    string
	base    state.Base
	readers sync.WaitGroup // Grows only while the file is in Store.images.
	damage  error          // Set once the file is in Store.damaged.
}

// Newest implements state.Files. It never waits for I/O.
func (s *Store) Newest() (newest state.Base) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.images {
		if f.base.Next >= newest.Next {
			newest = f.base
		}
	}
	return newest
}

// WriteImage implements state.Files. It calls body exactly once, with a failing writer if there is no file.
func (s *Store) WriteImage(
	next register.Instance, head []byte, body func(io.Writer) error,
) (state.Base, error) {
	t := s.newTemp()
	defer t.discard()
	b, err := Write(s.paced(t), s.options.Cluster, next, head, func(w io.Writer) error {
		return body(Until(s.open, w))
	})
	if err == nil {
		err = s.add(t, b)
	}
	if err != nil {
		return state.Base{}, explain(s.dir, err)
	}
	return b, nil
}

// ReadImage implements state.Files. It reads and checks only the blocks that read needs.
func (s *Store) ReadImage(b state.Base, read func(head []byte, body io.Reader) error) error {
	return s.use(b, func(f vfs.File) error {
		d, err := s.decode(f, endOf(b))
		if err != nil {
			return err
		}
		return d.yield(func(head []byte, body io.Reader) error {
			if err := read(head, storedBody{readerUntil{s.open, body}, &d.blocks}); err != nil {
				return readError{err}
			}
			return nil
		})
	})
}

// storedBody is the body of a stored image. It can tell how much of it is unread.
type storedBody struct {
	io.Reader
	blocks *blockReader
}

// Left returns how many bytes are unread: see state.Files.
func (b storedBody) Left() int64 { return b.blocks.left() }

// readError is an error of a caller's function. It says nothing about the file.
type readError struct{ error }

// Prune removes the images with a Next below an instance, except those in keep. The same rule drops the rest
// of a failed Fetch. Running readers and transfers of a removed image go on.
func (s *Store) Prune(below register.Instance, keep []state.Base) error {
	unwanted := func(b state.Base) bool { return b.Next < below && !slices.Contains(keep, b) }
	return explain(s.dir, s.change(func() error {
		s.dropPartial(unwanted)
		return s.remove(s.unlist(func(f *file) bool { return unwanted(f.base) }))
	}))
}

// Close makes running writers, readers and transfers fail soon with ErrClosed, and does not wait for them.
// After Close no image and no head changes.
func (s *Store) Close() {
	s.cancel(ErrClosed)
	s.changing.Lock()
	defer s.changing.Unlock()
	s.dropPartial(func(state.Base) bool { return true })
}

// change runs one change of the directory at a time, and none after Close.
func (s *Store) change(do func() error) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	if s.open.Err() != nil {
		return ErrClosed
	}
	return do()
}

// add makes a complete temporary file the image b.
func (s *Store) add(t *temp, b state.Base) error {
	if err := t.finish(); err != nil {
		return err
	}
	return s.change(func() error {
		s.serial++
		f := &file{path: s.path(fmt.Sprintf(nameFormat, uint64(b.Next), s.serial)), base: b}
		if err := t.rename(f.path); err != nil {
			_ = s.unlink(f) // If it stays, the next Open finds a whole image.
			return err
		}
		// If a replaced image stays, the next Open finds it.
		_ = s.remove(append(s.list(f), s.takeDamaged(b.Next)...))
		return nil
	})
}

// use calls do with the file of an image. It sets the image aside if that is damaged.
func (s *Store) use(b state.Base, do func(vfs.File) error) error {
	f := s.acquire(b)
	if f == nil {
		return explain(fmt.Sprintf("%v in %s", b, s.dir), errMissing)
	}
	defer f.readers.Done()
	opened, err := s.fs.Open(f.path)
	if err == nil {
		defer opened.Close() //nolint:errcheck // It was only read.
		err = do(opened)
	} else if errors.Is(err, os.ErrNotExist) {
		err = errMissing
	}
	if own, ok := errors.AsType[readError](err); ok {
		return own.error
	}
	if errors.Is(err, state.ErrDamaged) {
		_ = s.change(func() error { // After Close the lists do not matter.
			listed := len(s.unlist(func(other *file) bool { return other == f })) > 0
			if listed && !errors.Is(err, errMissing) {
				s.setAside(f, err)
			}
			return nil
		})
	}
	return explain(f.path, err)
}

// decode reads a file up to its head, and checks the cluster.
func (s *Store) decode(f io.ReaderAt, end position) (*decoder, error) {
	d, err := decode(readerUntil{s.open, io.NewSectionReader(f, 0, math.MaxInt64)}, end)
	if err == nil && d.cluster != s.options.Cluster {
		err = fmt.Errorf("a snapshot of cluster %q, expected %q: check the directory and the cluster's name",
			d.cluster, s.options.Cluster)
	}
	return d, err
}

// acquire returns the file of an image with one more reader, or nil.
func (s *Store) acquire(b state.Base) *file {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.images {
		if f.base == b {
			f.readers.Add(1)
			return f
		}
	}
	return nil
}

// list adds an image to the list, in place of one with the same Next.
func (s *Store) list(f *file) (replaced []*file) {
	s.mu.Lock()
	s.images = append(s.images, f)
	s.mu.Unlock()
	return s.unlist(func(other *file) bool { return other != f && other.base.Next == f.base.Next })
}

// unlist takes images off the list.
func (s *Store) unlist(unwanted func(*file) bool) (taken []*file) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.images {
		if unwanted(f) {
			taken = append(taken, f)
		}
	}
	s.images = slices.DeleteFunc(s.images, unwanted)
	return taken
}

func (s *Store) path(name string) string { return s.fs.PathJoin(s.dir, name) }

// explain adds its subject to an error. Nil stays nil.
func explain(subject string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("snapshot: %s: %w", subject, err)
}
