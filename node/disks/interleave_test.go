package disks

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// contents has the files of a disk, by their names.
type contents map[string]string

// moment is a disk between two steps of its writer, p1.
type moment struct {
	files contents
	root  *os.Root // Has these files, and never changes.
	// A read that begins now must give at least the version finished. No read gives more than begun.
	finished, begun int
}

// twoRenames is an NFS client at which some program has each file open.
type twoRenames struct {
	*os.Root
	observe func() // Is called around each change.
	second  error  // Fails the second rename.
}

func (c twoRenames) OpenFile(name string, flag int, mode os.FileMode) (*os.File, error) {
	c.observe()
	defer c.observe()
	return c.Root.OpenFile(name, flag, mode)
}

func (c twoRenames) Rename(from, to string) error {
	c.observe()
	defer c.observe()
	if err := unlessAbsent(c.Remove(to)); err != nil { // No reader knows the name that the old file gets.
		return err
	}
	c.observe()
	if c.second != nil {
		return c.second
	}
	return c.Root.Rename(from, to)
}

// replay shows a reader the moments of a history. Before each call, the writer may have gone on.
type replay struct {
	namespace // Nil, because a reader changes nothing.
	history   []moment
	now       int
	script    []int   // The moments of the first calls. Later calls stay at the last of them.
	taken     []int   // The moments of all calls so far.
	untried   [][]int // Scripts that leave this one at some call.
}

// Lstat chooses the moment of a call. Of the later moments, only those matter that change the called file.
func (r *replay) Lstat(name string) (os.FileInfo, error) {
	if call := len(r.taken); call < len(r.script) {
		r.now = r.script[call]
	} else {
		for later := r.now + 1; later < len(r.history); later++ {
			before, wasThere := r.history[later-1].files[name]
			after, isThere := r.history[later].files[name]
			if before != after || wasThere != isThere {
				r.untried = append(r.untried, append(slices.Clone(r.taken), later))
			}
		}
	}
	r.taken = append(r.taken, r.now)
	if _, there := r.history[r.now].files[name]; !there {
		return nil, fs.ErrNotExist
	}
	return nil, nil // A reader asks only whether the file is there.
}

// OpenFile avoids os.OpenFile, because go test logs each call of that for its cache.
func (r *replay) OpenFile(name string, flag int, mode os.FileMode) (*os.File, error) {
	if _, err := r.Lstat(name); err != nil {
		return nil, err
	}
	path := filepath.Join(r.history[r.now].root.Name(), name)
	fd, err := syscall.Open(path, flag|syscall.O_CLOEXEC, uint32(mode))
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(fd), path), nil
}

// stage runs the real writer and reader of one file. Its versions count from 1, and 0 is its absence.
type stage struct {
	t     *testing.T
	write func(a *attached, version int) error
	read  func(a *attached) (version int, err error)

	roots  map[string]*os.Root // By their contents.
	writes map[string][]moment // The results of steps, by its arguments.
}

// lastVersion lets a replacement follow one that was killed.
const lastVersion = 3

func diskWith(t *testing.T, files contents) *os.Root {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "p1"), 0o755))
	root, err := os.OpenRoot(dir)
	require.NoError(t, err)
	t.Cleanup(func() { root.Close() })
	for name, content := range files {
		require.NoError(t, root.WriteFile(name, []byte(content), 0o644))
	}
	return root
}

func contentsOf(t *testing.T, root *os.Root) contents {
	t.Helper()
	files := contents{}
	require.NoError(t, fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := root.ReadFile(name)
		files[name] = string(content)
		return err
	}))
	return files
}

// attachedBy is the disk of a process on NFS, whose calls go through names.
func attachedBy(p process.ID, root *os.Root, names namespace) *attached {
	return &attached{
		path: root.Name(), root: root, names: names, onNFS: true, self: p,
		id: founding("test", "set", 0, 1), step: func(time.Duration) {}, own: map[uint64]any{},
	}
}

// run tries all histories that begin with some files, which hold a version.
func (s *stage) run(files contents, version int) {
	s.roots = map[string]*os.Root{}
	s.writes = map[string][]moment{}
	s.extend([]moment{s.momentOf(files, version, version)})
}

func (s *stage) momentOf(files contents, finished, begun int) moment {
	key := fmt.Sprint(files)
	if s.roots[key] == nil {
		s.roots[key] = diskWith(s.t, files)
	}
	return moment{files: files, root: s.roots[key], finished: finished, begun: begun}
}

// extend appends the next write to a history. A kill ends that write after any step. The last write needs no
// kill, because a reader may stay at any moment.
func (s *stage) extend(history []moment) {
	steps := s.steps(history[len(history)-1])
	if steps[0].begun == lastVersion {
		s.readAll(slices.Concat(history, steps))
		return
	}
	for i := range steps {
		s.extend(slices.Concat(history, steps[:i+1]))
	}
}

// steps starts a writer on a copy of a disk, and returns the moments of its next write.
func (s *stage) steps(from moment) []moment {
	key := fmt.Sprint(from.files, from.finished, from.begun)
	if known := s.writes[key]; known != nil {
		return known
	}
	root := diskWith(s.t, from.files)
	version := from.begun + 1
	last := from.files
	var steps []moment
	observe := func() {
		if files := contentsOf(s.t, root); !maps.Equal(files, last) {
			last = files
			steps = append(steps, s.momentOf(files, from.finished, version))
		}
	}
	writer := attachedBy(1, root, twoRenames{Root: root, observe: observe})
	require.NoError(s.t, s.write(writer, version))
	require.Greater(s.t, len(steps), 1, "the writer goes around the client")
	steps[len(steps)-1].finished = version
	s.writes[key] = steps
	return steps
}

// readAll tries each interleaving of a history with one read, by NFS and on the server's own path.
func (s *stage) readAll(history []moment) {
	for _, onNFS := range []bool{true, false} {
		for start := range history {
			if start == 0 || history[start].finished > history[start-1].finished {
				s.readFrom(history[start:], onNFS, nil) // A later start with the same duty is among these.
			}
		}
	}
}

func (s *stage) readFrom(history []moment, onNFS bool, script []int) {
	r := &replay{history: history, script: script}
	reader := attachedBy(2, history[0].root, r)
	reader.onNFS = onNFS
	reader.listed = []process.ID{1}
	version, err := s.read(reader)
	least := history[0].finished
	most := history[r.now].begun
	if err != nil || version < least || version > most {
		for call, at := range r.taken {
			s.t.Logf("call %d meets %q", call+1, history[at].files)
		}
		s.t.Fatalf("the read gives version %d and the error %v, expected %d to %d", version, err, least, most)
	}
	for _, other := range r.untried {
		s.readFrom(history, onNFS, other)
	}
}
