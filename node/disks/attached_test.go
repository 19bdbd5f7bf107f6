package disks

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// BeforeUnlink makes the removal of each block on disk 0 call a function first, which may fail it.
func (d *Disks[B]) BeforeUnlink(call func() error) {
	d.volumes[0].unlink = func(root *os.Root, name string) error {
		if err := call(); err != nil {
			return err
		}
		return root.Remove(name)
	}
}

func TestASecondProcessOnOneCacheIsWarned(t *testing.T) {
	dir := t.TempDir()
	open := func(flag int) *attached {
		root, err := os.OpenRoot(dir)
		require.NoError(t, err)
		a := &attached{root: root, flag: flag}
		t.Cleanup(a.close)
		return a
	}
	const local, nfs = 0, 1
	first := open(nfs)
	require.Empty(t, first.checkMount())
	require.Empty(t, open(local).checkMount())
	require.Contains(t, open(nfs).checkMount(), "the same NFS cache")
	first.close()
	require.Empty(t, open(nfs).checkMount())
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
