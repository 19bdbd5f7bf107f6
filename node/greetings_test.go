package node

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/process"
)

// Two greetings with different directories may both pass Recognize, before either is stored.
func TestOnlyTheFirstDirectoryOfAPeerIsMet(t *testing.T) {
	_, n := lonely(t, nil)
	var c link.Config
	n.host.Guard.Rules().Install(&c)
	require.NoError(t, c.Met(4, "first", link.Start{}))
	require.ErrorIs(t, c.Met(4, "other", link.Start{}), link.ErrUnknown)
	require.NoError(t, c.Met(4, "first", link.Start{}))
}

func TestAStrangerNeedsALaterEpochAnIDAndAnAddress(t *testing.T) {
	_, n := lonely(t, nil)
	a := attached[*admission](t, n)
	address, refusal := newRelay(t).Address(), "is not among the peers"
	require.ErrorContains(t, a.admitStranger(4, link.Introduction{Address: address}), refusal)
	require.ErrorContains(t, a.admitStranger(4, link.Introduction{Epoch: 1}), refusal)
	later := link.Introduction{Epoch: 1, Address: address}
	require.ErrorContains(t, a.admitStranger(MaxID+1, later), refusal)
	require.NoError(t, a.admitStranger(MaxID, later))
}

func TestOnlyPossibleDirectoriesOfAGreetingCount(t *testing.T) {
	told := map[process.ID]string{0: "a", 1: "b", 2: "", 3: strings.Repeat("c", maxDirectory), MaxID + 1: "d"}
	i := link.Introduction{Directories: told}
	require.Equal(t, map[process.ID]string{1: "b"}, toldDirectories(i))
	for p := range process.ID(MaxProcesses + 1) {
		told[p+1] = "e"
	}
	require.Empty(t, toldDirectories(i))
}
