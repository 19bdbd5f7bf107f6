package state_test

import (
	"encoding/hex"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/process"
)

// restored has the first image of a cluster whose backup is of term 7.
func restored() *files {
	head := state.Head{Agreed: state.Agreed{Since: 1, Term: state.Term{Number: 7}}}
	return &files{base: state.Base{Next: 4}, image: head.Restored(4).Encode()}
}

func proposal(number uint64) []byte { return parcelWith(state.ProposeFloor(number)) }

func TestTheFirstProposalSettlesTheFloor(t *testing.T) {
	var got []state.Command
	w := versioned(t, 0, 0, recorder(&got), restored())
	require.True(t, w.AwaitsFloor())
	w.hear(2, proposal(500))
	require.False(t, w.AwaitsFloor())
	w.hear(3, proposal(900))
	w.hear(1, parcelWith(state.Claim(7), state.Entry{}))
	require.EqualValues(t, 501, w.Head().Agreed.Term.Number)
	require.Len(t, got, 1)
	require.EqualValues(t, 500, got[0].Floor)
}

func TestAClusterThatIsNotRestoredIgnoresProposals(t *testing.T) {
	e := state.ProposeFloor(500)
	now, earlier := versioned(t, 0, 0, &echo{}, &files{}), versioned(t, 0, 0, &echo{}, &files{})
	now.hear(2, parcelWith(e))
	earlier.hear(2, parcelWith(asEarlier(e)))
	require.Equal(t, earlier.Head().Encode(), now.Head().Encode())
}

func TestALiarNeitherRaisesNorLowersNorPrecedesTheFloor(t *testing.T) {
	for lie, want := range map[uint64]uint64{0: 500, 1 << 63: 600} {
		var got []state.Command
		w := versioned(t, 0, 2, recorder(&got), restored())
		for range 3 {
			w.hear(4, proposal(lie))
			w.hear(process.FirstClientKey, proposal(lie))
		}
		w.hear(2, proposal(500))
		w.hear(4, parcelWith(state.Claim(7), state.Entry{}, state.Entry{Ticket: state.Ticket{Nonce: 5}}))
		require.Empty(t, got)
		require.Equal(t, state.Term{Number: 7}, w.Head().Agreed.Term)
		w.hear(3, proposal(600))
		w.hear(4, proposal(1<<63+1))
		require.Equal(t, state.Floor{Number: want}, w.Head().Floor)
	}
}

func TestTheHeadOfFormat5(t *testing.T) {
	const path = "testdata/head5.hex"
	w := versioned(t, 0, 2, &echo{}, restored())
	w.hear(2, proposal(500))
	w.hear(3, proposal(600))
	if *pin {
		require.NoError(t, os.WriteFile(path, hex.AppendEncode(nil, w.Head().Encode()), 0o644))
	}
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	stored, err := hex.AppendDecode(nil, text)
	require.NoError(t, err)
	require.Equal(t, stored, w.Head().Encode())
	require.EqualValues(t, state.FloorFormat, stored[0])
	require.Equal(t, "c101018000070a", hex.EncodeToString(proposal(9)))

	w = versioned(t, 0, 2, &echo{}, &files{base: state.Base{Next: 6}, image: stored})
	w.hear(1, proposal(700))
	require.Equal(t, state.Floor{Number: 600}, w.Head().Floor)
}
