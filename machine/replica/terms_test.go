package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
)

// A Restore that fails leaves the applier without a state, and so without a term.
func TestATermThatIsGivenUpWithoutAStateHasNoSecondJob(t *testing.T) {
	w := newWorking(nil)
	w.part.stances.incarnation = 1
	w.progress.Agreed = state.Agreed{Since: 1, Term: state.Term{Number: 7, Holder: 1, Incarnation: 1}}
	var terms []uint64
	tell := func(term uint64) { terms = append(terms, term) }
	w.part.Campaign(tell)
	valid := w.progress
	w.progress = state.Progress{}
	w.part.Withdraw()
	w.progress = valid
	w.part.Campaign(tell)
	require.Equal(t, []uint64{7}, terms)
}
