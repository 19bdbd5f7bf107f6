package commuting_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons/generalized"
)

// distant is three processes in virtual time, whose messages take 10 ms.
type distant struct {
	*nodetest.Cluster
	t  *testing.T
	at map[process.ID]*commuting.Engine
}

func newDistant(t *testing.T) *distant {
	t.Helper()
	d := &distant{t: t, at: map[process.ID]*commuting.Engine{}}
	d.Cluster = nodetest.New(t, nodetest.Config{Open: d.open})
	for _, from := range d.Processes() {
		for _, to := range d.Processes() {
			if from != to {
				d.Delay(from, to, 10*time.Millisecond)
			}
		}
	}
	require.Equal(t, process.ID(1), d.AwaitLeader())
	d.idle()
	return d
}

func (d *distant) open(c node.Config) (*node.Node, error) {
	e, err := commuting.Open(c, generalized.TwoRoundTrips)
	if err != nil {
		return nil, err
	}
	d.t.Cleanup(func() { _ = e.Close() }) // The error says that the test has killed it.
	d.at[c.Process] = e
	return e.Node(), nil
}

func (d *distant) idle() { require.NoError(d.t, wait.For(d.t.Context(), 2*time.Second)) }

func (d *distant) set(id process.ID, key string) {
	d.t.Helper()
	_, _, err := d.at[id].Change(d.t.Context(), key, setBytes(1))
	require.NoError(d.t, err)
}

// collect returns a function for Items and Salvage, which adds each key to a list.
func collect(keys *[]string) func(string, kv.Item) error {
	return func(key string, _ kv.Item) error {
		*keys = append(*keys, key)
		return nil
	}
}

// A change is acknowledged before its delivery. The majority is lost in between, so the delivery never comes.
func TestASurvivorLacksOnlyItsUndeliveredChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDistant(t)
		d.set(1, "of another process")
		d.set(3, "delivered")
		d.idle()
		d.set(3, "undelivered")
		d.Isolate(3)
		d.Kill(1, 2)
		d.idle()
		require.Contains(t, d.at[3].Info()[0].Fields, kv.Field{Name: "undelivered", Value: "1"})
		d.PowerFailure(3)

		s, err := node.OpenSurvivor("p3", storage.Options{FS: d.Files(3)})
		require.NoError(t, err)
		defer s.Close()
		var keys []string
		require.NoError(t, commuting.Salvage(s, collect(&keys)))
		require.ElementsMatch(t, []string{"of another process", "delivered"}, keys)
	})
}

// An undelivered change is lost only with a majority of the directories. A backup with a quorum has it.
func TestAnUndeliveredChangeOutlastsAPowerFailureOfAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDistant(t)
		d.set(3, "undelivered")
		d.PowerFailure()
		d.Start(1, 2)
		var keys []string
		require.NoError(t, d.at[2].Items(t.Context(), collect(&keys)))
		require.Equal(t, []string{"undelivered"}, keys)
	})
}
