package volumes

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// tables is a file system that has only these files.
type tables struct {
	vfs.FS
	files map[string]string
}

func (fs tables) Open(name string, _ ...vfs.OpenOption) (vfs.File, error) {
	return vfs.NewMemFile([]byte(fs.files[name])), nil
}

func missing(fstab, mounts, dir string) string {
	return Missing(tables{files: map[string]string{Fstab: fstab, Mountinfo: mounts}}, dir)
}

// In these tables, TOP is the folder of the test, and POINT is the mount point in it.
const (
	line   = "/dev/sdb POINT/ ext4 nofail 0 2\n"
	system = "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n"
	volume = "2 1 8:2 / POINT rw - ext4 /dev/sdb rw\n"
	// These two are what systemd makes for ReadWritePaths.
	bound      = "3 1 8:1 POINT POINT rw - ext4 /dev/sda1 rw\n"
	boundBelow = "3 1 8:1 POINT/a POINT/a rw - ext4 /dev/sda1 rw\n"

	btrfs         = "1 0 0:30 /@ / rw - btrfs /dev/sda1 rw,subvolid=256,subvol=/@\n"
	subvolume     = "2 1 0:30 /@POINT POINT rw - btrfs /dev/sda1 rw,subvolid=257,subvol=/@POINT\n"
	boundOnBtrfs  = "2 1 0:30 /@POINT POINT rw - btrfs /dev/sda1 rw,subvolid=256,subvol=/@POINT\n"
	subvolumeLine = "LABEL=system POINT btrfs noatime,subvol=@POINT\n"
)

func TestMissing(t *testing.T) {
	top := followLinks(t.TempDir())
	point := filepath.Join(top, "my disk")
	require.NoError(t, os.Mkdir(point, 0o700))
	require.NoError(t, os.Symlink(point, filepath.Join(top, "link")))
	fill := strings.NewReplacer("TOP", top, "POINT", top+`/my\040disk`).Replace
	for name, test := range map[string]struct {
		dir, fstab, mounts string
		missing            bool
	}{
		"at the point":      {"my disk", line, system, true},
		"below it":          {"my disk/a/b", line, system, true},
		"through a link":    {"link/a", line, system, true},
		"a link in fstab":   {"my disk/a", "/dev/sdb TOP/link ext4\n", system, true},
		"mounted":           {"link/a", line, system + volume, false},
		"mounted by a link": {"my disk", "/dev/sdb TOP/link ext4\n", system + volume, false},
		"a hidden parent":   {"my disk", line, volume, false},
		"on an inner mount": {"my disk/a/b", line, system + "2 1 8:2 / POINT/a rw\n", false},
		"beside it":         {"my disk2", line, system, false},
		"a comment":         {"my disk", "#" + line + "/swap none swap\n\nshort\n", system, false},
		"without /proc":     {"my disk", line, "", false},

		"a unit at the point": {"my disk", line, system + bound, true},
		"a unit below it":     {"my disk/a", line, system + boundBelow, true},
		"a unit at a volume":  {"my disk", line, system + volume + "3 2 8:2 / POINT rw\n", false},
		"a unit on a volume":  {"my disk/a", line, system + volume + "3 2 8:2 /a POINT/a rw\n", false},

		"a bind line":          {"link", "TOP POINT none bind\n", system + "2 1 8:1 TOP POINT rw\n", false},
		"a unit, and no bind":  {"my disk", "TOP POINT none bind\n", system + bound, true},
		"a bind onto itself":   {"my disk", "POINT POINT none rw,bind\n", system + bound, false},
		"the same by a link":   {"my disk", "TOP/link POINT none rbind\n", system + bound, false},
		"a subvolume":          {"my disk", subvolumeLine, btrfs + subvolume, false},
		"one by its number":    {"my disk", "/dev/sda1 POINT btrfs subvolid=257\n", btrfs + subvolume, false},
		"a unit, and none":     {"my disk", subvolumeLine, btrfs + boundOnBtrfs, true},
		"one below the volume": {"my disk", line, btrfs + subvolume, true},
	} {
		got := missing(fill(test.fstab), fill(test.mounts), filepath.Join(top, test.dir))
		if test.missing {
			require.Equal(t, point, got, name)
		} else {
			require.Empty(t, got, name)
		}
	}
}

func FuzzMissing(f *testing.F) {
	atData := strings.NewReplacer("POINT", "/data").Replace
	f.Add(atData(line), atData(system+bound))
	f.Add(atData(subvolumeLine), atData(btrfs+subvolume))
	f.Fuzz(func(t *testing.T, fstab, mounts string) {
		if point := missing(fstab, mounts, "/data/paxon"); point != "" {
			require.True(t, strings.HasPrefix(followLinks("/data/paxon"), point), point)
		}
	})
}
