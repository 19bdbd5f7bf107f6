package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node/internal/volumes"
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

func TestAStartNeedsItsVolume(t *testing.T) {
	tables := map[string]string{volumes.Mountinfo: "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n"}
	c := newCluster(t, 1, "", func(c *Config) { c.Storage.FS = withTables{vfs.Default, tables} })
	config := c.configs[1]
	refused := func() {
		tables[volumes.Fstab] = "/dev/sdb " + config.Dir + " ext4\n"
		defer delete(tables, volumes.Fstab)
		_, err := Open(config)
		require.ErrorContains(t, err, "not mounted")
		require.NotErrorAs(t, err, new(*ConfigError), "a supervisor must try again")
		require.ErrorContains(t, config.CheckDirectory(), "not mounted")
	}
	refused()
	require.NoDirExists(t, config.Dir)

	c.open()
	c.close()
	refused() // The directory may be outdated.
	c.open()
}
