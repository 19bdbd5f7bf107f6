package summer_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// delivered is configurations that the test sets.
type delivered struct {
	current, latest tob.Configuration
	changed         func()
}

func (d *delivered) Current() tob.Configuration { return d.current }
func (d *delivered) Latest() tob.Configuration  { return d.latest }
func (d *delivered) Subscribe(changed func())   { d.changed = changed }

func (d *delivered) set(current, latest tob.Configuration) {
	d.current, d.latest = current, latest
	d.changed()
}

// The founders have removed the blocks of instance 1 without a fence. A survey would find it vacant.
func TestANewcomerReadsNothingFromBeforeItsAdmission(t *testing.T) {
	s, d := newShelf(4, 1), &delivered{}
	r := newRegisters(s, false)
	r.Follow(d)
	var held register.Held
	r.Survey(1, func(h register.Held) { held = h })
	r.Poll()
	r.Forget(3)
	before := tob.Configuration{Epoch: 1, From: 5, Members: []process.ID{1}, Limits: tob.Agreed{Window: 4}}
	added := before
	added.Epoch, added.From, added.Learners = 2, 20, []process.ID{4}
	d.set(before, added)
	require.Empty(t, s.took())
	require.Empty(t, s.forgets)

	d.set(added, added) // By a BASE, so the history is still to be copied.
	r.Poll()
	require.Equal(t, []string{"0: read L20", "0: read L20"}, s.took())
	require.Equal(t, []uint64{3}, s.forgets)
	s.run(0)
	require.EqualValues(t, 20, held.Gap)
}
