package host_test

import (
	"strconv"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/ordered"
	"paxon/kv/registers"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons/generalized"
)

// closingEngine is an engine on a node.
type closingEngine interface {
	kv.Engine
	Node() *node.Node
	Close() error
}

// unforcedStore starts three processes of an engine that never fsync. The map has their latest starts.
func unforcedStore(t *testing.T, engine string) (*nodetest.Cluster, map[process.ID]kv.Engine) {
	t.Helper()
	at := map[process.ID]kv.Engine{}
	config := nodetest.Config{Configure: func(_ process.ID, c *node.Config) { c.Storage.Unforced = true }}
	config.Open = func(c node.Config) (_ *node.Node, err error) {
		var e closingEngine
		if engine == "ordered" {
			e, err = ordered.Open(machine.Config{Node: c})
		} else {
			e, err = commuting.Open(c, generalized.TwoRoundTrips)
		}
		require.NoError(t, err)
		t.Cleanup(func() { _ = e.Close() }) // The error says that the test has killed it.
		at[c.Process] = e
		return e.Node(), nil
	}
	if engine == "registers" {
		config.OpenRegisters = func(c node.RegistersConfig) (*node.Registers, error) {
			require.True(t, c.Storage.Unforced)
			r, err := node.OpenRegisters(c)
			at[c.Process] = registers.New(r)
			return r, err
		}
	}
	return nodetest.New(t, config), at
}

// All processes are killed right after an acknowledgement. The process that has given it stays down.
func TestWithoutFsyncsAKillLosesNothing(t *testing.T) {
	for _, engine := range []string{"registers", "ordered", "generalized"} {
		t.Run(engine, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const keys = 10
				c, at := unforcedStore(t, engine)
				for key := range keys {
					_, _, err := at[1].Change(t.Context(), strconv.Itoa(key), func(kv.Item) (kv.Item, any) {
						return kv.Item{Exists: true, Value: []byte("v")}, nil
					})
					require.NoError(t, err)
				}
				c.Kill()
				c.Start(2, 3)
				for key := range keys {
					item, err := at[2].Read(t.Context(), strconv.Itoa(key))
					require.NoError(t, err)
					require.True(t, item.Exists, "key %d", key)
				}
			})
		})
	}
}
