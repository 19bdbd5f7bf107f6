package disks

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"paxon/internal/dirs"
	"paxon/internal/durable"
	"paxon/process"
)

// places says where the disks were when the process started.
type places struct {
	first identity // That of disk 1.
	paths []string
	found map[int]identity // By the index of the path, if it was readable.
	// edited says that the configuration has changed. Until then, the order of the paths gives the numbers.
	edited       bool
	used, unread []string  // The results of UsedBy.
	late         *sync.Map // Its keys are the paths that have still not answered.
}

// sight is what a start finds at a path.
type sight struct {
	dir  os.FileInfo // Nil if there is none.
	id   identity
	used bool // The process has attached the disk before.
	err  error
}

func look(path string, self process.ID) (s sight) {
	s.dir, _ = os.Stat(path) // The identity has the same error.
	s.id, s.err = readIdentity(unattached(path), path)
	if _, err := os.Stat(filepath.Join(path, dirOf(self), lockName)); !errors.Is(err, fs.ErrNotExist) {
		s.used, s.err = err == nil, cmp.Or(s.err, err)
	}
	return s
}

// lookAll looks at all paths at once. A path that hangs keeps a goroutine until it answers.
func (p places) lookAll(self process.ID, timeout time.Duration) []sight {
	var all sync.WaitGroup
	sights := make([]sight, len(p.paths))
	for i, path := range p.paths {
		answer := make(chan sight, 1)
		p.late.Store(path, true)
		go func() {
			s := look(path, self)
			p.late.Delete(path)
			answer <- s
		}()
		all.Go(func() {
			select {
			case sights[i] = <-answer:
			case <-time.After(timeout):
				sights[i].err = hungError(path, timeout)
			}
		})
	}
	all.Wait()
	return sights
}

// findPlaces reads the identities of the disks that are there. It takes the set that most of them belong to,
// and returns an error if any disk is the wrong one.
func findPlaces(cluster string, paths []string, self process.ID, timeout time.Duration) (places, error) {
	if len(paths) == 0 {
		return places{}, &CountError{0}
	}
	p := places{paths: paths, found: map[int]identity{}, late: &sync.Map{}}
	sights := p.lookAll(self, timeout)
	if err := checkDistinct(paths, sights); err != nil {
		return places{}, err
	}
	sets, set, count := map[string]int{}, "", len(paths)
	var missing error
	for i, path := range paths {
		if sights[i].used {
			p.used = append(p.used, path)
		}
		id, err := sights[i].id, sights[i].err
		if err != nil {
			p.unread = append(p.unread, path)
			if missing == nil || isUnformatted(missing) {
				missing = err
			}
			continue
		}
		p.found[i] = id
		if sets[id.Set]++; sets[id.Set] > sets[set] {
			set = id.Set
		}
	}
	if len(p.found) == 0 {
		return places{}, missing
	}
	for i := range paths {
		if id := p.found[i]; id.Format == editedVersion && id.Set == set && id.Of > 0 && id.Of <= maxCount {
			p.edited, count = true, id.Of
		}
	}
	p.first = founding(cluster, set, 0, count)
	return p, p.check()
}

// maxCount bounds the number of disks that an identity may claim.
const maxCount = 999

// check returns an error if a disk is the wrong one. If there are more than two disks, one whose identity is
// wrong in a single byte counts as damaged, and so as missing.
func (p places) check() error {
	var wrong []error
	damaged, seen := false, map[string]string{}
	for i, path := range p.paths {
		id, there := p.found[i]
		if !there {
			continue
		}
		wanted := p.first
		if wanted.Disk = i + 1; p.edited {
			wanted.Disk, wanted.Name = id.Disk, id.Name
		}
		if err := id.check(path, wanted); err != nil {
			wrong, damaged = append(wrong, err), id.differsInOneByte(wanted)
			continue
		}
		if other := seen[numberOf(id)]; other != "" {
			return &DuplicateError{other, path}
		}
		seen[numberOf(id)] = path
	}
	if len(wrong) == 0 || len(wrong) == 1 && damaged && len(p.found) > 2 {
		return nil
	}
	return wrong[0]
}

// of returns the identity of a disk, which is numbered from 0, and the paths where it may be. A disk that was
// not found may come at any path that had none.
func (p places) of(disk int, shared process.SharedDisk) (wanted identity, paths []string) {
	wanted = p.first
	switch wanted.Disk = disk + 1; {
	case disk >= wanted.Of:
		wanted, paths = wanted.added(shared.Name), []string{shared.Path}
	case !p.edited:
		return wanted, []string{p.paths[disk]}
	}
	for i, path := range p.paths {
		switch id, there := p.found[i]; {
		case there && id.check(path, wanted) == nil:
			return wanted, []string{path}
		case there || slices.Contains(paths, path):
		case i == disk && wanted.Name == "":
			paths = slices.Insert(paths, 0, path)
		default:
			paths = append(paths, path)
		}
	}
	return wanted, paths
}

// Prepare makes an empty directory a disk that an edit may add, and returns it. It returns the same if the
// directory is prepared already. The directory must exist, so that a mistyped path fails. The error is a
// *FormattedError, the refusal of an unsafe mount, or one of the file system.
func (d *Disks[B]) Prepare(path string) (process.SharedDisk, error) {
	root, err := os.OpenRoot(path)
	if err != nil {
		return process.SharedDisk{}, err
	}
	defer root.Close() //nolint:errcheck // All that was written is durable before.
	if err := checkMount(root); err != nil {
		return process.SharedDisk{}, err
	}
	id, err := readIdentity(unattached(path), path)
	if isUnformatted(err) {
		if err = claim(root, d.places.first.added(rand.Text())); err == nil {
			id, err = readIdentity(unattached(path), path)
		}
	}
	if err != nil {
		return process.SharedDisk{}, err
	}
	if id.Name == "" || id.check(path, d.places.first.added(id.Name)) != nil {
		return process.SharedDisk{}, &FormattedError{path, id.Cluster}
	}
	return process.SharedDisk{Name: id.Name, Path: path}, durable.SyncDirIn(root, ".")
}

// claim gives an empty directory an identity. If several processes do so at once, the first identity stays.
func claim(root *os.Root, id identity) error {
	names, err := list(root, ".", func(time.Duration) {})
	if err != nil {
		return err
	}
	for _, name := range names {
		if !dirs.Reserved(name) && !strings.HasPrefix(name, identityName) && !strings.HasPrefix(name, ".") {
			return fmt.Errorf("%s is not empty: it has %s", root.Name(), name)
		}
	}
	own := identityName + "." + id.Name
	if err := durable.ReplaceIn(root, own, append(id.checksummed(), '\n')); err != nil {
		return err
	}
	if err = root.Link(own, identityName); errors.Is(err, fs.ErrExist) {
		err = nil
	}
	return errors.Join(err, root.Remove(own))
}
