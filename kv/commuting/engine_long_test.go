//go:build long

package commuting_test

import (
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/kvtest"
	"paxon/node"
	"paxon/seasons/generalized"
)

// TestRestart counts at one key: with all processes, without the leader, and after all have restarted.
func TestRestart(t *testing.T) {
	const each = 20
	increment := func(item kv.Item) (kv.Item, any) {
		n, _ := strconv.Atoi(string(item.Value))
		return kv.Item{Exists: true, Value: []byte(strconv.Itoa(n + 1))}, n
	}
	count := func(at []*commuting.Engine) {
		var group sync.WaitGroup
		for _, e := range at {
			group.Go(func() {
				for range each {
					_, _, err := e.Change(t.Context(), "n", increment)
					assert.NoError(t, err)
				}
			})
		}
		group.Wait()
	}
	for _, recovery := range []generalized.Recovery{generalized.Centered, generalized.Unique} {
		c := open(t, recovery)
		count(c.all[:])
		require.NoError(t, c.all[0].Close())
		_, err := c.all[0].Read(t.Context(), "n")
		require.ErrorIs(t, err, node.ErrClosed)
		count(c.all[1:])
		c.stop(t)
		c.start(t)
		count(c.all[:])
		item, err := c.Read(t.Context(), "n")
		require.NoError(t, err)
		assert.Equal(t, strconv.Itoa(8*each), string(item.Value))
	}
}

func TestConformance(t *testing.T) {
	kvtest.Run(t, func(t *testing.T) kv.Engine {
		t.Helper()
		return open(t, generalized.TwoRoundTrips)
	})
}
