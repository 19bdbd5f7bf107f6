package memory

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/internal/wait"
	"paxon/process"
)

// Config says which segments a process opens, and what they must have been formatted for.
type Config struct {
	// Dir is the directory that was passed to Format.
	Dir string
	// Cluster, Content and Processes must be those of the Layout.
	Cluster, Content string
	Processes        []process.ID
	// Process is the id of this process. Only one process with an id has the set open at a time.
	Process process.ID
}

// Set is the segments of a cluster, as one process has mapped them.
type Set struct {
	dir      string
	header   header
	segments []*Segment // Nil for one that could not be opened.
	errs     []error    // Why.
	lock     io.Closer
	closing  wait.Closing
}

// Open maps the segments of a directory. A minority of them may be missing or corrupt, and these stay unused.
// The error is an *UnformattedError, a *MismatchError, a *CorruptError, durable.ErrLocked or one of the
// system.
func Open(c Config) (*Set, error) {
	s, err := openUnlocked(c)
	if err != nil {
		return nil, err
	}
	path := filepath.Join(c.Dir, c.Process.String()+".lock")
	if s.lock, err = durable.LockFile(vfs.Default, path); errors.Is(err, durable.ErrLocked) {
		err = fmt.Errorf("another %v uses the segments: stop it, or check that this process has its own "+
			"configuration file: %s is %w", c.Process, path, err)
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Inspect returns the layout of the segments, or the error of Open. It locks nothing.
func Inspect(c Config) (Layout, error) {
	s, err := openUnlocked(c)
	if err != nil {
		return Layout{}, err
	}
	return s.Layout(), s.Close()
}

func openUnlocked(c Config) (*Set, error) {
	if err := Supported(); err != nil {
		return nil, err
	}
	s := &Set{dir: c.Dir}
	for number := 1; number <= MaxSegments; number++ {
		segment, err := openSegment(segmentPath(c.Dir, number))
		s.segments, s.errs = append(s.segments, segment), append(s.errs, err)
	}
	if err := s.check(c); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.segments, s.errs = s.segments[:s.header.Segments], s.errs[:s.header.Segments]
	return s, nil
}

// check takes the header of the first segment, and compares all others and the configuration with it.
func (s *Set) check(c Config) error {
	first := slices.IndexFunc(s.segments, func(segment *Segment) bool { return segment != nil })
	if first < 0 {
		present := slices.DeleteFunc(s.errs, func(e error) bool { return errors.Is(e, fs.ErrNotExist) })
		return cmp.Or(errors.Join(present...), error(&UnformattedError{c.Dir}))
	}
	s.header = s.segments[first].header
	const mixed = "this segment or the first one belongs elsewhere: move away only the one that this " +
		"cluster has never used"
	mapped := 0
	for i, segment := range s.segments {
		if segment == nil {
			continue
		}
		mapped++
		if err := cmp.Or(
			mismatch(segment.path, "name", segment.header.Name, s.header.Name, mixed),
			mismatch(segment.path, "number", segment.header.Number, i+1, mixed),
			mismatch(segment.path, "layout", segment.header.Layout, s.header.Layout, mixed),
		); err != nil {
			return err
		}
	}
	if mapped < process.Majority(s.header.Segments) {
		return fmt.Errorf("%d of %d segments are left, expected a majority: %s: %w", mapped,
			s.header.Segments, anew, errors.Join(s.errs[:s.header.Segments]...))
	}
	return s.header.fits(c)
}

func (h header) fits(c Config) error {
	const other = "give the directory of this cluster's segments"
	if !slices.Contains(c.Processes, c.Process) {
		return fmt.Errorf("%v is none of the processes %v", c.Process, c.Processes)
	}
	err := cmp.Or(
		mismatch(c.Dir, "cluster", h.Cluster, c.Cluster, other),
		mismatch(c.Dir, "content", h.Content, c.Content, other),
		mismatch(c.Dir, "processes", h.Processes, c.Processes, "list the same peers as for the format"),
	)
	if now := boot(); err == nil && now != "" && h.Boot != "" {
		return mismatch(c.Dir, "boot", h.Boot, now,
			"segments are never fsynced, so a restart of the machine may have lost promises: "+anew)
	}
	return err
}

// Name is the random name that Format has given to the set.
func (s *Set) Name() string { return s.header.Name }

// Layout is that of Format.
func (s *Set) Layout() Layout { return s.header.Layout }

// Segment returns a segment, counted from 0. It is nil for one that Open has found missing or corrupt.
func (s *Set) Segment(i int) *Segment { return s.segments[i] }

// Status is the state of a segment.
type Status struct {
	Path string
	// Err is nil if a process that starts now would map the same file as this one.
	Err error
}

// Status looks at the file of each segment. It is safe for concurrent use, also after Close.
func (s *Set) Status() []Status {
	all := make([]Status, len(s.segments))
	for i, segment := range s.segments {
		if all[i] = (Status{segmentPath(s.dir, i+1), s.errs[i]}); segment == nil {
			continue
		}
		file, err := os.Stat(segment.path)
		if err == nil && !os.SameFile(file, segment.file) {
			err = fmt.Errorf("%s is another file than this process has mapped", segment.path)
		}
		all[i].Err = err
	}
	return all
}

// Close unmaps the segments. No goroutine may use them any more. The files stay.
func (s *Set) Close() error { return s.closing.Do(s.release) }

func (s *Set) release() (err error) {
	for _, segment := range s.segments {
		if segment != nil && segment.mapped != nil {
			err = errors.Join(err, unmap(segment.mapped))
			segment.mapped = nil
		}
	}
	if s.lock != nil {
		err = errors.Join(err, s.lock.Close())
	}
	return err
}
