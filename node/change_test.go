package node

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
)

// A call that cannot be done yet is tried again, until its context ends.
func TestRetried(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var posted []func()
	post := func(call func()) bool {
		posted = append(posted, call)
		return true
	}
	tries := 0
	retried(ctx, post, func(again func()) {
		if tries++; tries == 3 {
			cancel()
		}
		again()
	})
	for range 10 {
		if len(posted) > 0 {
			call := posted[0]
			posted = posted[1:]
			call()
		}
	}
	require.Equal(t, 3, tries)
}

func TestAProgramOwnsTheValuesOfRegisters(t *testing.T) {
	c := newRegistersCluster(t, nil)
	for _, r := range c.running {
		r.Watch(func(_ string, s caspaxos.State) { clear(s.Value) })
	}
	given := []byte("value")
	scribble := caspaxos.Func(func(s caspaxos.State) caspaxos.Next { clear(s.Value); return caspaxos.Next{} })
	for _, change := range []caspaxos.Change{caspaxos.Set{Value: given}, scribble, nil, caspaxos.Append{}} {
		o, err := c.running[1].Change(c.ctx, "k", change)
		require.NoError(t, err)
		require.Equal(t, "value", string(o.State.Value))
		clear(o.State.Value)
		clear(given)
	}
	s, err := c.running[2].Read(c.ctx, "k")
	require.NoError(t, err)
	require.Equal(t, "value", string(s.Value))
}

func TestSharedValuesAreNoCopies(t *testing.T) {
	c := newRegistersCluster(t, func(c *RegistersConfig) { c.SharedValues = true })
	given := []byte("value")
	o, err := c.running[1].Change(c.ctx, "k", caspaxos.Set{Value: given})
	require.NoError(t, err)
	require.Same(t, &given[0], &o.State.Value[0])
}

func TestABufferIsFreeWhileItsChangeWaits(t *testing.T) {
	c := newRegistersCluster(t, nil)
	c.close(2, 3)
	given := []byte("value")
	var ends []func() (caspaxos.Outcome, error)
	for key, change := range map[string]caspaxos.Change{
		"a": caspaxos.Set{Value: given}, "b": caspaxos.Initialise{Value: given},
		"c": caspaxos.Append{Value: given}, "d": caspaxos.CompareAndSet{Value: given},
	} {
		ends = append(ends, c.running[1].Begin(c.ctx, key, change))
	}
	clear(given)
	c.open(2, 3)
	for _, end := range ends {
		o, err := end()
		require.NoError(t, err)
		require.Equal(t, "value", string(o.State.Value))
	}
}

// Without a quorum a change waits. It must not overwrite what others write after its caller has given up.
func TestAChangeEndsWithItsCaller(t *testing.T) {
	c := newRegistersCluster(t, nil)
	c.close(2, 3)
	r, late := c.running[1], caspaxos.Set{Value: []byte("late")}
	ctx, cancel := context.WithCancel(c.ctx)
	awaited, unawaited := r.Begin(ctx, "k", late), r.Begin(ctx, "k", late)
	require.NoError(t, r.Submit(ctx, "submitted", late, nil))
	cancel()
	_, err := awaited()
	require.ErrorIs(t, err, context.Canceled)

	c.open(2)
	for key, exists := range map[string]bool{"k": false, "submitted": true} {
		o, err := r.Change(c.ctx, key, caspaxos.Read{})
		require.NoError(t, err)
		require.Equal(t, exists, o.State.Exists, key)
	}
	_, err = unawaited()
	require.ErrorIs(t, err, context.Canceled, "a change that was left out is no success")
}
