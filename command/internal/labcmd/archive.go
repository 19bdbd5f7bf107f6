package labcmd

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// size is an amount of files. Folders and links count as files.
type size struct{ files, bytes uint64 }

func (s size) String() string { return fmt.Sprintf("%d files with %d MiB", s.files, s.bytes>>20) }

// The limits of archives, beside their sizes.
const (
	mostLevels = 32       // Of folders in a name.
	mostIndex  = 64 << 20 // The bytes of the list of names, which package zip reads whole.
	mostLink   = 4096     // The bytes of the target of a symbolic link.
)

// rationed fails once some bytes were read.
type rationed struct {
	io.ReaderAt
	left int64
}

func (r *rationed) ReadAt(p []byte, at int64) (int, error) {
	if r.left -= int64(len(p)); r.left < 0 {
		return 0, fmt.Errorf("its list of names has over %d MiB", mostIndex>>20)
	}
	return r.ReaderAt.ReadAt(p, at)
}

// unpack writes a zip file into an empty folder, without its litter. It writes nothing unless all names and
// sizes are within the limits.
func unpack(ctx context.Context, archive, dir string, most size) (taken size, err error) {
	file, err := os.Open(archive)
	if err != nil {
		return taken, err
	}
	defer file.Close()                    //nolint:errcheck // It was only read.
	length, _ := file.Seek(0, io.SeekEnd) // An empty file is no archive.
	source := &rationed{file, mostIndex}
	z, err := zip.NewReader(source, length)
	if err != nil {
		return taken, fmt.Errorf("%w: expected a whole zip file", err)
	}
	source.left = 1 << 62
	entries, taken, err := admitted(z.File, most)
	if err != nil {
		return size{}, err
	}
	root, err := os.OpenRoot(dir) // It lets no name lead outside, not even through a link.
	if err != nil {
		return size{}, err
	}
	defer root.Close() //nolint:errcheck // A folder has nothing to lose.
	for _, f := range entries {
		if err := errors.Join(ctx.Err(), extract(root, f)); err != nil {
			return taken, fmt.Errorf("%.80q: %w", f.Name, err)
		}
	}
	return taken, nil
}

// admitted checks and cleans the entries of an archive. Package zip reads no more than an entry declares.
func admitted(all []*zip.File, most size) (entries []*zip.File, s size, err error) {
	names := map[string]bool{}
	for _, f := range all {
		f.Name = strings.ReplaceAll(f.Name, `\`, "/") // Some tools of Windows write these.
		name := path.Clean(f.Name)
		levels := strings.SplitN(name, "/", mostLevels+1)
		switch {
		case name == "." || name == "/" || slices.ContainsFunc(levels, isLitter):
			continue
		case levels[0] == "" || levels[0] == ".." || strings.HasSuffix(levels[0], ":"):
			return nil, s, fmt.Errorf("%.80q lies outside the archive: expected relative names", f.Name)
		case len(levels) > mostLevels:
			return nil, s, fmt.Errorf("%.80q is too deep: expected at most %d levels", f.Name, mostLevels)
		case f.Flags&1 != 0:
			return nil, s, errors.New("it is encrypted: expected a zip file without a password")
		}
		for ; name != "."; name = path.Dir(name) {
			names[name] = true
		}
		s = size{uint64(len(names)), s.bytes + min(f.UncompressedSize64, most.bytes+1)}
		if s.files > most.files || s.bytes > most.bytes {
			return nil, s, fmt.Errorf("it is too large: expected at most %v; unpack it yourself", most)
		}
		entries = append(entries, f)
	}
	return entries, s, nil
}

func extract(root *os.Root, f *zip.File) error {
	name := path.Clean(f.Name)
	if f.Mode().IsDir() {
		return root.MkdirAll(name, 0o700)
	}
	from, err := f.Open()
	if err = errors.Join(err, root.MkdirAll(path.Dir(name), 0o700)); err != nil {
		return err
	}
	defer from.Close() //nolint:errcheck // It was only read.
	if f.Mode()&fs.ModeSymlink != 0 {
		target, err := io.ReadAll(io.LimitReader(from, mostLink)) // The system refuses one of that length.
		return errors.Join(err, root.Symlink(string(target), name))
	}
	to, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}
