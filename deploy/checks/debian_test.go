package checks

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// maintain runs a script of the package below a root, as the present user.
func maintain(t *testing.T, root, script, action string) {
	t.Helper()
	text := strings.NewReplacer(" /var/", " ./var/", " /etc/", " ./etc/", " /run/", " ./run/",
		"adduser ", ": ", "-o paxon -g paxon", "").Replace(read(t, "../debian/"+script))
	sh := exec.CommandContext(t.Context(), "sh", "-c", text, script, action)
	sh.Dir = root
	out, err := sh.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func TestThePackageMakesOnlyMissingDirectories(t *testing.T) {
	root := t.TempDir()
	for _, mode := range []os.FileMode{0o700, 0o750} {
		maintain(t, root, "postinst", "configure")
		for _, name := range []string{"paxon", "paxon-kv"} {
			dir := filepath.Join(root, "var", "lib", name)
			info, err := os.Stat(dir)
			require.NoError(t, err)
			require.Equal(t, mode, info.Mode().Perm())
			require.NoError(t, os.Chmod(dir, 0o750))
		}
	}
}

func TestOnlyAPurgeDisablesTheUnits(t *testing.T) {
	root := t.TempDir()
	wants := filepath.Join(root, "etc", "systemd", "system", "multi-user.target.wants")
	require.NoError(t, os.MkdirAll(wants, 0o700))
	for _, unit := range []string{"paxon.service", "paxon-kv.service", "paxon-mine.service"} {
		require.NoError(t, os.Symlink("gone", filepath.Join(wants, unit)))
	}
	enabledAfter := func(action string) []string {
		maintain(t, root, "postrm", action)
		units, err := filepath.Glob(wants + "/*")
		require.NoError(t, err)
		return units
	}
	require.Len(t, enabledAfter("upgrade"), 3)
	require.Len(t, enabledAfter("remove"), 3)
	require.Equal(t, []string{wants + "/paxon-mine.service"}, enabledAfter("purge"))
}
