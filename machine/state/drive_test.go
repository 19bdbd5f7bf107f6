package state_test

import (
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/tob"
)

// echoing is a Durable machine that lists its calls.
type echoing struct {
	state.Machine
	calls []any
}

func (m *echoing) called(what any) error {
	m.calls = append(m.calls, what)
	return nil
}

func (m *echoing) Open() ([]byte, error)   { return nil, m.called("Open") }
func (m *echoing) Sync() error             { return m.called("Sync") }
func (m *echoing) Restore(io.Reader) error { return m.called("Restore") }

func (m *echoing) ApplyAll(b *state.Batch) {
	for b.Next() {
		m.calls = append(m.calls, b.Command())
		b.Return(b.Command().Bytes)
	}
	m.calls = append(m.calls, len(b.Mark()) > 0)
}

func TestDrivePassesWholeCommandsOn(t *testing.T) {
	d := &echoing{}
	m, err := state.Drive(d)
	require.NoError(t, err)
	plain := state.Command{Bytes: []byte("a"), At: tob.Position{Instance: 1}}
	fenced := state.Command{
		Bytes: []byte("b"), At: tob.Position{Instance: 7, Offset: 2},
		Time: time.Unix(5, 0), Version: 2, Term: 3,
	}
	require.Equal(t, plain.Bytes, m.Apply(plain))
	require.Equal(t, fenced.Bytes, m.Apply(fenced))
	require.NoError(t, m.Restore(nil))
	require.Equal(t, []any{"Open", plain, true, fenced, true, "Restore", true, "Sync"}, d.calls)
}
