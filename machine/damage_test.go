package machine_test

import (
	"bytes"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/seasons"
	"paxon/tob"
)

// marked is a Durable machine that has only its mark. A Restore takes that.
type marked struct{ mark []byte }

func (*marked) Apply(state.Command) []byte     { return nil }
func (*marked) Snapshot() (state.Image, error) { return nil, io.ErrClosedPipe }
func (m *marked) Open() ([]byte, error)        { return m.mark, nil }
func (*marked) Sync() error                    { return nil }

func (m *marked) ApplyAll(b *state.Batch) {
	for b.Next() {
		b.Return(nil)
	}
	m.mark = b.Mark()
}

func (m *marked) Restore(r io.Reader) error {
	m.mark = nil
	_, err := io.Copy(io.Discard, r)
	return err
}

// Only a read of the whole image finds damage between its first and its last block.
func TestADamagedImageCostsNoOtherState(t *testing.T) {
	database := &marked{}
	for _, m := range []state.Machine{database, struct{ state.Machine }{&marked{}}} {
		fs := vfs.NewMem()
		open := func() (*state.Applier, *image.Store) {
			images, err := image.Open(fs, "machine", image.Options{Cluster: "red"})
			require.NoError(t, err)
			t.Cleanup(images.Close)
			a, err := state.Recover(state.Config{Order: seasons.DefaultOptions().Limits, First: 1}, m, images)
			require.NoError(t, err)
			return a, images
		}
		a, images := open()
		_, err := a.Apply(tob.Noop())
		require.NoError(t, err)
		_, err = images.WriteImage(9, state.Head{}.Founding(9, 0).Encode(), func(w io.Writer) error {
			_, err := w.Write(make([]byte, 3<<20))
			return err
		})
		require.NoError(t, err)
		const path = "machine/00000000000000000009-00000000000000000001.image"
		content, err := fs.UnsafeGetFileDataBuffer(path)
		require.NoError(t, err)
		content = bytes.Clone(content)
		content[len(content)/2]++
		require.NoError(t, durable.Replace(fs, path, content))

		for range 2 {
			if a, images = open(); m == database {
				require.EqualValues(t, 2, a.Next(), "the database goes on")
			} else {
				require.EqualValues(t, 1, a.Next(), "the history is replayed")
			}
			_, err = images.Damaged()
			require.ErrorContains(t, err, path+": the file is damaged: from byte 1048608 on")
		}
	}
}
