package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// withTables is the real file system with other tables of mounts.
type withTables struct {
	vfs.FS
	tables map[string]string
}

func (fs withTables) Open(name string, options ...vfs.OpenOption) (vfs.File, error) {
	if text, is := fs.tables[name]; is {
		return vfs.NewMemFile([]byte(text)), nil
	}
	return fs.FS.Open(name, options...)
}

const rootMount = "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n"

func TestAFirstStartNeedsItsVolume(t *testing.T) {
	root := followLinks(t.TempDir())
	require.NoError(t, os.Mkdir(root+"/my disk", 0o700))
	require.NoError(t, os.Symlink(root+"/my disk", root+"/link"))
	point := root + `/my\040disk`
	line := "/dev/sdb " + point + "/ ext4 nofail 0 2\n"
	for name, test := range map[string]struct {
		dir, fstab, mounts string
		refused            bool
	}{
		"at the point":      {"my disk", line, rootMount, true},
		"below it":          {"my disk/a/b", line, rootMount, true},
		"through a link":    {"link/a", line, rootMount, true},
		"a link in fstab":   {"my disk/a", "/dev/sdb " + root + "/link ext4\n", rootMount, true},
		"mounted":           {"link/a", line, rootMount + "2 1 8:2 / " + point + " rw\n", false},
		"on an inner mount": {"my disk/a/b", line, rootMount + "2 1 8:2 / " + point + "/a rw\n", false},
		"beside it":         {"my disk2", line, rootMount, false},
		"a comment":         {"my disk", "#" + line + "/swap none swap\n\nshort\n", rootMount, false},
		"without /proc":     {"my disk", line, "", false},
	} {
		c := Config{Dir: filepath.Join(root, test.dir)}
		c.Storage.FS = withTables{vfs.Default, map[string]string{fstab: test.fstab, mountinfo: test.mounts}}
		if err := c.checkMounted(); test.refused {
			require.ErrorContains(t, err, root+"/my disk that is not mounted", name)
		} else {
			require.NoError(t, err, name)
		}
	}
}

func TestOnlyAFirstStartIsRefusedForItsVolume(t *testing.T) {
	tables := map[string]string{mountinfo: rootMount}
	c := newCluster(t, 1, "", func(c *Config) { c.Storage.FS = withTables{vfs.Default, tables} })
	line := "/dev/sdb " + c.configs[1].Dir + " ext4\n"
	tables[fstab] = line
	_, err := Open(c.configs[1])
	require.ErrorContains(t, err, "not mounted")
	require.False(t, errors.As(err, new(*ConfigError)), "a supervisor must try again")
	require.NoDirExists(t, c.configs[1].Dir)

	tables[fstab] = ""
	c.open()
	c.close()
	tables[fstab] = line
	c.open()
}

func FuzzMountPoints(f *testing.F) {
	f.Add(`/dev/sdb /my\040disk ext4 nofail 0 2`)
	f.Fuzz(func(t *testing.T, table string) {
		fs := withTables{vfs.NewMem(), map[string]string{fstab: table}}
		for _, point := range mountPoints(fs, fstab, fstabPoint) {
			require.True(t, filepath.IsAbs(point))
		}
	})
}
