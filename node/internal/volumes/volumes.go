package volumes

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Missing returns the mount point at or above a directory whose volume is not mounted, or "". Nothing matters
// above the nearest volume that is mounted.
//
// The tables are read from fs. Without the table of mounts, as in memory or on macOS, nothing is missing.
func Missing(fs vfs.FS, dir string) (point string) {
	mounts := readMounts(fs)
	if len(mounts) == 0 {
		return ""
	}
	wanted := map[string][]entry{}
	for _, e := range readFstab(fs) {
		// A look at a mounted volume may hang, as on NFS.
		if !slices.ContainsFunc(mounts[e.point], mount.covers) {
			at := followLinks(e.point)
			wanted[at] = append(wanted[at], e)
		}
	}
	for at := followLinks(dir); at != filepath.Dir(at); at = filepath.Dir(at) {
		isVolume := func(m mount) bool { return m.covers() || slices.ContainsFunc(wanted[at], m.fulfils) }
		if slices.ContainsFunc(mounts[at], isVolume) {
			return ""
		}
		if len(wanted[at]) > 0 {
			return at
		}
	}
	return ""
}

// covers reports whether a mount shows other files than its mount point would show without it.
func (m mount) covers() bool {
	if m.parent == nil || m.parent.device != m.device {
		return true
	}
	within, err := filepath.Rel(m.parent.point, m.point)
	return err != nil || filepath.Join(m.parent.root, within) != m.root
}

// fulfils reports whether a mount that covers nothing is what an entry asks for. That is a subvolume of btrfs
// at its own place, such as @/var at /var, or a folder that is bound onto itself.
func (m mount) fulfils(e entry) bool {
	switch {
	case e.options.has("subvol"), e.options.has("subvolid"):
		return m.options["subvolid"] != m.parent.options["subvolid"]
	case e.options.has("bind"), e.options.has("rbind"):
		return sameFolder(e.source, m.point)
	}
	return false
}

func sameFolder(a, b string) bool {
	first, errFirst := os.Stat(a)
	second, errSecond := os.Stat(b)
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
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
