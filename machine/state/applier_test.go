package state_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// echo is a Durable machine that returns each command, and counts them.
type echo struct {
	applied int
	mark    []byte
	all     func(b *state.Batch) // Replaces ApplyAll, unless it is nil.
	images  int                  // How many were written or released.
	restore error
}

func (m *echo) Apply(c state.Command) []byte { m.applied++; return c.Bytes }
func (m *echo) Open() ([]byte, error)        { return m.mark, nil }
func (m *echo) Sync() error                  { return nil }
func (m *echo) Restore(io.Reader) error      { return m.restore }

func (m *echo) Snapshot() (state.Image, error) {
	return func(io.Writer) error { m.images++; return nil }, nil
}

func (m *echo) ApplyAll(b *state.Batch) {
	if m.all != nil {
		m.all(b)
		return
	}
	for b.Next() {
		b.Return(m.Apply(b.Command()))
	}
	m.mark = b.Mark()
}

// files has one image without a body.
type files struct {
	base        state.Base
	image, head []byte
}

func (f *files) Newest() state.Base        { return f.base }
func (f *files) Head() ([]byte, error)     { return f.head, nil }
func (f *files) SetHead(head []byte) error { f.head = head; return nil }

func (f *files) WriteImage(l register.Instance, head []byte, body func(io.Writer) error) (state.Base, error) {
	f.base, f.image = state.Base{Next: l}, head
	return f.base, body(io.Discard)
}

func (f *files) ReadImage(_ state.Base, read func([]byte, io.Reader) error) error {
	return read(f.image, io.MultiReader())
}

var config = state.Config{
	Process: 1, Incarnation: 1, Order: seasons.DefaultOptions().Limits,
	Limits: state.Limits{Sessions: 3, ResultBytes: 4, ReplyBytes: 6},
}

func recovered(t *testing.T, m state.Machine, f *files) *state.Applier {
	t.Helper()
	a, err := state.Recover(config, m, f)
	require.NoError(t, err)
	return a
}

func batchOf(a *state.Applier, payload []byte) register.Value {
	own := tob.Client{Process: 1, Incarnation: 1, Born: 1}
	return tob.AppendFrame(nil, tob.Broadcast{Client: own, Sequence: uint64(a.Next()), Payload: payload})
}

// apply applies an instance with one entry.
func apply(t *testing.T, a *state.Applier, ticket state.Ticket, command string) state.Outcome {
	t.Helper()
	e := state.Entry{Ticket: ticket, Command: []byte(command)}
	outcomes, err := a.Apply(batchOf(a, e.Append(state.BeginParcel(nil, 9))))
	require.NoError(t, err)
	require.Len(t, outcomes, 1)
	return outcomes[0]
}

func open(t *testing.T, a *state.Applier) state.Ticket {
	t.Helper()
	return state.Opened(5, apply(t, a, state.Ticket{Nonce: 5}, "").Value)
}

func TestResultsAreBounded(t *testing.T) {
	m := &echo{}
	a := recovered(t, m, &files{})
	old, recent, long := open(t, a), open(t, a), open(t, a)
	first := apply(t, a, old, "aaaa")
	require.Equal(t, first, apply(t, a, old, "aaaa"))
	require.Equal(t, "ccccc", string(apply(t, a, long, "ccccc").Value))
	require.Equal(t, state.Gone, apply(t, a, long, "ccccc").Status, "ResultBytes")
	clear(apply(t, a, recent, "bbb").Value) // The table has a copy.
	require.Equal(t, state.Outcome{Parcel: 9, Status: state.Gone, At: first.At},
		apply(t, a, old, "aaaa"), "ReplyBytes")
	require.Equal(t, "bbb", string(apply(t, a, recent, "bbb").Value))
	recent.Sequence += 2
	require.Equal(t, state.Expired, apply(t, a, recent, "d").Status, "a command is missing")
	require.Equal(t, 3, m.applied)
}

// inMemory is an echo that is not Durable.
type inMemory struct{ state.Machine }

// abridging returns one byte of each command but the shortest, and stands for an echo.
type abridging struct {
	inMemory
	command []byte
}

func (m *abridging) Apply(c state.Command) []byte { m.command = c.Bytes; return c.Bytes[:1] }

func (m *abridging) Unabridged() func(io.Writer) {
	if len(m.command) == 1 {
		return nil
	}
	return func(w io.Writer) {
		for piece := range slices.Chunk(m.command, 1000) {
			_, _ = w.Write(piece)
		}
	}
}

func TestAnAbridgerAgreesWithTheEarlierBuild(t *testing.T) {
	earlier := recovered(t, inMemory{&echo{}}, &files{})
	later := recovered(t, &abridging{inMemory: inMemory{&echo{}}}, &files{})
	for _, n := range []int{2, 1, 17, 240, 241, 1024, 1025, 1, 1088, 4096, 100_000} {
		command := strings.Repeat("abcdefg", n)[:n]
		require.Len(t, apply(t, earlier, state.Ticket{}, command).Value, n)
		require.Len(t, apply(t, later, state.Ticket{}, command).Value, 1)
		require.Equal(t, earlier.Head().Sum, later.Head().Sum, "%d bytes", n)
	}
}

// TestMarkAndHead recovers after every instance, with stored heads of every age.
func TestMarkAndHead(t *testing.T) {
	random, m, f := rand.New(rand.NewPCG(1, 2)), &echo{}, &files{}
	a := recovered(t, m, f)
	tickets := []state.Ticket{open(t, a), open(t, a), open(t, a), open(t, a)}
	for range 1000 {
		if random.IntN(6) == 0 {
			sync, done := a.Sync()
			require.NoError(t, sync())
			if random.IntN(2) == 0 {
				done()
			}
		}
		ticket := &tickets[random.IntN(len(tickets))]
		status := apply(t, a, *ticket, "abcde"[:random.IntN(6)]).Status
		if ticket.Sequence++; status == state.Expired {
			*ticket = open(t, a)
		}
		require.Equal(t, a.Head(), recovered(t, &echo{mark: m.mark}, &files{head: f.head}).Head())
	}
}

func TestMarksAreBounded(t *testing.T) {
	c, m := config, &echo{}
	c.Limits.ResultBytes, c.Limits.ReplyBytes = 1<<20, 1<<20
	a, err := state.Recover(c, m, &files{})
	require.NoError(t, err)
	apply(t, a, open(t, a), string(make([]byte, 1<<20)))
	require.True(t, a.Full())
	sync, done := a.Sync()
	require.NoError(t, sync())
	done()
	require.False(t, a.Full())
	apply(t, a, state.Ticket{}, "")
	require.Less(t, len(m.mark), 100)
}

func TestHalfRestoredIsNoState(t *testing.T) {
	sender, image := &echo{}, &files{}
	a := recovered(t, sender, &files{})
	open(t, a)
	save, err := a.Snapshot()
	require.NoError(t, err)
	_, err = save(image.WriteImage)
	require.NoError(t, err)
	_, err = state.Recover(config, &echo{restore: io.ErrShortWrite}, image)
	require.ErrorIs(t, err, io.ErrShortWrite)
	for _, mark := range [][]byte{nil, sender.mark} {
		require.Zero(t, recovered(t, &echo{mark: mark}, &files{head: image.head}).Next())
	}
	m := &echo{}
	require.Equal(t, a.Head(), recovered(t, m, image).Head())
	m.restore = errors.New("the second start needs no image")
	require.Equal(t, a.Head(), recovered(t, m, image).Head())
}

func TestUnstoredImageIsReleased(t *testing.T) {
	m := &echo{}
	save, err := recovered(t, m, &files{}).Snapshot()
	require.NoError(t, err)
	_, err = save(func(register.Instance, []byte, func(io.Writer) error) (state.Base, error) {
		return state.Base{}, io.ErrShortWrite
	})
	require.ErrorIs(t, err, io.ErrShortWrite)
	require.Equal(t, 1, m.images)
}

func TestBatchIsMisused(t *testing.T) {
	for want, all := range map[string]func(*state.Batch){
		"did not call Batch.Mark":      func(b *state.Batch) { b.Next() },
		"Mark before the last command": func(b *state.Batch) { b.Mark() },
		"Return without a command":     func(b *state.Batch) { b.Return(nil) },
	} {
		a := recovered(t, &echo{all: all}, &files{})
		_, err := a.Apply(batchOf(a, state.Entry{}.Append(state.BeginParcel(nil, 1))))
		require.ErrorContains(t, err, want)
		require.Zero(t, a.Next())
	}
}

func TestTrailIsBounded(t *testing.T) {
	a, trail := recovered(t, struct{ state.Machine }{&echo{}}, &files{}), state.Trail{}
	trail.Follow(a)
	two := state.Entry{}.Append(state.Entry{}.Append(state.BeginParcel(nil, 1)))
	for range 70_000 {
		_, err := a.Apply(batchOf(a, two))
		require.NoError(t, err)
		trail.Follow(a)
	}
	first, sums := trail.Sums(0, 1<<30)
	require.EqualValues(t, 1<<16, first)
	require.Equal(t, []uint32{uint32(trail.Sum)}, sums[140_000-first:])
	require.Equal(t, tob.Position{Instance: 50_000, Offset: 1}, trail.Position(100_000))
}

// released is the head after the parcels of TestFormat.
const released = "01920098930300919394010100010292020003920200cf8e0e60ce659aabd500" +
	"91969302050103920200cf22775e3bd96f68bfc4026263c20303"

// TestFormat pins the bytes of parcels and heads, and the sum. Histories, images and marks hold them.
func TestFormat(t *testing.T) {
	a := recovered(t, &echo{}, &files{})
	for _, parcel := range []string{"\xc1\x01\x02a\x01\x00\x05\x00", "\xc1\x02\x05\x02\x05\x01bc"} {
		_, err := a.Apply(batchOf(a, []byte(parcel)))
		require.NoError(t, err)
	}
	require.Equal(t, "bc", string(a.Head().Sessions[0].Result))
	require.Equal(t, released, hex.EncodeToString(a.Head().Encode()))
}

// FuzzApply applies any payload to any head that can be decoded.
func FuzzApply(f *testing.F) {
	head, err := hex.DecodeString(released)
	require.NoError(f, err)
	f.Add(head, []byte("\xc1\x01\x02a\x01\x00\x05\x00\x05\x02\x05\x02bc"))
	f.Fuzz(func(t *testing.T, head, payload []byte) {
		m := &echo{}
		a, err := state.Recover(config, m, &files{base: state.Base{Next: 1}, image: head})
		if err != nil {
			require.ErrorContains(t, err, "the head of the snapshot")
			return
		}
		outcomes, err := a.Apply(batchOf(a, payload))
		require.NoError(t, err)
		require.LessOrEqual(t, m.applied, len(outcomes))
		require.True(t, len(outcomes) == 0 || bytes.HasPrefix(payload, []byte{0xc1}))
	})
}

// A mark with an owner has a released format, and gives the same head to a build that ignores owners.
func TestAMarkNamesItsOwner(t *testing.T) {
	c, m, f := config, &echo{}, &files{}
	c.Owner = "me"
	a, err := state.Recover(c, m, f)
	require.NoError(t, err)
	for _, step := range []func(){func() { apply(t, a, state.Ticket{}, "") }, func() { open(t, a) }} {
		step()
		require.EqualValues(t, state.Format, m.mark[0])
		require.Equal(t, a.Head(), recovered(t, &echo{mark: m.mark}, &files{head: f.head}).Head())
	}
	c.CheckOwner = func(owner string, _ bool) error { return errors.New(owner) }
	_, err = state.Recover(c, m, f)
	require.EqualError(t, err, "me")
}
