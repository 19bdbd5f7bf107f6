package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/machine/state"
	"paxon/process"
	"paxon/tob"
)

// mute is a machine without results, and files without images.
type mute struct {
	state.Machine
	state.Files
}

func (mute) Apply(state.Command) []byte { return nil }
func (mute) Newest() state.Base         { return state.Base{} }

func (w *working) Differs(e *DiffersError) { w.note("differs at ", e.At) }

// newComparing has applied one command in each of the instances 1 to 7. It returns all eight sums.
func newComparing(t *testing.T) (*working, []uint32) {
	t.Helper()
	w := newWorking(nil)
	a, err := state.Recover(state.Config{Order: w.part.tob.Limits, Plain: true}, mute{}, mute{})
	require.NoError(t, err)
	w.trail = state.Trail{}
	w.trail.Follow(a)
	for sequence := range uint64(7) {
		m := tob.Broadcast{Client: tob.Client{Process: 2, Born: 1}, Sequence: sequence + 1}
		_, err := a.Apply(tob.AppendFrame(nil, m))
		require.NoError(t, err)
		w.trail.Follow(a)
	}
	w.progress.Entries = w.trail.Entries
	_, sums := w.trail.Sums(0, 8)
	return w, sums
}

func TestADifferenceIsSearchedPieceByPieceAndToldOnce(t *testing.T) {
	w, own := newComparing(t)
	wrong := Sums{First: 3, Sums: []uint32{own[3], own[4] + 1}}
	w.part.Receive(2, wrong)
	require.Empty(t, w.take(), "no report has shown a difference")

	w.hear(Report{Applied: 8, Entries: 7, Sum: own[7] + 1}, 2)
	w.tick()
	require.Equal(t, []process.ID{2}, receivers[Compare](w))
	w.part.Receive(2, Sums{First: 0, Sums: own[:1]})
	require.Empty(t, w.net.Take(), "the answer has nothing new")
	w.part.Receive(2, Sums{First: 0, Sums: own[:3]})
	require.Equal(t, []fake.Sent[Message]{{To: 2, Message: Compare{2}}}, w.net.Take())
	require.Empty(t, w.take())

	w.part.Receive(2, wrong)
	w.part.Receive(2, wrong)
	require.Equal(t, []string{"differs at 4/0"}, w.take())
}

// A peer that stays ahead would otherwise never be compared.
func TestTheFirstSumOfAPeerWithAStateWaitsForItsComparison(t *testing.T) {
	w, own := newComparing(t)
	w.hear(Report{Sum: own[0] + 1}, 2)
	w.hear(Report{Applied: 7, Entries: 6, Sum: own[6] + 1}, 3)
	w.hear(Report{Applied: 99, Entries: 98}, 3)
	w.tick()
	require.Equal(t, []process.ID{3}, receivers[Compare](w))
}

func TestDifferentResultsNameTheCausesThatLeaveEqualStates(t *testing.T) {
	err := &DiffersError{Process: 1, Peers: []process.ID{2, 3}}
	require.ErrorContains(t, err, "gob")
	require.ErrorContains(t, err, "Config.Version")
}

func TestADifferenceNamesAnotherGo(t *testing.T) {
	for _, states := range []bool{false, true} {
		text := func(first, second string) string {
			built := map[process.ID]string{1: first, 2: second, 3: "go1.28.0"}
			return (&DiffersError{Process: 3, Peers: []process.ID{1, 2}, States: states, Go: built}).Error()
		}
		require.NotContains(t, text("go1.28.0", "go1.28.0"), "Go")
		require.Regexp(t, `p3 is built with go1.28.0, but p2 with go1.27.5, and a new Go .* docs/upgrade.md`,
			text("", "go1.27.5"))
		require.NotContains(t, text("", "go1.28.0"), "Go", "p1 has not greeted")
	}
}
