package machine_test

import (
	"bytes"
	"fmt"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/storage"
)

// tally is a machine of nothing but one map.
type tally map[string]int

func (m tally) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return fmt.Append(nil, m[string(c.Bytes)])
}

func (m tally) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }
func (m tally) Restore(r io.Reader) error        { return machine.RestoreMap(m, r) }

// storedTally is a Durable machine. Its value stands for its database.
type storedTally struct {
	tally
	mark []byte
}

func (s *storedTally) Open() ([]byte, error) { return s.mark, nil }
func (s *storedTally) Sync() error           { return nil }

func (s *storedTally) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(s.Apply(b.Command()))
	}
	s.mark = bytes.Clone(b.Mark())
}

// metered is the usual wrapper for metrics.
type metered struct{ machine.Machine }

// disguised is a wrapper in which Open sees no machine. So it runs as each wrapper did in earlier builds.
type disguised struct{ inner func() machine.Machine }

func (d disguised) Apply(c machine.Command) []byte   { return d.inner().Apply(c) }
func (d disguised) Snapshot() (machine.Image, error) { return d.inner().Snapshot() }
func (d disguised) Restore(r io.Reader) error        { return d.inner().Restore(r) }

func inMemory(t *testing.T) machine.Config {
	t.Helper()
	c := alone(t)
	c.Node.Storage.FS = vfs.NewMem()
	return c
}

// countsTo opens a replica for one command, which must give a count. It may then drop the history.
func countsTo(t *testing.T, count int, c machine.Config, m machine.Machine, truncate bool) {
	t.Helper()
	r, err := machine.Open(c, m)
	require.NoError(t, err)
	defer func() { require.NoError(t, r.Close()) }()
	result, err := r.Do(t.Context(), []byte("a"))
	require.NoError(t, err)
	require.Equal(t, fmt.Sprint(count), string(result.Value))
	if truncate {
		_, err = r.Truncate(t.Context())
		require.NoError(t, err)
	}
}

// refusal returns the error of Open.
func refusal(c machine.Config, m machine.Machine) error {
	r, err := machine.Open(c, m)
	if err == nil {
		_ = r.Close()
	}
	return err
}

func TestOpenRefusesAWrapperThatHidesDurable(t *testing.T) {
	c, database := inMemory(t), &storedTally{tally: tally{}}
	const advice = "let the wrapper embed machine.Durable"
	require.ErrorContains(t, refusal(c, metered{database}), advice, "at the very first start")
	_, err := machine.Follow(c, metered{database})
	require.ErrorContains(t, err, advice)

	countsTo(t, 1, c, database, false)
	require.ErrorContains(t, refusal(c, metered{database}), advice)
	s, err := node.OpenSurvivor(c.Node.Dir, storage.Options{FS: c.Node.Storage.FS})
	require.NoError(t, err)
	require.ErrorContains(t, machine.Salvage(t.Context(), s, metered{database}), "a Durable machine")
	require.NoError(t, s.Close())
	countsTo(t, 2, c, struct{ machine.Durable }{database}, false)
}

func TestAReplicaThatHasRunWithSuchAWrapperStartsOnAnEmptyDatabase(t *testing.T) {
	c, database := inMemory(t), &storedTally{tally: tally{}}
	earlier := disguised{func() machine.Machine { return database }}
	countsTo(t, 1, c, earlier, true)
	countsTo(t, 2, c, earlier, false)
	require.ErrorContains(t, refusal(c, metered{database}), "start it on an empty database")
	database = &storedTally{tally: tally{}}
	countsTo(t, 3, c, struct{ machine.Durable }{database}, false)
	countsTo(t, 4, c, struct{ machine.Durable }{database}, false)
}

func TestOpenTakesADrivenMachineOnlyOnAnEmptyDatabase(t *testing.T) {
	c := inMemory(t)
	drive := func(database *storedTally) machine.Machine {
		m, err := state.Drive(database)
		require.NoError(t, err)
		return m
	}
	countsTo(t, 1, c, drive(&storedTally{tally: tally{}}), false)
	database := &storedTally{tally: tally{}}
	countsTo(t, 2, c, drive(database), false)
	require.ErrorContains(t, refusal(c, drive(database)), "which is Durable")
}

// total is a machine without a map.
type total struct{ sum int }

func (m *total) Apply(machine.Command) []byte {
	m.sum++
	return fmt.Append(nil, m.sum)
}

func (m *total) Snapshot() (machine.Image, error) {
	return writing{image: fmt.Sprintln(m.sum)}.Snapshot()
}

func (m *total) Restore(r io.Reader) error {
	_, err := fmt.Fscanln(r, &m.sum)
	return err
}

func TestAMachineThatIsOpenedAgainCountsOnce(t *testing.T) {
	ofStruct, ofMap, wrapped, held := &total{}, tally{}, &total{}, map[string]int{}
	for name, again := range map[string]func() machine.Machine{
		"a struct":              func() machine.Machine { return ofStruct },
		"a map":                 func() machine.Machine { return ofMap },
		"a new wrapper":         func() machine.Machine { return &metered{wrapped} },
		"a map in a new struct": func() machine.Machine { return &counter{counts: held} },
	} {
		t.Run(name, func(t *testing.T) {
			c := inMemory(t)
			countsTo(t, 1, c, again(), false)
			countsTo(t, 2, c, again(), false)
			countsTo(t, 3, c, again(), true)
			countsTo(t, 4, c, again(), false)           // The snapshot replaces the state.
			countsTo(t, 5, inMemory(t), again(), false) // Another cluster may begin with that state.
		})
	}
}

// unrestorable fails at each Restore.
type unrestorable struct{ total }

func (*unrestorable) Restore(io.Reader) error { return errBusy }

func TestAMachineThatItsProgramHasResetIsLeftAlone(t *testing.T) {
	c, m := inMemory(t), &unrestorable{}
	countsTo(t, 1, c, m, false)
	require.ErrorContains(t, refusal(c, m), "pass a new value, or reset this one")
	*m = unrestorable{}
	countsTo(t, 2, c, m, false)
}

func TestOpenTakesAMapWithTheEntriesOfItsConstructor(t *testing.T) {
	c, m := inMemory(t), tally{"price": 3}
	countsTo(t, 1, c, m, false)
	delete(m, "a")
	countsTo(t, 2, c, m, false)
	countsTo(t, 3, c, m, false)
	require.Equal(t, tally{"price": 3, "a": 3}, m)
}
