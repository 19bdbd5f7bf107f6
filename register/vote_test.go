package register_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/register"
)

// Several values may be offered in one fast round.
func TestACopyVotesOnceInARound(t *testing.T) {
	e := newEnd(t)
	var stored []string
	vote := func(l register.Instance, number uint64, v string) {
		note := func() { stored = append(stored, v) }
		e.Vote(l, round(number, 2), register.Round{}, register.Value(v), note)
		e.disk.ForceAll()
	}
	e.Settle(5)
	vote(4, 2, "settled")
	vote(105, 2, "beyond the window")
	vote(5, 2, "first")
	vote(5, 2, "second")
	vote(5, 1, "lower")
	vote(104, 2, "last")
	require.Equal(t, []string{"first", "last"}, stored)
}

func TestAWiderWindowAdmitsTwoOfItsLengths(t *testing.T) {
	for _, row := range []struct {
		window uint64
		last   register.Instance
	}{{60, 100}, {70, 140}} {
		e := newRuled(t, func(c *register.Config) {
			c.Window, c.WindowOf = 60, func(register.Instance) uint64 { return row.window }
		})
		require.True(t, e.Receive(2, register.Read{Instance: row.last, Round: round(1, 2)}), row)
		require.False(t, e.Receive(2, register.Read{Instance: row.last + 1, Round: round(1, 2)}), row)
	}
}

func TestHeldHasThoseBelowItsGapAndThoseBeyond(t *testing.T) {
	held := register.Held{Gap: 2, Beyond: []register.Instance{4}}
	for l, has := range []bool{true, true, false, false, true, false} {
		require.Equal(t, has, held.Has(register.Instance(l)), l)
	}
}

func TestOnlyARefusalOfTheCurrentReadAllEndsIt(t *testing.T) {
	p := newPromiser(fake.NewDisk[register.Promise]())
	m, ends := readAll(2, 2, 1), 0
	p.Read(m.Round, m.From, func(bool, register.Round) { ends++ })
	p.Receive(2, register.NackReadAll{To: readAll(2, 1, 1), Higher: round(9, 2)})
	require.Zero(t, ends)
	p.Receive(2, register.NackReadAll{To: m, Higher: round(9, 2)})
	require.Equal(t, 1, ends)
}

func TestARepeatedReadAllIsNotPromisedAgain(t *testing.T) {
	p := newPromiser(fake.NewDisk[register.Promise]())
	p.Receive(2, readAll(1, 1, 2))
	p.disk.ForceAll()
	require.Len(t, p.links.Take(), 1)
	p.Receive(2, readAll(1, 1, 2))
	p.disk.ForceAll()
	require.Empty(t, p.links.Take())
}
