package commuting

import (
	"context"
	"iter"

	"paxon/kv"
	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
	"paxon/seasons/generalized"
	"paxon/tob"
)

// Items calls see with each item that exists, until see fails. Each item is at least as new as at the call.
// The context bounds only the wait for a quorum.
func (e *Engine) Items(ctx context.Context, see func(key string, item kv.Item) error) error {
	if _, err := e.execute(ctx, ctx, command{kind: list}); err != nil {
		return err
	}
	return existing(e.replica.all(), see)
}

func existing(items map[string]kv.Item, see func(key string, item kv.Item) error) error {
	for key, item := range items {
		if !item.Exists {
			continue
		}
		if err := see(key, item); err != nil {
			return err
		}
	}
	return nil
}

// Salvage is Items of a stopped process. It reads the log, and not the votes for single commands. So it may
// lack a change that the process has acknowledged, but not yet delivered.
func Salvage(s *node.Survivor, see func(key string, item kv.Item) error) error {
	r := newReplica()
	if err := machine.SalvageFollower(context.Background(), s, r); err != nil {
		return err
	}
	return existing(r.delivered, see)
}

// restoredBatch is about the length of a batch in a restored history.
const restoredBatch = 256 << 10

// Restore prepares the empty directory of a process with a history that sets some items. All processes must
// get the same items in the same order. The error is that of node.RestoreHistory.
func Restore(config node.Config, recovery generalized.Recovery, items iter.Seq2[backup.Item, error]) error {
	v, err := compose(recovery)
	if err != nil {
		return err
	}
	config.Composition = &v
	return node.RestoreHistory(config, 1, func(yield func(register.Value, error) bool) {
		var batch register.Value
		m := tob.Broadcast{Client: tob.Client{Process: 1}} // No start has the incarnation 0.
		for item, err := range items {
			if err != nil {
				yield(nil, err)
				return
			}
			m.Sequence++
			c := command{kind: set, key: item.Key, version: item.Version, value: string(item.Value)}
			m.Payload = c.encode()
			if batch = tob.AppendFrame(batch, m); len(batch) < restoredBatch {
				continue
			}
			if !yield(batch, nil) {
				return
			}
			batch = nil
		}
		if yield(batch, nil) {
			// Founders compare where their histories end. So this empty batch keeps out those of a build
			// without a floor, which would repeat versions.
			yield(nil, nil)
		}
	})
}
