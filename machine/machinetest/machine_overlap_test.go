package machinetest_test

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest"
	"paxon/machine/state"
)

// buffered encodes each snapshot into the same buffer.
type buffered struct {
	words
	buffer *bytes.Buffer
}

func newBuffered() buffered { return buffered{words{}, &bytes.Buffer{}} }

func (m buffered) Snapshot() (state.Image, error) {
	m.buffer.Reset()
	err := m.write(m.buffer)
	return func(w io.Writer) error {
		_, err := w.Write(m.buffer.Bytes())
		return err
	}, err
}

// scratching copies its state, but its images encode into the same buffer.
type scratching struct{ buffered }

func (m scratching) Snapshot() (state.Image, error) {
	copied := buffered{maps.Clone(m.words), m.buffer}
	return func(w io.Writer) error {
		image, err := copied.Snapshot()
		return errors.Join(err, image(w))
	}, nil
}

// thawing copies its state on write, but has a flag in place of a count of images.
type thawing struct {
	words
	frozen bool
}

func (m *thawing) Apply(c state.Command) []byte {
	if m.frozen {
		m.words, m.frozen = maps.Clone(m.words), false
	}
	return m.words.Apply(c)
}

func (m *thawing) Snapshot() (state.Image, error) {
	m.frozen = true
	shared := m.words
	return func(w io.Writer) error {
		defer func() { m.frozen = false }()
		return shared.write(w)
	}, nil
}

// exclusive allows one snapshot at a time. It refuses or delays a second one.
type exclusive struct {
	buffered
	busy    chan struct{}
	refuses bool
}

func (m exclusive) Snapshot() (state.Image, error) {
	if m.refuses && len(m.busy) > 0 {
		return nil, errors.New("a snapshot is in progress")
	}
	m.busy <- struct{}{}
	image, err := m.buffered.Snapshot()
	return func(w io.Writer) error {
		defer func() { <-m.busy }()
		return image(w)
	}, err
}

// queueing lets each image wait for the one before it.
type queueing struct {
	scratching
	last chan struct{}
}

func (m *queueing) Snapshot() (state.Image, error) {
	before, own := m.last, make(chan struct{})
	m.last = own
	image, err := m.scratching.Snapshot()
	return func(w io.Writer) error {
		defer close(own)
		if before != nil {
			<-before
		}
		return image(w)
	}, err
}

// starved runs on a busy computer.
type starved struct{ words }

func (m starved) Snapshot() (state.Image, error) {
	<-time.After(time.Minute)
	return m.words.Snapshot()
}

func checkInVirtualTime(t *testing.T, empty func() state.Machine) (err error) {
	t.Helper()
	synctest.Test(t, func(*testing.T) { err = machinetest.CheckMachine(empty, bytes.Fields([]byte("a b"))) })
	return err
}

func TestCheckMachineFindsSnapshotsThatShareMemory(t *testing.T) {
	for _, empty := range []func() state.Machine{
		func() state.Machine { return newBuffered() },
		func() state.Machine { return scratching{newBuffered()} },
		func() state.Machine { return &thawing{words: words{}} },
	} {
		require.ErrorContains(t, checkInVirtualTime(t, empty), "two Images may overlap", "%T", empty())
	}
}

func TestCheckMachineAllowsALateOrRefusedSecondSnapshot(t *testing.T) {
	for _, empty := range []func() state.Machine{
		func() state.Machine { return exclusive{newBuffered(), make(chan struct{}, 1), true} },
		func() state.Machine { return exclusive{newBuffered(), make(chan struct{}, 1), false} },
		func() state.Machine { return &queueing{scratching: scratching{newBuffered()}} },
		func() state.Machine { return starved{words{}} },
	} {
		require.NoError(t, checkInVirtualTime(t, empty), "%T", empty())
	}
}

// intolerant panics at a second snapshot.
type intolerant struct{ exclusive }

func (m intolerant) Snapshot() (state.Image, error) {
	if len(m.busy) > 0 {
		panic("one at a time")
	}
	return m.exclusive.Snapshot()
}

func TestThePanicOfASecondSnapshotReachesTheCaller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		empty := func() state.Machine {
			return intolerant{exclusive{buffered: newBuffered(), busy: make(chan struct{}, 1)}}
		}
		defer func() { require.Contains(t, recover(), "while two snapshots overlap: one at a time") }()
		require.NoError(t, machinetest.CheckMachine(empty, [][]byte{[]byte("a")}))
	})
}
