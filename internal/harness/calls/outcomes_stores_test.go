package calls_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"

	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/ordered"
	engine "paxon/kv/registers"
	"paxon/machine"
	"paxon/node"
	"paxon/seasons/generalized"
)

// grow appends a byte to a value.
func grow(item kv.Item) (next kv.Item, result any) {
	return kv.Item{Exists: true, Value: slices.Concat(item.Value, []byte{1})}, nil
}

func growFirst(items []kv.Item) (next []kv.Item, result any) {
	first, _ := grow(items[0])
	return []kv.Item{first}, nil
}

func sceneOfEngine(ctx context.Context, e kv.Engine, interrupt func(*trial, func())) scene {
	return scene{
		prepare: func(tr *trial) (any, []any) {
			keys := []string{tr.mark}
			return e, []any{tr.mark, keys, grow, growFirst, []kv.Step{{Keys: keys, Change: growFirst}}}
		},
		interrupt: interrupt,
		effects: func(tr *trial) int {
			synctest.Wait()
			return len(must(e.Read(ctx, tr.mark)).Value)
		},
	}
}

func openRegistersEngine(t *testing.T) scene {
	t.Helper()
	r := startRegisters(t)
	return sceneOfEngine(t.Context(), engine.New(r), holdingRegisters(t.Context(), r))
}

func openOrderedEngine(t *testing.T) scene {
	t.Helper()
	_, e := start(t, func(c node.Config) (*ordered.Engine, error) {
		return ordered.Open(machine.Config{Node: c})
	})
	return sceneOfEngine(t.Context(), e, holdingNode(e.Node()))
}

func openCommutingEngine(t *testing.T) scene {
	t.Helper()
	_, e := start(t, func(c node.Config) (*commuting.Engine, error) {
		return commuting.Open(c, generalized.TwoRoundTrips)
	})
	return sceneOfEngine(t.Context(), e, holdingNode(e.Node()))
}
