package registers_test

import (
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/kv"
	"paxon/kv/registers"
	"paxon/node"
	"paxon/process"
)

// The observers are at the acceptor p2, and at the mere proposer p3. Neither sees a value of any key.
func TestAnObserverOutlastsACollection(t *testing.T) {
	all := openProcesses(t, true, func(c *node.RegistersConfig) {
		c.Prepare = caspaxos.Quorums{Among: []process.ID{1, 2}, Least: 2}
		c.Accept = c.Prepare
		c.Options = new(caspaxos.DefaultOptions())
		c.Options.Limits.Collect = 10 * time.Millisecond
	})
	acceptor := kv.NewExpiry(valueless{registers.New(all[1])}, time.Minute, logrus.New())
	proposer := kv.NewExpiry(registers.New(all[2]), time.Minute, logrus.New())
	observers := map[*kv.Observer]bool{
		acceptor.Observe("deleted"): true, acceptor.Observe("never set"): false,
		proposer.Observe("deleted"): true, proposer.Observe("untouched"): false,
	}
	change := func(key string, c caspaxos.Change) {
		_, err := all[0].Change(t.Context(), key, c)
		require.NoError(t, err)
	}
	change("deleted", caspaxos.Set{})
	change("deleted", caspaxos.Delete{})
	change("never set", caspaxos.Delete{}) // It leaves a promise, which is collected by way of a tombstone.
	require.Eventually(t, func() bool {
		s, err := all[1].Status(t.Context())
		return err == nil && s.Copies == 0
	}, time.Minute, time.Millisecond)
	for o, existed := range observers {
		require.Equal(t, existed, o.ExistedAfter(0))
	}
}

// The three changes share a round, because they wait together for a quorum.
func TestADeletionHasAVersionWithinItsRound(t *testing.T) {
	e := registers.New(openProcesses(t, true)[0])
	e.Begin(t.Context(), "k", func(kv.Item) (kv.Item, any) { return kv.Item{Exists: true}, nil })
	e.Begin(t.Context(), "k", func(kv.Item) (kv.Item, any) { return kv.Item{}, nil })
	_, found, err := e.Begin(t.Context(), "k", func(i kv.Item) (kv.Item, any) { return i, i.Version })()
	require.NoError(t, err)
	require.NotZero(t, found)
}

// valueless reports no values, as if each had shared a round with its deletion.
type valueless struct{ kv.Engine }

func (v valueless) Watch(see func(string, kv.Item)) {
	v.Engine.Watch(func(key string, item kv.Item) {
		if !item.Exists {
			see(key, item)
		}
	})
}
