//go:build unix

package command_test

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/certscmd"
)

func TestModesDoNotDependOnTheUmask(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0))
	for _, umask := range []int{0, 0o077} {
		syscall.Umask(umask)
		dir := t.TempDir()
		for _, signing := range []bool{false, true} {
			o := certscmd.Options{Cluster: "c", Dir: dir, Days: 2, Signing: signing, Renew: signing}
			require.NoError(t, certscmd.Run(o, []string{"1"}, io.Discard))
		}
		for name, mode := range map[string]os.FileMode{
			"ca.crt": 0o644, "p1.crt": 0o644, "public.keys": 0o644, "ca.key": 0o600, "p1.key": 0o600,
		} {
			info, err := os.Stat(filepath.Join(dir, name))
			require.NoError(t, err)
			require.Equal(t, mode, info.Mode(), name)
		}
	}
}
