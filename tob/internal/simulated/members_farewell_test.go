package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

// givenUp returns a cluster that has added p4, which cannot ask for anything. Remove gives it up.
func givenUp(t *testing.T, variant string) (c *changing, remove func()) {
	t.Helper()
	c = newChanging(t, variant)
	for _, p := range (ids{1, 2, 3}) {
		c.Cut(4, p, true)
	}
	c.edit(1, tob.Edit{Learn: ids{4}})
	c.pass(300 * time.Millisecond)
	require.Empty(t, c.at(4).Configurations.Latest().Members)
	return c, func() { require.Equal(t, ids{4}, c.edit(1, tob.Edit{Remove: ids{4}}).Retired) }
}

func TestANewcomerThatHasAskedForNothingHearsOfItsRemoval(t *testing.T) {
	for _, variant := range editable {
		t.Run(variant, func(t *testing.T) {
			c, remove := givenUp(t, variant)
			remove()
			c.await("p4 knows", c.at(4).Removed)
		})
	}
}

func TestEachRequestOfARetiredNewcomerGetsAFarewell(t *testing.T) {
	for _, request := range []tob.Message{tob.Pull{Next: 1}, tob.Pull{Next: 1000}, tob.PullBase{}} {
		c, remove := givenUp(t, "fall+spring")
		c.crash(4) // It misses the FAREWELL that comes unasked.
		remove()
		c.pass(time.Second)
		c.Start(4)
		c.pass(time.Second)
		require.False(t, c.at(4).Removed())
		c.Call(2, func() { c.at(2).Receive(4, request) })
		c.await("p4 knows", c.at(4).Removed)
	}
}
