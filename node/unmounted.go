package node

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node/storage"
)

// The tables of the volumes that should be mounted and of those that are, and their columns of mount points.
const (
	fstab, fstabPoint         = "/etc/fstab", 1
	mountinfo, mountinfoPoint = "/proc/self/mountinfo", 4
)

// checkMounted refuses a first start at or below a mount point of fstab that has nothing mounted. The true
// directory is probably on that volume. The error is no *ConfigError, so that a supervisor tries again.
//
// The tables are read from the file system of the storage. One without them passes, as in memory.
func (c Config) checkMounted() error {
	fs := cmp.Or(c.Storage.FS, vfs.Default)
	if !storage.Unstarted(c.Dir, c.Storage) {
		return nil
	}
	mounted := map[string]bool{}
	for _, point := range mountPoints(fs, mountinfo, mountinfoPoint) {
		mounted[point] = true
	}
	if len(mounted) == 0 {
		return nil
	}
	wanted := map[string]bool{}
	for _, point := range mountPoints(fs, fstab, fstabPoint) {
		if !mounted[point] { // A look at a mounted volume may hang, as on NFS.
			wanted[followLinks(point)] = true
		}
	}
	for at := followLinks(c.Dir); !mounted[at] && at != filepath.Dir(at); at = filepath.Dir(at) {
		if wanted[at] {
			return fmt.Errorf("node: %s would be a new directory, but %s has a volume for %s that is not "+
				"mounted: mount it, or remove that line if the volume is gone", c.Dir, fstab, at)
		}
	}
	return nil
}

// mountPoints returns the absolute paths in one column of a table. A table that cannot be read has none.
func mountPoints(fs vfs.FS, table string, column int) (points []string) {
	f, err := fs.Open(table)
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // It was only read.
	text, _ := io.ReadAll(f)
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if len(fields) <= column || strings.HasPrefix(fields[0], "#") {
			continue
		}
		point := fields[column]
		if unescaped, err := strconv.Unquote(`"` + point + `"`); err == nil { // A space is \040.
			point = unescaped
		}
		if filepath.IsAbs(point) {
			points = append(points, filepath.Clean(point))
		}
	}
	return points
}

// followLinks returns an absolute path without symbolic links in the part that exists.
func followLinks(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	if path == filepath.Dir(path) {
		return path
	}
	return filepath.Join(followLinks(filepath.Dir(path)), filepath.Base(path))
}
