package mountguard

import (
	"io"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Create implements vfs.FS.
func (g *FS) Create(path string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if err := g.permit("create", path); err != nil {
		return nil, err
	}
	return g.FS.Create(path, c)
}

// OpenReadWrite implements vfs.FS.
func (g *FS) OpenReadWrite(path string, c vfs.DiskWriteCategory, with ...vfs.OpenOption) (vfs.File, error) {
	if err := g.permit("open", path); err != nil {
		return nil, err
	}
	return g.FS.OpenReadWrite(path, c, with...)
}

// ReuseForWrite implements vfs.FS.
func (g *FS) ReuseForWrite(from, to string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if err := g.permit("reuse", from); err != nil {
		return nil, err
	}
	return g.FS.ReuseForWrite(from, to, c)
}

// Link implements vfs.FS.
func (g *FS) Link(from, to string) error {
	if err := g.permit("link", from); err != nil {
		return err
	}
	return g.FS.Link(from, to)
}

// Rename implements vfs.FS.
func (g *FS) Rename(from, to string) error {
	if err := g.permit("rename", from); err != nil {
		return err
	}
	return g.FS.Rename(from, to)
}

// Remove implements vfs.FS.
func (g *FS) Remove(path string) error {
	if err := g.permit("remove", path); err != nil {
		return err
	}
	return g.FS.Remove(path)
}

// RemoveAll implements vfs.FS.
func (g *FS) RemoveAll(path string) error {
	if err := g.permit("remove", path); err != nil {
		return err
	}
	return g.FS.RemoveAll(path)
}

// MkdirAll implements vfs.FS.
func (g *FS) MkdirAll(path string, mode os.FileMode) error {
	if err := g.permit("mkdir", path); err != nil {
		return err
	}
	return g.FS.MkdirAll(path, mode)
}

// Lock implements vfs.FS. It creates or empties its file.
func (g *FS) Lock(path string) (io.Closer, error) {
	if err := g.permit("lock", path); err != nil {
		return nil, err
	}
	return g.FS.Lock(path)
}

// Unwrap implements vfs.FS.
func (g *FS) Unwrap() vfs.FS { return g.FS }
