package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
)

func TestNoTwoChildrenGetOneAddress(t *testing.T) {
	same := []reply{{Addresses: []string{"a:1", "a:2"}}, {Addresses: []string{"a:2", "a:3"}}}
	apart := []reply{{Addresses: []string{"a:1"}}, {Addresses: []string{"b:1"}}}
	answers := [][]reply{same, apart}
	got, err := disjoint(func() ([]reply, error) {
		next := answers[0]
		answers = answers[1:]
		return next, nil
	})
	require.NoError(t, err)
	require.Equal(t, apart, got)

	_, err = disjoint(func() ([]reply, error) { return same, nil })
	require.ErrorContains(t, err, "expected none twice")
}

func TestMembersOnOtherMachinesAreToldOfARoundTrip(t *testing.T) {
	var c Config
	require.Zero(t, c.tripOfMembers(3))
	c.Machines = make([]Machine, 3)
	require.Positive(t, c.tripOfMembers(3), "the drivers would keep their pipelines for loopback")
	require.Equal(t, seasons.DefaultOptions(), seasons.OptionsFor(c.tripOfMembers(3)))
	c.RoundTrip = func(int, int) time.Duration { return time.Second }
	require.Equal(t, time.Second, c.tripOfMembers(3))
}
