package state_test

import (
	"encoding/hex"
	"io"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/process"
	"paxon/tob"
)

func parcelWith(entries ...state.Entry) []byte {
	parcel := state.BeginParcel(nil, 1)
	for _, e := range entries {
		parcel = e.Append(parcel)
	}
	return parcel
}

// recorder is an echo that keeps its commands.
func recorder(got *[]state.Command) *echo {
	m := &echo{}
	m.all = func(b *state.Batch) {
		for b.Next() {
			*got = append(*got, b.Command())
		}
		m.mark = b.Mark()
	}
	return m
}

// versioned is an applier of p1 with a version.
func versioned(t *testing.T, version uint32, askers int, m state.Machine, f *files) wary {
	t.Helper()
	c := config
	c.Version, c.Askers, c.Digests = version, askers, func() bool { return true }
	a, err := state.Recover(c, m, f)
	require.NoError(t, err)
	return wary{a, t}
}

func TestTheEntriesWithAKind(t *testing.T) {
	require.Equal(t, "c101"+"038000010878"+"0180000208"+"018000030a"+"0180000403"+"0180000501",
		hex.EncodeToString(parcelWith(state.InTerm(7, []byte("x")), state.Claim(7),
			state.Stamp(time.Unix(0, 9)), state.Rise(2), state.AskDigest())))
}

// An earlier build reads such an entry as one with this ticket, and finds no session.
func asEarlier(e state.Entry) state.Entry {
	ticket := state.Ticket{Nonce: uint64(e.Kind), Sequence: e.Number + 1}
	return state.Entry{Ticket: ticket, Command: e.Command}
}

func TestBeforeTheFirstRiseTheHeadIsThatOfAnEarlierBuild(t *testing.T) {
	m := &echo{}
	now, earlier := versioned(t, 1, 2, m, &files{}), versioned(t, 1, 2, m, &files{})
	both := func(from process.ID, e state.Entry) {
		now.hear(from, parcelWith(e))
		earlier.hear(from, parcelWith(asEarlier(e)))
	}
	for _, e := range []state.Entry{
		state.Claim(0), state.InTerm(0, nil), state.InTerm(1, nil), state.Stamp(time.Unix(1, 0)),
		state.AskDigest(), state.Rise(9),
	} {
		both(4, e)
	}
	both(process.FirstClientKey, state.Rise(9))
	for w, rise := range map[wary]state.Entry{now: state.Rise(9), earlier: asEarlier(state.Rise(9))} {
		w.hear(2, state.Ask(0))
		batch := tob.AppendFrame(nil, tob.Broadcast{
			Client: tob.Client{Process: 3, Incarnation: 1, Born: 1}, Sequence: 1, Payload: state.Ask(0),
		})
		_, err := w.Apply(tob.AppendFrame(batch, tob.Broadcast{
			Client: tob.Client{Process: 4, Incarnation: 2, Born: 1}, Sequence: 1, Payload: parcelWith(rise),
		}))
		require.NoError(t, err)
		require.True(t, w.Full())
		require.EqualValues(t, state.WaryFormat, w.Head().Encode()[0])
	}
	require.Equal(t, earlier.Head(), now.Head())
	require.Zero(t, m.applied)

	both(2, state.Rise(1))
	both(3, state.Rise(0))
	require.Equal(t, state.Agreed{Since: now.Next()}, now.Head().Agreed)
	require.Zero(t, earlier.Head().Agreed, "no ticket passes for a kind")
	require.NotEqual(t, earlier.Head().Sum, now.Head().Sum, "the earlier build must stop")
}

func TestOnlyTheHolderSendsInItsTerm(t *testing.T) {
	var got []state.Command
	w := versioned(t, 0, 0, recorder(&got), &files{})
	own := func(e state.Entry) state.Status { return w.hear(1, parcelWith(e))[0].Status }
	own(state.Rise(0))
	require.Equal(t, state.Fenced, own(state.InTerm(0, nil)))
	require.Equal(t, state.Applied, own(state.Claim(0)))
	require.Equal(t, state.Applied, own(state.InTerm(1, nil)))
	w.hear(2, parcelWith(state.InTerm(1, nil), state.Claim(1), state.InTerm(2, nil), state.Entry{}))
	for _, late := range []state.Entry{state.InTerm(1, nil), state.InTerm(2, nil), state.Claim(1)} {
		require.Equal(t, state.Fenced, own(late))
	}
	require.Len(t, got, 3)
	require.Equal(t, []uint64{1, 2, 0}, []uint64{got[0].Term, got[1].Term, got[2].Term})
}

func TestADurableMachineThatIsTooOldStopsBetweenInstances(t *testing.T) {
	var got []state.Command
	m, f := recorder(&got), &files{}
	w := versioned(t, 1, 0, m, f)
	for range 2 {
		_, err := w.Apply(batchOf(w.Applier, parcelWith(state.Rise(2), state.Entry{})))
		require.Equal(t, &state.TooOldError{Version: 1, InForce: 2, At: tob.Position{Instance: 1, Offset: 1}},
			err)
	}
	_, err := state.Recover(config, m, f)
	require.ErrorContains(t, err, "version 2 is in force")
	versioned(t, 2, 0, m, f).hear(2, parcelWith(state.Rise(1), state.Entry{}))
	require.Len(t, got, 2)
	require.Equal(t, []uint32{0, 2}, []uint32{got[0].Version, got[1].Version})
}

func TestTheHeadOfFormat4(t *testing.T) {
	const path = "testdata/head4.hex"
	w := versioned(t, 3, 2, &echo{}, &files{})
	w.hear(2, parcelWith(state.Rise(3)))
	w.hear(1, parcelWith(state.Rise(2), state.Stamp(time.Unix(5, 0)), state.Claim(0)))
	w.hear(2, parcelWith(state.Stamp(time.Unix(9, 0))))
	if *pin {
		require.NoError(t, os.WriteFile(path, hex.AppendEncode(nil, w.Head().Encode()), 0o644))
	}
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	stored, err := hex.AppendDecode(nil, text)
	require.NoError(t, err)
	require.Equal(t, stored, w.Head().Encode())
	require.EqualValues(t, state.AgreedFormat, stored[0])

	var got []state.Command
	w = versioned(t, 3, 2, recorder(&got), &files{base: state.Base{Next: 4}, image: stored})
	w.hear(1, parcelWith(state.InTerm(1, nil), state.Rise(3)))
	w.hear(3, parcelWith(state.Stamp(time.Unix(7, 0)), state.Entry{}))
	require.Equal(t, []state.Command{
		{Bytes: []byte{}, At: tob.Position{Instance: 4}, Time: time.Unix(5, 0).UTC(), Version: 2, Term: 1},
		{Bytes: []byte{}, At: tob.Position{Instance: 5, Offset: 1}, Time: time.Unix(7, 0).UTC(), Version: 3},
	}, got)
}

// digester has the number of its commands as its digest.
type digester struct{ echo }

func (m *digester) Digest() uint64 { return uint64(m.applied) }

// unwritable has images that fail.
type unwritable struct{ echo }

func (*unwritable) Snapshot() (state.Image, error) { return nil, io.ErrShortWrite }

func TestADigestIsOfTheEndOfItsInstance(t *testing.T) {
	for m, want := range map[state.Machine]state.Digest{
		&digester{}: {At: tob.Position{Instance: 1, Offset: 2}, Sum: 2}, &unwritable{}: {},
	} {
		w, trail := versioned(t, 0, 0, m, &files{}), state.Trail{}
		trail.Follow(w.Applier)
		w.hear(2, parcelWith(state.Entry{}, state.AskDigest(), state.Entry{}))
		w.hear(2, parcelWith(state.Entry{}))
		trail.Follow(w.Applier)
		require.Equal(t, want, trail.Digest)
	}
}

func TestARewindReplacesOneTime(t *testing.T) {
	now, ahead := state.Stamp(time.Unix(0, 5)), time.Unix(0, 9)
	require.Equal(t, "c101018000060a", hex.EncodeToString(parcelWith(state.Rewind(ahead))))
	for _, askers := range []int{0, 1} {
		w := versioned(t, 0, askers, &echo{}, &files{})
		w.hear(1, parcelWith(state.Rise(0), state.Stamp(ahead)))
		sum := w.Head().Sum
		w.hear(1, parcelWith(state.Rewind(ahead)))
		w.hear(1, parcelWith(now, state.Rewind(time.Unix(0, 8))))
		require.EqualValues(t, 9, w.Head().Agreed.Time, "it needs a stamp, and the time that it replaces")
		if w.hear(1, parcelWith(now, state.Rewind(ahead))); askers > 0 {
			require.EqualValues(t, 9, w.Head().Agreed.Time, "a liar could send it")
		} else {
			require.EqualValues(t, 5, w.Head().Agreed.Time)
			require.NotEqual(t, sum, w.Head().Sum, "a build that skips it must stop")
		}
	}
}
