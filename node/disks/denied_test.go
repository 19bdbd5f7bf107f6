//go:build unix

package disks_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// Each case denies another step of the sweep.
func TestARetiredProcessOfAnotherUserFailsNoDisk(t *testing.T) {
	if os.Geteuid() == 0 { // Permissions do not hold for root.
		require.NoError(t, syscall.Seteuid(4711))
		defer func() { require.NoError(t, syscall.Seteuid(0)) }()
	}
	for _, c := range []struct {
		step, file string
		mode       os.FileMode
	}{
		{"listing", ".", 0o000},
		{"lock", "lock", 0o444},
		{"floor", ".", 0o555},
		{"fence", "fence.tmp", 0o444},
	} {
		synctest.Test(t, func(t *testing.T) {
			p1, paths, left := backlog(t, "p2")
			dir := filepath.Join(paths[0], "p2")
			for _, name := range []string{"lock", "floor", "fence.tmp"} {
				require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o644))
			}
			require.NoError(t, os.Chmod(filepath.Join(dir, c.file), c.mode))
			p1.Forget(100)
			<-time.After(3 * time.Second)
			require.NoError(t, os.Chmod(dir, 0o755))
			require.Empty(t, p1.reports, c.step)
			require.Zero(t, p1.Status()[0].Waiting, c.step)
			require.Equal(t, 100, left(), "%s: no block goes without a fence", c.step)
		})
	}
}

func TestADeniedUnlinkFailsTheDiskOnlyInTheOwnDirectory(t *testing.T) {
	for owner, want := range map[string]error{"p1": syscall.EPERM, "p2": nil} {
		synctest.Test(t, func(t *testing.T) {
			p1, _, left := backlog(t, owner)
			p1.BeforeUnlink(func() error { return syscall.EPERM })
			p1.Forget(100)
			require.Equal(t, 100, left())
			require.ErrorIs(t, p1.Status()[0].Err, want)
			require.Equal(t, want != nil, len(p1.reports) > 0)
		})
	}
}
