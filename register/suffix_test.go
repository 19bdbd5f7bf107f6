package register_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// promiser is p1 of three processes, with a Suffix.
type promiser struct {
	*register.Suffix
	registers register.Array
	links     *fake.Links
	disk      *fake.Disk[register.Promise]
}

func newPromiser(disk *fake.Disk[register.Promise]) promiser {
	links := fake.NewLinks(1, 3)
	s := register.NewSuffix(retransmit.For[register.SuffixMessage](links.Links), disk, nil)
	c := register.Config{
		Members: func(register.Instance) []process.ID { return links.All() }, Ahead: 16, Promised: s.Promised,
	}
	copies := register.NewCrashStop(retransmit.For[register.Message](links.Links), c)
	return promiser{s, s.Over(copies, c), links, disk}
}

func readAll(from register.Instance, number uint64, p process.ID) register.ReadAll {
	return register.ReadAll{From: from, Round: register.Round{Number: number, Process: p, Incarnation: 1}}
}

func TestPromiseIsDurableAndNeverShrinks(t *testing.T) {
	p := newPromiser(fake.NewDisk[register.Promise]())
	first, second := readAll(3, 1, 2), readAll(7, 2, 3)
	p.Receive(2, first)
	p.Receive(3, second)
	require.Empty(t, p.links.Take(), "before the fsync")
	p.disk.ForceAll()
	require.Len(t, p.links.Take(), 2)

	p = newPromiser(p.disk)
	p.Receive(2, first)
	for _, l := range []register.Instance{2, 3} {
		p.registers.Receive(2, register.Write{Instance: l, Round: first.Round, Value: register.Value("x")})
	}
	require.Equal(t, []process.Message{
		register.NackReadAll{To: first, Higher: second.Round},
		register.AckWrite{Instance: 2, Round: first.Round},
		register.NackWrite{Instance: 3, Round: first.Round, Higher: second.Round},
	}, p.links.Stubborn(2))
}

func TestOnlyTheLatestReadAllIsAnswered(t *testing.T) {
	p := newPromiser(fake.NewDisk[register.Promise]())
	p.registers.Forget(9) // As after a restart: the votes below are gone.
	p.Receive(2, readAll(1, 1, 2))
	p.disk.ForceAll()
	latest := readAll(1, 3, 2)
	for _, m := range []register.ReadAll{readAll(1, 2, 2), latest, readAll(1, 1, 2), readAll(0, 4, 2)} {
		p.Receive(2, m)
	}
	p.disk.ForceAll()
	require.Equal(t, []process.Message{register.AckReadAll{To: latest, Unused: 9}}, p.links.Stubborn(2))
}

func TestReadAllNeedsAQuorumOfItsOwnAnswers(t *testing.T) {
	p := newPromiser(fake.NewDisk[register.Promise]())
	for _, m := range register.SuffixMessages() {
		require.True(t, p.Receive(2, m), "a zero message")
	}
	m, committed := readAll(2, 2, 1), false
	p.Read(m.Round, m.From, func(ok bool, _ register.Round) { committed = ok })
	p.Receive(2, register.AckReadAll{To: m, Unused: 5})
	p.Receive(2, register.AckReadAll{To: m, Unused: 5})
	p.Receive(3, register.AckReadAll{To: readAll(2, 1, 1), Unused: 1})
	require.False(t, committed || p.Empty(5))
	p.Receive(3, register.AckReadAll{To: m, Unused: 1})
	require.True(t, committed && p.Empty(5))
	require.False(t, p.Empty(4))
	require.Empty(t, p.links.Stubborn(2))
}
