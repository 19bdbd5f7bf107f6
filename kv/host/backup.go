package host

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"sync"
	"time"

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
// The versions in the backup are raised: see backup.Raise.
func (p *Process) Backup(ctx context.Context, w io.Writer) (backup.Summary, error) {
	return p.backups.take(ctx, w)
}

func (b *backups) take(ctx context.Context, w io.Writer) (backup.Summary, error) {
	b.taking.Lock()
	defer b.taking.Unlock()
	return backup.Write(ctx, w, b.header, func(to *backup.Writer) error {
		out := raising{to: to}
		err := b.items(ctx, func(key string, item kv.Item) error {
			if v, err := kv.Decode(item.Value); err == nil && v.TTL > 0 {
				v.TTL, v.Mark = b.expiry.RemainingUnseen(key, item), b.expiry.Mark()
				item.Value = v.Encode()
			}
			return out.add(key, item)
		})
		if err != nil || out.used {
			return err
		}
		version, err := b.freshVersion(ctx)
		if err != nil {
			return err
		}
		return out.add(placeholder(version))
	})
}

// freshVersion returns the version that a new key would get. No engine tells it without a change.
func (b *backups) freshVersion(ctx context.Context) (version uint64, err error) {
	key, item := placeholder(0)
	err = items.Patiently(ctx, 0, func(ctx context.Context) error {
		b.engine.Begin(ctx, key, func(kv.Item) (kv.Item, any) { return item, nil })
		gone, _, err := b.engine.Begin(ctx, key, func(kv.Item) (kv.Item, any) { return kv.Item{}, nil })()
		version = gone.Version
		return err
	})
	return version, err
}

// raising writes the items of a backup, each with a version far above its own. Clients keep the versions that
// the store gives out after the backup, so a restored store must not repeat them.
type raising struct {
	to   *backup.Writer
	used bool
}

func (r *raising) add(key string, item kv.Item) error {
	r.used = true
	return r.to.Item(backup.Item{Key: key, Version: backup.Raise(item.Version), Value: item.Value})
}

// placeholder returns the only item in the backup of an empty store. A restore, by any build, continues above
// the highest version that it finds. The item expires at once.
func placeholder(version uint64) (key string, item kv.Item) {
	value := kv.Value{TTL: time.Millisecond}
	return "\x00paxon:version", kv.Item{Exists: true, Version: version, Value: value.Encode()}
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
		out := raising{to: to}
		if err := salvageItems(ctx, s, out.add); err != nil || out.used {
			return err
		}
		return out.add(placeholder(1))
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
			return commuting.Restore(c.broadcast(), recovery, dated(b))
		}
		if c.onRegisters() {
			return node.RestoreRegisters(c.registers(), dated(b))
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
