package host

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"sync"

	"paxon/internal/items"
	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/ordered"
	"paxon/kv/redis"
	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
)

// seeing takes the items of a backup.
type seeing = func(key string, item kv.Item) error

// backups takes the backups of a running process, one at a time.
type backups struct {
	header backup.Header
	engine engine
	expiry *kv.Expiry

	taking   sync.Mutex
	transfer transfers
}

func newBackups(c Config, engine engine, expiry *kv.Expiry) *backups {
	_, snapshot := engine.Engine.(*ordered.Engine)
	return &backups{engine: engine, expiry: expiry, header: backup.Header{
		Kind: backup.Store, Source: backup.Quorum, Cluster: c.Cluster, Process: c.Process,
		Variant: cmp.Or(c.Engine, DefaultEngine), Snapshot: snapshot,
	}}
}

// Backup writes all items, each with the rest of its time to live. It needs a quorum, and has every change
// that was acknowledged before the call. With the engine ordered, all items are of one moment. With the
// others, each is of a moment during the call. Restore begins a new cluster on it.
//
// Each item has a new version in the backup, which the store has not given out.
func (p *Process) Backup(ctx context.Context, w io.Writer) (backup.Summary, error) {
	return p.backups.take(ctx, w)
}

func (b *backups) take(ctx context.Context, w io.Writer) (backup.Summary, error) {
	b.taking.Lock()
	defer b.taking.Unlock()
	return backup.Write(ctx, w, b.header, func(to *backup.Writer) error {
		return b.items(ctx, func(key string, item kv.Item) error {
			if v, err := kv.Decode(item.Value); err == nil && v.TTL > 0 {
				v.TTL, v.Mark = b.expiry.RemainingUnseen(key, item), b.expiry.Mark()
				item.Value = v.Encode()
			}
			return add(to, key, item)
		})
	})
}

// add writes an item with a new version. The old one may not be its own: a survivor can have voted for a
// change that the cluster has replaced by another. And a build without a floor counts on from these versions.
func add(to *backup.Writer, key string, item kv.Item) error {
	return to.Item(backup.Item{Key: key, Version: backup.Floor(item.Version), Value: item.Value})
}

// items calls see with each item that exists.
func (b *backups) items(ctx context.Context, see seeing) error {
	if whole, ok := b.engine.Engine.(interface {
		Items(ctx context.Context, see seeing) error
	}); ok {
		return items.Patiently(ctx, 0, func(ctx context.Context) error { return whole.Items(ctx, see) })
	}
	return items.Each(ctx, b.engine.replica.(*node.Registers), see)
}

// Owns reports whether a stopped process is one of a store, or may be.
func Owns(s *node.Survivor) bool { return engineOf(s.Identity.Variant) != "" }

// Salvage is Process.Backup for a stopped process. Changes that the others have decided without it are
// missing. It holds all items in memory, as the process did.
func Salvage(ctx context.Context, s *node.Survivor, w io.Writer) (backup.Summary, error) {
	h := s.Header(backup.Store)
	h.Variant = engineOf(s.Identity.Variant)
	h.Snapshot = h.Variant == OrderedEngine
	return backup.Write(ctx, w, h, func(to *backup.Writer) error {
		return salvageItems(ctx, s, func(key string, item kv.Item) error { return add(to, key, item) })
	})
}

func salvageItems(ctx context.Context, s *node.Survivor, see seeing) error {
	switch engineOf(s.Identity.Variant) {
	case "":
		return fmt.Errorf("the directory is of %q: expected one of a store", s.Identity.Variant)
	case OrderedEngine:
		return ordered.Salvage(ctx, s, see)
	case DefaultEngine:
		all, err := s.Items()
		for i := 0; err == nil && i < len(all); i++ {
			err = see(all[i].Key, kv.Item{Exists: true, Version: all[i].Version, Value: all[i].Value})
		}
		return err
	}
	return commuting.Salvage(s, see)
}

// Restore prepares the empty directory of a process for a new cluster with the items of a backup. The engine
// must be named, and may be another than before. The rules and the errors are those of node.Restore.
//
// The Logger gets a warning if the backup has a spread set, and the process lacks SplitCommands.
func Restore(ctx context.Context, c Config, r io.Reader) (backup.Summary, error) {
	if err := cmp.Or(node.CheckFounder(c.Join), c.Check()); err != nil {
		return backup.Summary{}, err
	}
	return backup.Read(ctx, r, func(b *backup.Reader) error {
		if err := b.Header().Admit(backup.Store, c.Cluster); err != nil {
			return err
		}
		if c.Engine == "" {
			return missingEngine(fmt.Sprintf("missing, for a backup of the engine %.40q", b.Header().Variant))
		}
		if recovery, ok := recoveryOf(c.Engine); ok {
			return commuting.Restore(c.broadcast(), recovery, c.warnOfSpread(dated(b)))
		}
		if c.onRegisters() {
			return node.RestoreRegisters(c.registers(), c.warnOfSpread(dated(b)))
		}
		return ordered.Restore(ctx, machine.Config{Node: c.broadcast()}, joined(dated(b)))
	})
}

// dated yields the items of a backup. A running process has stored what remained of each TTL, so that counts
// from the backup on. Earlier builds have not put that time into the values.
func dated(b *backup.Reader) iter.Seq2[backup.Item, error] {
	h := b.Header()
	return func(yield func(backup.Item, error) bool) {
		for item, err := range b.Items() {
			if v, _ := kv.Decode(item.Value); v.TTL > 0 && h.Source != backup.Directory {
				item.Value = v.Since(h.Taken).Encode()
			}
			if !yield(item, err) {
				return
			}
		}
	}
}

// warnOfSpread yields the items, and names the first sorted set for which the process would refuse commands.
func (c Config) warnOfSpread(all iter.Seq2[backup.Item, error]) iter.Seq2[backup.Item, error] {
	return func(yield func(backup.Item, error) bool) {
		silent := c.SplitCommands || c.Logger == nil
		for item, err := range all {
			if !silent && redis.IsSpread(item.Value) {
				silent = true
				log := c.Logger.WithField("key", fmt.Sprintf("%.200s", item.Key))
				log.Warn("the backup has a sorted set that is spread over several keys, so the store will " +
					"refuse commands such as ZRANGE for it: add splitCommands: true to the file of each " +
					"process before its start")
			}
			if !yield(item, err) {
				return
			}
		}
	}
}

// joined makes one item of each sorted set that has several. The engine ordered keeps no parts.
func joined(all iter.Seq2[backup.Item, error]) iter.Seq2[backup.Item, error] {
	return func(yield func(backup.Item, error) bool) {
		var j redis.Joiner
		for item, err := range all {
			stored := kv.Item{Exists: true, Version: item.Version, Value: item.Value}
			taken := err == nil && j.Takes(item.Key, stored)
			if !taken && (!yield(item, err) || err != nil) {
				return
			}
		}
		for key, item := range j.Joined() {
			err := checkJoined(key, item)
			if !yield(backup.Item{Key: key, Version: item.Version, Value: item.Value}, err) || err != nil {
				return
			}
		}
	}
}

// checkJoined refuses a set that no command could change afterwards.
func checkJoined(key string, item kv.Item) error {
	v, err := kv.Decode(item.Value)
	if err == nil && len(v.Data) > redis.DefaultValueBytes {
		return fmt.Errorf("the sorted set %.200q has %d bytes: expected at most %d, because the engine "+
			"ordered keeps it as one value: restore with the engine registers and splitCommands, and keep "+
			"that engine, or divide the set there and take another backup",
			key, len(v.Data), redis.DefaultValueBytes)
	}
	return err
}
