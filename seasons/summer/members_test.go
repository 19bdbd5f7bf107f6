package summer_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons/summer"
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
	r.Survey(1, func(h register.Held) { held = h })
	r.Poll()
	require.Equal(t, []string{"0: read L20", "0: read L20"}, s.took())
	require.Equal(t, []uint64{3}, s.forgets)
	s.run(0)
	require.EqualValues(t, 20, held.Gap)
}

// moving is a cluster of p1 with disk 0, and its next configuration, which has disk 1 from instance 3 on.
func moving() (before, after tob.Configuration) {
	before = tob.Configuration{
		From: 1, Members: []process.ID{1}, Limits: tob.Agreed{Window: 2},
		Disks: make([]process.SharedDisk, 1),
	}
	after = before
	after.Epoch, after.From = 1, 3
	after.Disks = []process.SharedDisk{{State: process.DiskLeaving}, {Name: "new"}}
	return before, after
}

// The old disk never answers again.
func TestAPollLeavesTheDisksThatItHasGuessed(t *testing.T) {
	before, after := moving()
	s, d := newShelf(1, 2), &delivered{current: before, latest: before}
	s.put(1, 3, 2, register.Copy{Read: k(1, 2)})
	r := newRegisters(s, false)
	r.Follow(d)
	r.At(2).Read(k(1, 1), new(outcome).read)
	r.Poll()
	d.set(before, after)
	var held register.Held
	r.Survey(3, func(h register.Held) { held = h })
	r.Poll()
	s.run(1)
	require.EqualValues(t, 3, held.Gap)
	require.EqualValues(t, 3, r.Highest())
}

// Permission has found no block of instance 3 on the old disk. That says nothing of the new one.
func TestPermissionRetrievesNothingFromOtherDisks(t *testing.T) {
	before, after := moving()
	s, d := newShelf(1, 2), &delivered{current: before, latest: before}
	s.put(1, 3, 1, register.Copy{Read: k(1, 1), Written: k(1, 1), Value: value("old")})
	r := summer.NewRegisters(1, s, register.Config{Window: 2, Permission: true})
	r.Follow(d)
	var o outcome
	r.At(1).Write(k(1, 1), value("v"), o.write)
	s.run(0)
	require.True(t, r.At(1).Permitted())
	d.set(before, after)
	r.At(3).Read(k(2, 1), o.read)
	s.run(1)
	require.Equal(t, "old", o.value)
}
