package mountguard_test

import (
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/internal/mountguard"
)

func put(fs vfs.FS, token string) error { return durable.Replace(fs, "token", []byte(token)) }

func closed(c io.Closer, err error) error {
	if err != nil {
		return err
	}
	return c.Close()
}

// started returns the guard of a start that has replaced the token "earlier" by "own".
func started(t *testing.T) *mountguard.FS {
	t.Helper()
	g := mountguard.Over(vfs.NewMem())
	require.NoError(t, put(g, "earlier"))
	g.Adopt("token")
	require.NoError(t, g.Renew("token", "own", func() error {
		require.NoError(t, put(g, "own"))
		return durable.Replace(g, "old", []byte("votes"))
	}))
	return g
}

func TestOnlyTheTokenOfAnotherStartRefusesAChange(t *testing.T) {
	const c = vfs.WriteCategoryUnspecified
	spared := map[string]func(vfs.FS) error{
		"own":     func(fs vfs.FS) error { return put(fs, "own") },
		"empty":   func(fs vfs.FS) error { return put(fs, "") },
		"missing": func(fs vfs.FS) error { return fs.Remove("token") },
		"unreadable": func(fs vfs.FS) error {
			_ = fs.Remove("token") // MkdirAll fails if the file stays.
			return fs.MkdirAll("token", 0o700)
		},
	}
	for name, change := range map[string]func(vfs.FS) error{
		"Create":        func(fs vfs.FS) error { return closed(fs.Create("old", c)) },
		"OpenReadWrite": func(fs vfs.FS) error { return closed(fs.OpenReadWrite("new", c)) },
		"ReuseForWrite": func(fs vfs.FS) error { return closed(fs.ReuseForWrite("old", "new", c)) },
		"Lock":          func(fs vfs.FS) error { return closed(fs.Lock("new")) },
		"Link":          func(fs vfs.FS) error { return fs.Link("old", "new") },
		"Rename":        func(fs vfs.FS) error { return fs.Rename("old", "new") },
		"Remove":        func(fs vfs.FS) error { return fs.Remove("old") },
		"RemoveAll":     func(fs vfs.FS) error { return fs.RemoveAll("old") },
		"MkdirAll":      func(fs vfs.FS) error { return fs.MkdirAll("new", 0o700) },
	} {
		for token, leave := range spared {
			g := started(t)
			disk := mountguard.Without(g).(*vfs.MemFS)
			require.NoError(t, put(disk, "earlier"))
			before := disk.String()
			require.ErrorIs(t, change(g), mountguard.ErrReplaced, name)
			require.Equal(t, before, disk.String(), name)

			require.NoError(t, leave(disk))
			require.NoError(t, change(g), "%s, and the token is %s", name, token)
		}
	}
}

func TestAStartWithoutATokenRefusesAnyThatAppears(t *testing.T) {
	disk := vfs.NewMem()
	g := mountguard.Over(disk)
	g.Adopt("token")
	require.NoError(t, g.MkdirAll("log", 0o700))
	require.NoError(t, put(disk, "other"))
	require.ErrorIs(t, g.Remove("log"), mountguard.ErrReplaced)
}
