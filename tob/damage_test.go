package tob_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

func TestAnUnreadableInstanceIsRefusedAlone(t *testing.T) {
	e := newEnd(t)
	e.learn(1, noops(3)...)
	e.history.Unreadable = map[register.Instance]bool{2: true}
	for i, want := range []string{"L1+1", "L3+0", "L3+1"} {
		e.Receive(2, tob.Pull{Next: register.Instance(i + 1)})
		require.Equal(t, 1, e.history.Serve())
		require.Equal(t, []string{"p2 UPDATE(" + want + ",next=L4)"}, e.sent())
	}
}

func TestAFeedEndsBeforeAnUnreadableInstance(t *testing.T) {
	p := newPiped(t, 5)
	p.history.Unreadable = map[register.Instance]bool{3: true}
	p.Receive(3, tob.Pull{Next: 1})
	p.write(6)
	require.Equal(t, []string{
		"p3 UPDATE(L1+1,next=L6)", "p3 UPDATE(L2+1,next=L6)", fmt.Sprint("p3 ", register.Write{Instance: 6}),
	}, p.out())
	p.Receive(3, tob.Pull{Next: 2})
	require.Empty(t, p.out(), "the second UPDATE is on its way")
	p.Receive(3, tob.Pull{Next: 3})
	require.Contains(t, p.out(), "p3 UPDATE(L4+0,next=L6)")
	p.Receive(3, tob.Pull{Next: 4})
	require.Contains(t, p.out(), "p3 UPDATE(L5+1,next=L6)")
}

// The leader p2 cannot read instance 1, and p3 cannot read instance 2.
func TestAProcessTakesEachInstanceWhereItIsWhole(t *testing.T) {
	p := following(t)
	update := func() tob.Update {
		whole := []register.Value{batch(stranger(0), uint64(p.Next()), "a")}
		return tob.Update{First: p.Next(), Batches: whole, Next: 99}
	}
	p.heard(3, 99)
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(2, 2, 99))
	p.Receive(2, tob.Update{First: 2, Next: 99})
	_, left := p.LeftBehind()
	require.False(t, left)
	require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(1, 3, 99))
	p.Receive(3, update())
	require.Equal(t, []string{"p2 PULL(L2)"}, p.out())

	p.Receive(2, tob.Update{First: 3, Next: 99})
	require.Equal(t, []string{"p3 PULL(L2)"}, p.beats(1, 3, 99))
	p.Receive(3, tob.Update{First: 3, Next: 99})
	_, left = p.LeftBehind()
	require.True(t, left, "no process can read instance 2")
	require.Contains(t, p.beats(3, 2, 99), "p2 PULL(L2)", "its file may be restored")
	p.Receive(2, update())
	_, left = p.LeftBehind()
	require.False(t, left)
}

func TestANewcomerSkipsNothingAfterARefusal(t *testing.T) {
	e := newEnd(t).rebuild(func(p *tob.Parts) { p.Configurations = tob.Joining(1, p.Limits) })
	e.Receive(2, tob.Update{First: 2, Next: 9})
	e.Receive(2, tob.Base{First: 1, Checkpoint: tob.Checkpoint{Next: 9}})
	require.EqualValues(t, 1, e.Next())
	e.Receive(2, tob.Base{First: 2, Checkpoint: tob.Checkpoint{Next: 9}})
	require.EqualValues(t, 2, e.Next(), "that history does begin there")
}
