package owner

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
)

const stored = "3 ABC \"a b\"\n490ce420\n"

func ownerOf(t *testing.T, text string) Owner {
	t.Helper()
	fs := vfs.NewMem()
	require.NoError(t, durable.Replace(fs, "/"+FileName, []byte(text)))
	o, err := Read(fs, "/")
	require.NoError(t, err)
	return o
}

func TestTheFileOfAnOwner(t *testing.T) {
	o := Owner{3, "ABC", "a b"}
	require.Equal(t, stored, o.text())
	require.Equal(t, o, ownerOf(t, stored))
	for i := range stored {
		require.Zero(t, ownerOf(t, stored[:i]+"7"+stored[i:]), "a damaged file names nobody")
	}
}

func FuzzRead(f *testing.F) {
	f.Add(stored)
	f.Fuzz(func(t *testing.T, text string) {
		if o := ownerOf(t, text); o != (Owner{}) {
			require.Equal(t, text, o.text())
		}
	})
}
