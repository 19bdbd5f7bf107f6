package disks

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyMountsThatLoseMessagesAreRefused(t *testing.T) {
	proc := t.TempDir()
	require.Nil(t, mountOptions(proc, 7))
	require.NoError(t, checkOptions("/b", nil), "only Linux tells the options")
	require.NoError(t, os.Mkdir(proc+"/fdinfo", 0o755))
	require.NoError(t, os.WriteFile(proc+"/fdinfo/7", []byte("pos:\t0\nmnt_id:\t3\n"), 0o644))
	for options, flaw := range map[string]string{
		safeOptions:               "",
		"vers=4.2,hard,proto=tcp": "without lookupcache=none",
		"vers=3,lookupcache=none": "",
		"vers=4.2,nocto,hard":     "with nocto",
		safeOptions + ",nocto":    "with nocto",
		"vers=3,hard,noac":        "without lookupcache=none",
		"vers=3,lookupcache=pos":  "without lookupcache=none",
	} {
		mounts := "31 3 0:41 / /a rw - nfs4 s:/a rw,nocto\n" +
			"3 1 0:42 / /b,nocto, rw shared:1 - nfs s:/b rw," + options + "\n"
		require.NoError(t, os.WriteFile(proc+"/mountinfo", []byte(mounts), 0o644))
		err := checkOptions("/b", mountOptions(proc, 7))
		if flaw == "" {
			require.NoError(t, err, options)
			continue
		}
		require.ErrorContains(t, err, "/b is mounted "+flaw, options)
		require.ErrorContains(t, err, safeOptions)
	}
}
