package redis

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"paxon/kv"
)

// lister lists some keys, as kv.Engine.List does.
type lister func(ctx context.Context, cursor uint64, count int) (keys []string, next uint64, err error)

// list calls do with all keys, part by part.
func list(ctx context.Context, part lister, do func(keys []string) error) error {
	for cursor := uint64(0); ; {
		keys, next, err := part(ctx, cursor, listCount)
		if err != nil {
			return err
		}
		if err := do(keys); err != nil || next == 0 {
			return err
		}
		cursor = next
	}
}

// listPart is a lister of the keys that the engine has, whether their lifetimes are over or not.
func (c *call) listPart(
	ctx context.Context, cursor uint64, count int,
) (keys []string, next uint64, err error) {
	return c.listItems(ctx, cursor, count, nil)
}

// listItems is listPart. Unless see is nil, a kv.ItemLister calls it. Only FLUSHALL sees the parts of sorted
// sets, to delete them.
func (c *call) listItems(
	ctx context.Context, cursor uint64, count int, see func(key string, item kv.Item),
) (keys []string, next uint64, err error) {
	if err := c.needs(max(c.room.work, count*perKey)); err != nil {
		return nil, 0, err
	}
	c.waits()
	if engine, shows := c.server.config.Engine.(kv.ItemLister); shows && see != nil {
		keys, next, err = engine.ListItems(ctx, cursor, count, see)
	} else {
		keys, next, err = c.server.config.Engine.List(ctx, cursor, count)
	}
	c.goesOn()
	if !c.command.write {
		keys = slices.DeleteFunc(keys, func(key string) bool { return strings.HasPrefix(key, partPrefix) })
	}
	return keys, next, err
}

// listing is the work of one KEYS or SCAN. Like any read, it deletes the keys whose lifetime is over, so that
// all clients agree on them. But it must not wait for a whole backlog of deletions. So it deletes a bounded
// number, and merely leaves out the others.
type listing struct {
	call      *call
	pattern   string
	deletions int      // How many more keys it may delete.
	unsure    []string // The keys that it has listed, although they may be missing.
}

func (c *call) newListing(pattern string) *listing {
	return &listing{call: c, pattern: pattern, deletions: c.server.config.Limits.Pipeline}
}

// part is a lister of the keys that match the pattern, and have not expired. Pass them to confirm.
func (l *listing) part(
	ctx context.Context, cursor uint64, count int,
) (keys []string, next uint64, err error) {
	expiry := l.call.server.config.Expiry
	over, unsure := map[string]bool{}, map[string]bool{}
	listed, next, err := l.call.listItems(ctx, cursor, count, func(key string, item kv.Item) {
		if !item.Exists {
			unsure[key] = true
		} else if expiry.Expired(key, item) {
			over[key] = true
		}
	})
	if err != nil {
		return nil, 0, err
	}
	var due []string
	for _, key := range listed {
		if is, err := l.call.matches(l.pattern, key); err != nil {
			return nil, 0, err
		} else if !is {
			continue
		}
		keys = append(keys, key)
		if unsure[key] {
			l.unsure = append(l.unsure, key)
		}
		if over[key] || expiry.Due(key) {
			due = append(due, key)
		}
	}
	// That a key is due is no reason to leave it out: this process may have missed that it was set again.
	if len(due) <= l.deletions {
		l.deletions -= len(due)
		// A read deletes such a key, unless it was set again.
		err = l.call.readFound(due, func(key string, cur current) { over[key] = !cur.exists })
	}
	return slices.DeleteFunc(keys, func(key string) bool { return over[key] }), next, err
}

// confirmsAtOnce is how many keys confirm reads at a time.
const confirmsAtOnce = 64

// confirm reads the unsure keys, and returns the listed ones without those that are missing or have expired.
// It comes after the last part, because a read waits long while its key is being deleted.
func (l *listing) confirm(keys []string) ([]string, error) {
	if len(l.unsure) == 0 {
		return keys, nil
	}
	config := &l.call.server.config
	lives := make([]bool, len(l.unsure))
	reads, ctx := errgroup.WithContext(l.call.ctx)
	reads.SetLimit(confirmsAtOnce)
	l.call.waits()
	for i, key := range l.unsure {
		reads.Go(func() error {
			item, err := config.Engine.Read(ctx, key)
			lives[i] = item.Exists && !config.Expiry.Expired(key, item)
			return err
		})
	}
	err := reads.Wait()
	l.call.goesOn()
	gone := map[string]bool{}
	for i, key := range l.unsure {
		gone[key] = !lives[i]
	}
	return slices.DeleteFunc(keys, func(key string) bool { return gone[key] }), err
}

// readFound reads keys that a listing has found, and calls see with each value.
func (c *call) readFound(keys []string, see func(key string, cur current)) error {
	if err := c.needsAll(keys); err != nil {
		return err
	}
	return c.beginReads(keys, func(i int, cur current) error {
		see(keys[i], cur)
		return nil
	})()
}
