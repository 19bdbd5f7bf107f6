package mountguard

import (
	"cmp"
	"errors"
	"io"
	"os"
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// ErrReplaced matches the error of a refused change.
var ErrReplaced = errors.New("the directory is gone, and that of another start has its path")

// FS is the guard. It allows all changes until Adopt or Renew. Its methods of vfs.FS are safe for concurrent
// use, also with those two.
type FS struct {
	vfs.FS
	expected atomic.Pointer[expectation]
}

// expectation has the tokens that the file at path may hold in the process's own directory.
type expectation struct {
	path   string
	tokens []string
}

// Over returns files if that is a guard, and otherwise a new guard over it. Nil stands for vfs.Default.
func Over(files vfs.FS) *FS {
	if g, guarded := files.(*FS); guarded {
		return g
	}
	return &FS{FS: cmp.Or(files, vfs.Default)}
}

// Without returns the file system below a guard. It returns any other one as it is.
func Without(files vfs.FS) vfs.FS {
	if g, guarded := files.(*FS); guarded {
		return g.FS
	}
	return files
}

// Adopt expects the token that is at path now, or none if the file is missing. It does nothing if the file
// is unreadable.
func (g *FS) Adopt(path string) {
	token, err := g.read(path)
	if err == nil || errors.Is(err, os.ErrNotExist) {
		g.expected.Store(&expectation{path, []string{token}})
	}
}

// Renew expects only the token that write stores at path. The adopted one counts too until write returns.
func (g *FS) Renew(path, token string, write func() error) error {
	if adopted := g.expected.Load(); adopted != nil {
		both := append([]string{token}, adopted.tokens...)
		g.expected.Store(&expectation{path, both})
	}
	if err := write(); err != nil {
		return err
	}
	g.expected.Store(&expectation{path, []string{token}})
	return nil
}

// permit returns why an operation must not change the file at path, or nil.
func (g *FS) permit(operation, path string) error {
	if g.isReplaced() {
		return &os.PathError{Op: operation, Path: path, Err: ErrReplaced}
	}
	return nil
}

// isReplaced reports whether the directory has the token of another start.
func (g *FS) isReplaced() bool {
	for {
		expected := g.expected.Load()
		if expected == nil {
			return false
		}
		token, err := g.read(expected.path)
		if err != nil || token == "" { // An unfinished copy of the process's own token is empty.
			return false
		}
		if expected == g.expected.Load() { // Otherwise Renew may have changed the file meanwhile.
			return !slices.Contains(expected.tokens, token)
		}
	}
}

func (g *FS) read(path string) (string, error) {
	file, err := g.Open(path)
	if err != nil {
		return "", err
	}
	token, err := io.ReadAll(file)
	return string(token), errors.Join(err, file.Close())
}
