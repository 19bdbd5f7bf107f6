package machine_test

import (
	"archive/zip"
	"encoding/json"
	"io"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
)

// inJSON reads the images of the counter that has made the fixtures.
type inJSON struct{ *counter }

func (m inJSON) Restore(r io.Reader) error { return json.NewDecoder(r).Decode(&m.counts) }

// TestReleasedDirectory opens directories of released builds. Each has four commands "a".
//
//	format1   a cluster that has begun on a backup with two commands; a later image, and a command after it
//	edited    commit 3c37db8e: an edit of the window, and images whose heads have format 2
func TestReleasedDirectory(t *testing.T) {
	for _, name := range []string{"format1", "edited"} {
		t.Run(name, func(t *testing.T) {
			archive, err := zip.OpenReader("testdata/" + name + ".zip")
			require.NoError(t, err)
			defer archive.Close()
			config := alone(t)
			require.NoError(t, os.CopyFS(config.Node.Dir, archive))
			r, err := machine.Open(config, inJSON{newCounter()})
			require.NoError(t, err)
			defer r.Close()
			s, err := r.Resume([]byte(archive.Comment)) // The ticket of the second command.
			require.NoError(t, err)
			c := &cluster{t: t, ctx: t.Context()}
			c.do(s, "a", 2)
			c.do(s, "a", 5)
		})
	}
}
