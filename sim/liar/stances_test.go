package liar

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/register/proven"
	"paxon/retransmit"
)

// Only another liar sends a vote without a proof.
func TestALiarIgnoresANewViewThatItCannotRead(t *testing.T) {
	net := fake.NewNet[retransmit.Packet](1, 4)
	s := flatter(forging{&Forger{Net: net, others: []process.ID{2}}, &dice{}})
	m := proven.NewView{View: 2, Changes: []proven.ViewChange{{Votes: []proven.Vote{{Instance: 1}}}}}
	require.NotPanics(t, func() { s.hear(2, m) })
	require.Empty(t, net.Take())
}
