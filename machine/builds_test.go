package machine_test

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
)

// directory is that of a single process, on which one build of a program starts after the other.
type directory struct {
	t      *testing.T
	config machine.Config
}

func newDirectory(t *testing.T) *directory {
	t.Helper()
	return &directory{t, alone(t)}
}

// store applies some commands, and leaves them only in a snapshot.
func (d *directory) store(m machine.Machine, commands ...string) {
	d.t.Helper()
	r, err := machine.Open(d.config, m)
	require.NoError(d.t, err)
	defer r.Close()
	var last machine.Result
	for _, command := range commands {
		last, err = r.Do(d.t.Context(), []byte(command))
		require.NoError(d.t, err)
	}
	first, err := r.Truncate(d.t.Context())
	require.NoError(d.t, err)
	require.Greater(d.t, first, last.At.Instance)
}

func (d *directory) refuses(m machine.Machine, says string) {
	d.t.Helper()
	r, err := machine.Open(d.config, m)
	if err == nil {
		defer r.Close()
	}
	require.ErrorContains(d.t, err, says)
}

func (d *directory) answers(m machine.Machine, command, expected string) {
	d.t.Helper()
	r, err := machine.Open(d.config, m)
	require.NoError(d.t, err)
	defer r.Close()
	result, err := r.Do(d.t.Context(), []byte(command))
	require.NoError(d.t, err)
	require.Equal(d.t, expected, string(result.Value))
}

// single is a map with one entry. Each command calls a function on its value.
type single[V any] struct {
	entries map[string]V
	apply   func(v *V) string
}

func newSingle[V any](apply func(v *V) string) single[V] { return single[V]{map[string]V{}, apply} }

func (m single[V]) Apply(machine.Command) []byte {
	v := m.entries["k"]
	result := m.apply(&v)
	m.entries["k"] = v
	return []byte(result)
}

func (m single[V]) Snapshot() (machine.Image, error) { return machine.MapImage(m.entries), nil }
func (m single[V]) Restore(r io.Reader) error        { return machine.RestoreMap(m.entries, r) }

// writing is a machine whose snapshots are some bytes, as an earlier release has written them.
type writing struct {
	machine.Machine
	image string
}

func (m writing) Snapshot() (machine.Image, error) {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, m.image)
		return err
	}, nil
}
