package disks

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALongRemovalShowsProgress(t *testing.T) {
	path, left := t.TempDir(), map[int]bool{}
	require.NoError(t, Format("test", []string{path}))
	a, err := attach(path, founding("test", "", 0, 1), 1, func(bool) {
		blocks, _ := filepath.Glob(path + "/p1/[0-9]")
		left[len(blocks)] = true
	})
	require.NoError(t, err)
	defer a.close()
	for key := range 9 {
		require.NoError(t, os.WriteFile(fmt.Sprint(path, "/p1/", key), nil, 0o644))
	}
	require.NoError(t, a.remove(9, 9, fencedVersion))
	require.Len(t, left, 10)
}

func TestNoctoIsFound(t *testing.T) {
	proc := t.TempDir()
	require.False(t, hasNocto(proc, 7))
	require.NoError(t, os.Mkdir(proc+"/fdinfo", 0o755))
	require.NoError(t, os.WriteFile(proc+"/mountinfo", []byte(`3 1 8:1 / /a,nocto, rw - ext4 /dev/sda1 rw
31 3 0:41 / /b rw,relatime shared:1 - nfs4 s:/b rw,vers=4.2,hard,nocto,proto=tcp
32 3 0:42 / /c rw,relatime - nfs4 s:/c rw,sync,vers=4.2,hard,noac,lookupcache=none
33 3 0:43 / /d rw,relatime - nfs s:/d rw,vers=3,nocto
`), 0o644))
	for id, want := range map[int]bool{3: false, 31: true, 32: false, 33: true} {
		info := fmt.Appendf(nil, "pos:\t0\nmnt_id:\t%d\n", id)
		require.NoError(t, os.WriteFile(proc+"/fdinfo/7", info, 0o644))
		require.Equal(t, want, hasNocto(proc, 7), id)
	}
}
