package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
)

func TestCopiesWithoutStorageSayWhatToDo(t *testing.T) {
	copies := seasons.CopiesOf[int](seasons.Host{})
	for _, use := range []func(){
		func() { copies.Put(1, 1, nil) }, func() { copies.Forget(1) }, func() { copies.Stored(nil) },
	} {
		found, _ := sim.Guard(use)
		require.ErrorContains(t, found, "add seasons.StableStorage to the Needs")
	}
}
