package host

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

// The answer to LIST shows the phase of a change of membership, and how many values are rewritten.
func TestListedProgress(t *testing.T) {
	s := node.RegistersStatus{
		Process: 1, Configuration: caspaxos.Initial([]process.ID{1}), Copies: 7,
		Addresses: map[process.ID]string{1: "a:1"},
	}
	require.Equal(t, []string{"epoch 1", "target ", "member 1 a:1 here"}, listed(s))
	s.Phase, s.Scanned = caspaxos.PhaseScanning, 3
	require.Equal(t, []string{
		"epoch 1", "target ", "phase scanning", "rewritten 3 of 7", "member 1 a:1 here",
	}, listed(s))
}

// Released clients would take "retired 1 2 3" for a process.
func TestTheRetiredNumbersAreOneWord(t *testing.T) {
	c := tob.Configuration{Epoch: 9, Members: []process.ID{4}, Retired: []process.ID{1, 2, 3}}
	lines := listedOrdered(node.Status{Process: 4, Address: "a:1", Configuration: c})
	require.Equal(t, []string{"epoch 9", "target ", "member 4 a:1 here", "retired 1,2,3"}, lines)
}
