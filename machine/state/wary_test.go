package state_test

import (
	"encoding/hex"
	"flag"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

var pin = flag.Bool("pin", false, "write testdata/head3.hex")

// wary is an applier of p1 among four processes. It takes the payloads of all as its own.
type wary struct {
	*state.Applier
	t testing.TB
}

func newWary(t testing.TB, m state.Machine, f *files) wary {
	t.Helper()
	c := config
	c.Askers = 2
	a, err := state.Recover(c, m, f)
	require.NoError(t, err)
	return wary{a, t}
}

// hear applies an instance with one payload of a key. Only those of p1 have outcomes.
func (w wary) hear(from process.ID, payload []byte) []state.Outcome {
	client := tob.Client{Process: from, Incarnation: 1, Born: w.Next()}
	m := tob.Broadcast{Client: client, Sequence: 1, Payload: payload}
	outcomes, err := w.Apply(tob.AppendFrame(nil, m))
	require.NoError(w.t, err)
	return outcomes
}

func parcelOf(t state.Ticket, command ...[]byte) []byte {
	return state.Entry{Ticket: t, Command: slices.Concat(command...)}.Append(state.BeginParcel(nil, 1))
}

var secret = state.Secret{7}

func (w wary) open(at process.ID) state.Ticket {
	w.hear(at, parcelOf(state.Ticket{Nonce: 5}, secret.Opening()))
	return state.Ticket{Session: w.Head().Entries, Nonce: 5, Sequence: 1}
}

func (w wary) do(t state.Ticket, command string) state.Outcome {
	return w.hear(1, parcelOf(t, secret.Grant(1), []byte(command)))[0]
}

func TestLiarsAloneMakeNoCut(t *testing.T) {
	f, m := &files{}, &echo{}
	w := newWary(t, m, f)
	for _, from := range []process.ID{4, 4, process.FirstClientKey, process.FirstClientKey + 1} {
		w.hear(from, state.Ask(0))
	}
	w.hear(3, state.Ask(1))
	w.hear(3, state.Ask(0)[:1])
	require.False(t, w.Full())

	w = newWary(t, m, f) // The mark has the ask of p4.
	w.hear(2, state.Ask(0))
	require.True(t, w.Full())
	require.Equal(t, register.Instance(8), w.Head().Wary.Cut)
	w.Pass()
	w.hear(3, state.Ask(0))
	w.hear(4, state.Ask(8))
	require.False(t, w.Full(), "the ask of p3 was late")
}

func TestALiarCannotUseOrDisplaceASession(t *testing.T) {
	f, m := &files{}, &echo{}
	w := newWary(t, m, f)
	ticket := w.open(2)
	first := w.do(ticket, "aaaa")
	require.Equal(t, "aaaa", string(first.Value))

	next := ticket
	next.Sequence++
	for _, grant := range [][]byte{nil, secret.Grant(1), state.Secret{}.Grant(4)} {
		w.hear(4, parcelOf(next, grant, []byte("lie")))
	}
	require.Equal(t, 1, m.applied)

	for range 2 * config.Limits.Sessions {
		w.hear(4, parcelOf(w.open(4), secret.Grant(4), []byte("bbbb")))
		w.hear(4, parcelOf(state.Ticket{Nonce: 1}))
	}
	require.Len(t, w.Head().Wary.Tables[1].Sessions, config.Limits.Sessions)
	require.Equal(t, first, w.do(ticket, "aaaa"))

	sync, done := w.Sync()
	require.NoError(t, sync())
	done()
	w.open(4)
	again := newWary(t, m, f)
	require.Equal(t, w.Head(), again.Head(), "a stored head and a later mark")
	require.Equal(t, first, again.do(ticket, "aaaa"))
}

func TestTheHeadOfFormat3(t *testing.T) {
	const path = "testdata/head3.hex"
	w := newWary(t, &echo{}, &files{})
	ticket := w.open(2)
	first := w.do(ticket, "a")
	w.hear(4, state.Ask(0))
	if *pin {
		require.NoError(t, os.WriteFile(path, hex.AppendEncode(nil, w.Head().Encode()), 0o644))
	}
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	stored, err := hex.AppendDecode(nil, text)
	require.NoError(t, err)
	require.Equal(t, stored, w.Head().Encode())
	require.EqualValues(t, state.WaryFormat, stored[0])

	w = newWary(t, &echo{}, &files{base: state.Base{Next: 4}, image: stored})
	require.Equal(t, first, w.do(ticket, "a"))
	w.hear(3, state.Ask(0))
	require.True(t, w.Full())
}

// FuzzPayloadsOfALiar lets p4 broadcast anything, twice. The session of p2 must stay as it was.
func FuzzPayloadsOfALiar(f *testing.F) {
	f.Add(state.Ask(0))
	f.Add(parcelOf(state.Ticket{Nonce: 1}, secret.Opening()))
	f.Add(parcelOf(state.Ticket{Session: 1, Nonce: 5, Sequence: 2}, secret.Grant(1), []byte("lie")))
	f.Add([]byte("\xc1\x01\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01"))
	f.Fuzz(func(t *testing.T, payload []byte) {
		w := newWary(t, &echo{}, &files{})
		ticket := w.open(2)
		first := w.do(ticket, "a")
		w.hear(4, payload)
		w.hear(4, payload)
		require.False(t, w.Head().Wary.Cut > 0)
		require.Equal(t, first, w.do(ticket, "a"))
		_, err := state.DecodeHead(w.Head().Encode())
		require.NoError(t, err)
	})
}
