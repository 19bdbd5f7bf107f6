package host

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/process"
)

// Without the items, KEYS and SCAN would return a backlog of expired keys.
func TestEachEngineShowsTheItemsOfAListing(t *testing.T) {
	for _, name := range []string{DefaultEngine, OrderedEngine, "generalized"} {
		p, err := Open(Config{
			Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Log: "error",
			Dir: t.TempDir(), Redis: "127.0.0.1:0", Engine: name, AutoInit: true,
		})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, p.Close()) })
		engine, shows := p.engine.Engine.(kv.ItemLister)
		require.True(t, shows, name)
		want := map[string]kv.Item{}
		for i := range 3 {
			key := strconv.Itoa(i)
			want[key], _, err = engine.Change(t.Context(), key, func(kv.Item) (kv.Item, any) {
				return kv.Item{Exists: true, Value: []byte(key)}, nil
			})
			require.NoError(t, err)
		}
		shown := map[string]kv.Item{}
		keys, _, err := engine.ListItems(t.Context(), 0, 100, func(key string, item kv.Item) {
			shown[key] = item
		})
		require.NoError(t, err)
		require.Len(t, keys, len(want), name)
		require.Equal(t, want, shown, name)
	}
}
