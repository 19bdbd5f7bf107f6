package digest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// configured is the message of a process whose next instance is next.
func configured(epoch uint64, from, next register.Instance, members ...process.ID) Configured {
	return Configure(tob.Configuration{Epoch: epoch, From: from, Members: members}, next)
}

func TestDG5Configured(t *testing.T) {
	for name, x := range map[string]struct {
		a, b Configured
		at   register.Instance
	}{
		"a founder and a newcomer":  {configured(0, 1, 9, 1), configured(0, 1, 5), 0},
		"one has not yet the edit":  {configured(0, 1, 9, 1), configured(1, 25, 10, 2), 0},
		"one lags by two edits":     {configured(1, 25, 30, 2), configured(3, 70, 90, 4), 0},
		"both wait for an edit":     {configured(1, 25, 10, 2), configured(1, 25, 20, 2), 0},
		"one has skipped an edit":   {configured(0, 1, 40, 1), configured(1, 25, 90, 2), 25},
		"one skips a pending edit":  {configured(0, 1, 10, 1), configured(1, 25, 10, 2), 10},
		"one epoch, other members":  {configured(1, 25, 10, 2), configured(1, 25, 90, 3), 25},
		"one epoch, another start":  {configured(1, 25, 90, 2), configured(1, 60, 90, 2), 60},
		"a later epoch comes first": {configured(2, 25, 30, 2), configured(1, 60, 90, 2), 60},
	} {
		var a, b Configurations
		a.Hear(2, x.a, x.b)
		b.Hear(1, x.b, x.a)
		require.Equal(t, []register.Instance{x.at, x.at}, []register.Instance{a.With(2), b.With(1)}, name)
		a.Hear(2, x.b, x.b)
		require.Zero(t, a.With(2), name)
	}
}

func TestDG3OutvotedByOneConfiguration(t *testing.T) {
	own, theirs, third := configured(0, 1, 90), configured(1, 25, 90, 2), configured(1, 25, 90, 3)
	var c Configurations
	hear := func(from process.ID, told Configured, knows bool) []process.ID {
		told.Differs = knows
		c.Hear(from, own, told)
		by, _ := c.Outvoted([]process.ID{1, 2, 3})
		return by
	}
	require.Nil(t, hear(2, theirs, true))
	require.Nil(t, hear(4, theirs, true), "no member")
	require.Nil(t, hear(3, third, true))
	require.Nil(t, hear(3, theirs, false))
	require.Equal(t, []process.ID{2, 3}, hear(3, theirs, true))
}
