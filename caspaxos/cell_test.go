package caspaxos

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
)

// A proposer remembers a register at rest if the copy has just the state that it wrote last.
func TestRemember(t *testing.T) {
	const self, life = process.ID(1), process.Incarnation(2)
	now := &Standing{Configuration: Configuration{Epoch: 3}, Age: 4}
	wrote := register.Round{Number: 5, Process: self, Incarnation: life<<process.TurnBits | 3}
	state := State{Version: 7, Exists: true, Value: []byte("x")}
	at := func(change func(c *register.Copy)) register.Copy {
		c := register.Copy{Written: wrote, Value: state.Encode()}
		change(&c)
		return c
	}
	for name, of := range map[string]struct {
		copy   register.Copy
		valid  bool
		number uint64
	}{
		"written last": {at(func(*register.Copy) {}), true, 5},
		"prepared before": {at(func(c *register.Copy) {
			c.Read = register.Round{Number: 5, Process: self, Incarnation: life<<process.TurnBits | 2}
		}), true, 5},
		"promised since": {at(func(c *register.Copy) {
			c.Read = register.Round{Number: 6, Process: 2}
		}), false, 6},
		"by another": {at(func(c *register.Copy) { c.Written.Process = 2 }), false, 5},
		"by an earlier incarnation": {at(func(c *register.Copy) {
			c.Written.Incarnation = 1<<process.TurnBits | 9
		}), false, 5},
		"an earlier state": {at(func(c *register.Copy) { c.Value = State{Version: 6}.Encode() }), false, 5},
		"a later number":   {at(func(c *register.Copy) { c.Written.Number = 8 }), false, 8},
	} {
		c := &cell{key: "k", held: true}
		c.keep(of.copy)
		*c.knows(now) = cache{5, true, 3, 4, state}
		c.remember(self, life, now)
		c.sleep()
		knew := c.knew
		k := *c.knows(now)
		require.Equal(t, of.number, k.number, name)
		require.Equal(t, of.valid, k.valid, name)
		if of.valid {
			require.Equal(t, cache{5, true, 3, 4, state}, k, name)
		}
		require.Positive(t, knew, name)
		require.Zero(t, c.knew, name)
	}
}

// The memory of a register at rest holds no longer than the promise of its copies.
func TestRememberedTerm(t *testing.T) {
	const turn = 1<<process.TurnBits | 3
	wrote := register.Copy{Written: register.Round{Number: 5, Process: 1, Incarnation: turn}}
	state := State{Version: 7}
	wrote.Value = state.Encode()
	for _, later := range []Standing{
		{Configuration: Configuration{Epoch: 3}, Age: 5},
		{Configuration: Configuration{Epoch: 4}, Age: 4},
	} {
		now := &Standing{Configuration: Configuration{Epoch: 3}, Age: 4}
		c := &cell{key: "k", held: true}
		c.keep(wrote)
		*c.knows(now) = cache{5, true, 3, 4, state}
		c.remember(1, 1, now)
		require.Equal(t, cache{number: 5}, *c.knows(&later))
	}
}

// A copy that changes at rest takes with it what the proposer knew.
func TestChangedAtRest(t *testing.T) {
	const turn = 1<<process.TurnBits | 3
	wrote := register.Copy{Written: register.Round{Number: 5, Process: 1, Incarnation: turn}}
	now := &Standing{Configuration: Configuration{Epoch: 3}, Age: 4}
	state := State{Version: 7}
	wrote.Value = state.Encode()
	c := &cell{key: "k", held: true}
	c.keep(wrote)
	*c.knows(now) = cache{5, true, 3, 4, state}
	c.remember(1, 1, now)
	promised := c.copy()
	promised.Read = register.Round{Number: 9, Process: 2}
	c.keep(promised)
	require.Equal(t, cache{number: 9}, *c.knows(now))
}

// The copy that a cell keeps is the one that was put.
func TestCopyKept(t *testing.T) {
	for _, written := range []register.Round{
		{Number: 5, Process: 1, Incarnation: 1 << 20},
		{Number: 1<<32 + 5, Process: 1, Incarnation: 1 << 20},
		{Number: 5, Process: 1<<16 + 1, Incarnation: 1 << 20},
	} {
		before, after := written, written
		before.Incarnation--
		after.Incarnation++
		for _, read := range []register.Round{
			{},
			written,
			before,
			after,
			{Number: 4, Process: 2, Incarnation: 7},
			{Number: 6, Process: 2, Incarnation: 7},
		} {
			for _, permitted := range []bool{false, true} {
				kept := register.Copy{
					Read: read, Written: written, Value: register.Value("x"), Permitted: permitted,
				}
				c := &cell{}
				c.keep(register.Copy{Read: register.Round{Number: 9}})
				c.keep(register.Copy{Written: register.Round{Number: 1 << 33, Process: 1}, Permitted: true})
				c.keep(kept)
				require.Equal(t, kept, c.copy())
			}
		}
	}
}
