package image

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/machine/state"
	"paxon/register"
)

// Options are the parameters of a Store.
type Options struct {
	// Cluster is written into each image, and demanded of each.
	Cluster string
	// Rate limits each WriteImage and each Serve, in bytes a second. 0 is no limit.
	Rate int64
	// Silence is how long a transfer may make no progress, by default 30 s.
	Silence time.Duration
}

// Open opens the images in dir, which it makes if that is missing. It removes unfinished files. It sets
// images aside that are cut or damaged at an end: see Damaged. An image of another cluster or format is an
// error, and nothing is removed then. The caller must Close the store.
func Open(fs vfs.FS, dir string, o Options) (*Store, error) {
	if o.Rate < 0 || o.Silence < 0 {
		return nil, fmt.Errorf("image: Rate %d and Silence %v: expected 0 or more", o.Rate, o.Silence)
	}
	o.Silence = cmp.Or(o.Silence, 30*time.Second)
	s := &Store{fs: fs, dir: dir, options: o, partial: make(chan *partial, 1)}
	s.partial <- nil
	s.open, s.cancel = context.WithCancelCause(context.Background())
	if err := s.load(); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// load finds the images, and removes the leftovers.
func (s *Store) load() error {
	if err := durable.MakeDir(s.fs, s.dir); err != nil {
		return explain(s.dir, err)
	}
	names, err := s.fs.List(s.dir)
	if err != nil {
		return explain(s.dir, err)
	}
	slices.Sort(names)
	var leftovers []*file
	for _, name := range names {
		f := &file{path: s.path(name)}
		var next, serial uint64
		_, _ = fmt.Sscanf(name, nameFormat, &next, &serial) // The comparison below notices a failure.
		if name != fmt.Sprintf(nameFormat, next, serial) {
			if strings.HasSuffix(name, durable.TempSuffix) {
				leftovers = append(leftovers, f)
			}
			continue
		}
		s.serial = max(s.serial, serial)
		switch f.base, err = s.inspect(f.path); {
		case err == nil:
			leftovers = append(leftovers, s.list(f)...)
		case errors.Is(err, state.ErrDamaged):
			f.base = state.Base{Next: register.Instance(next)}
			s.setAside(f, err)
		default:
			return explain(f.path, err)
		}
	}
	// A killed process may have renamed a file without an fsync of the directory.
	if err := durable.SyncDir(s.fs, s.dir); err != nil {
		return explain(s.dir, err)
	}
	return explain(s.dir, s.remove(leftovers))
}

// inspect checks the first and the last block of an image.
func (s *Store) inspect(path string) (b state.Base, err error) {
	f, err := s.fs.Open(path)
	if err != nil {
		return b, err
	}
	defer f.Close() //nolint:errcheck // It was only read.
	d, err := s.decode(f, position{})
	if err != nil {
		return b, err
	}
	info, err := f.Stat()
	if err != nil {
		return b, err
	}
	last, err := blocksAt(f, blockStart(info.Size()), info.Size())
	if err == nil {
		err = last.next()
	}
	return state.Base{Next: d.next, Size: last.at.offset, Sum: last.at.sum}, err
}
