package page

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"paxon/internal/dirs"
	"paxon/internal/tooling/output"
)

// CheckFolder returns an error unless Write takes dir: a new name, an empty folder, or one that Write made.
func CheckFolder(dir string) error {
	const expected = "expected a new name, an empty folder, or the folder of an earlier page"
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %s", err, expected)
	}
	entries = slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return dirs.Reserved(e.Name()) })
	script, _ := os.ReadFile(filepath.Join(dir, engineFile)) // Empty for any other folder.
	if len(entries) > 0 && !bytes.HasPrefix(script, []byte(engineStart)) {
		return fmt.Errorf("%s has other files, such as %s: %s", dir, entries[0].Name(), expected)
	}
	return nil
}

// Write makes a folder whose index.html works without a server and without a network. No file appears or
// changes before all are written. In the folder of an earlier page, other files stay, such as .git.
func (s Site) Write(dir string) error {
	dir = filepath.Clean(dir)
	if err := CheckFolder(dir); err != nil {
		return err
	}
	if err := writeFolder(dir, s.offline()); err != nil {
		return fmt.Errorf("write the page to %s: %w", dir, err)
	}
	return nil
}

func writeFolder(dir string, files map[string][]byte) (err error) {
	// An existing folder keeps its place: it may be a mount point, or the working directory.
	if _, err := os.Stat(dir); err == nil {
		return output.WriteAll(output.Below(dir, files))
	}
	near := filepath.Dir(dir)
	if err := os.MkdirAll(near, 0o755); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(near, ".paxon-partial-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(partial)) }()
	if err := output.WriteAll(output.Below(partial, files)); err != nil {
		return err
	}
	_ = os.Chmod(partial, 0o755) // Some file systems have no modes, such as FAT.
	return os.Rename(partial, dir)
}

// writeZip writes the folder as an archive.
func (s Site) writeZip(out io.Writer) error {
	archive, files := zip.NewWriter(out), s.offline()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		file, err := archive.CreateHeader(&zip.FileHeader{
			Name: zipFolder + "/" + name, Method: zip.Deflate, Modified: time.Now(),
		})
		if err == nil {
			_, err = file.Write(files[name])
		}
		if err != nil {
			return err
		}
	}
	return archive.Close()
}
