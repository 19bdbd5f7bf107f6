package machinetest_test

import (
	"fmt"
	"io"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/machine/state"
)

// growing has a second map in the versions for which adds holds. Its snapshot lacks that map.
type growing struct {
	words
	added words
	adds  func(version uint32) bool
}

func (m growing) Apply(c state.Command) []byte {
	switch {
	case string(c.Bytes) != "new":
		return m.words.Apply(c)
	case m.adds(c.Version):
		return m.added.Apply(c)
	}
	return []byte("unknown command")
}

func (m growing) Restore(r io.Reader) error {
	clear(m.added)
	return m.words.Restore(r)
}

func growingIn(adds func(version uint32) bool) func() state.Machine {
	return func() state.Machine { return growing{words{}, words{}, adds} }
}

func TestCheckMachineFindsAMapOfALaterVersion(t *testing.T) {
	for version, adds := range map[string]func(uint32) bool{
		"2":          func(v uint32) bool { return v >= 2 },
		"3":          func(v uint32) bool { return v == 3 },
		"4294967295": func(v uint32) bool { return v >= 20 },
	} {
		err := machinetest.CheckMachine(growingIn(adds), lines("a", "new"))
		require.ErrorContains(t, err, "Restore must bring back all")
		require.ErrorContains(t, err, "with Command.Version "+version)
	}
}

// strict knows only version 2. It rejects the commands of other versions, and then cannot write a snapshot.
type strict struct {
	words
	panics, confused bool
}

func (m *strict) Apply(c state.Command) []byte {
	if m.confused = c.Version != 2; !m.confused {
		return m.words.Apply(c)
	}
	if m.panics && c.Version > 2 {
		panic("unknown version")
	}
	return fmt.Append(nil, "unknown version ", c.Version)
}

func (m *strict) Snapshot() (state.Image, error) {
	if m.confused {
		return nil, io.ErrUnexpectedEOF
	}
	return m.words.Snapshot()
}

func TestCheckMachineSparesAMachineThatRejectsUnknownVersions(t *testing.T) {
	for _, panics := range []bool{false, true} {
		empty := func() state.Machine { return &strict{words: words{}, panics: panics} }
		require.NoError(t, machinetest.CheckMachine(empty, lines("a", "b")))
	}
}

// leasing gives leases of an hour. A lease with a zero end never ends.
type leasing struct {
	ends map[string]time.Time
	// stored is the end that a snapshot keeps.
	stored func(end time.Time) time.Time
}

func (m leasing) Apply(c state.Command) []byte {
	name, asks := strings.CutPrefix(string(c.Bytes), "take ")
	end, known := m.ends[name]
	held := known && (end.IsZero() || c.Time.Before(end))
	if asks && !held {
		m.ends[name] = c.Time.Add(time.Hour)
	}
	return fmt.Append(nil, held)
}

func (m leasing) Snapshot() (state.Image, error) {
	ends := maps.Clone(m.ends)
	for name, end := range ends {
		ends[name] = m.stored(end)
	}
	return machine.MapImage(ends), nil
}

func (m leasing) Restore(r io.Reader) error { return machine.RestoreMap(m.ends, r) }

func TestCheckMachineFindsALostTime(t *testing.T) {
	check := func(stored func(time.Time) time.Time) error {
		empty := func() state.Machine { return leasing{map[string]time.Time{}, stored} }
		return machinetest.CheckMachine(empty, lines("take a", "a"))
	}
	require.NoError(t, check(time.Time.UTC))
	endless := func(time.Time) time.Time { return time.Time{} }
	require.ErrorContains(t, check(endless), "a month later")
	over := func(time.Time) time.Time { return time.Unix(1, 0).UTC() }
	require.ErrorContains(t, check(over), "Restore must bring back all")
}
