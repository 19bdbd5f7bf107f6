package walk

import (
	"context"
	"errors"
	"maps"
	"strings"

	"paxon/internal/items"
	"paxon/kv"
	"paxon/kv/registers"
	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

// acceptor is one start of a process of Registers.
type acceptor struct {
	*node.Registers
	o *operator
}

// change changes a key, or reads it if f is nil. An empty value stands for none.
func (a acceptor) change(ctx context.Context, key string, f func(old string) string) (string, error) {
	var next func(kv.Item) (kv.Item, any)
	if f != nil {
		next = func(old kv.Item) (kv.Item, any) {
			value := f(string(old.Value))
			return kv.Item{Exists: value != "", Value: []byte(value)}, nil
		}
	}
	item, _, err := registers.New(a.Registers).Begin(ctx, key, next)()
	if err == nil && f != nil && item.Exists {
		a.o.numbers.see("version", item.Version)
	}
	return string(item.Value), err
}

// put writes or deletes a cold key. After an error, the key may have either value.
func (a acceptor) put(ctx context.Context, key, value string) error {
	_, err := a.change(ctx, key, func(string) string { return value })
	a.o.mu.Lock()
	defer a.o.mu.Unlock()
	delete(a.o.cold, key)
	if err == nil {
		a.o.cold[key] = value
	}
	return err
}

// set takes a new key each time, so that each write needs both phases.
func (a acceptor) set(ctx context.Context, client string, value []byte) error {
	return a.put(ctx, a.o.newName(client+" "), string(value))
}

func (a acceptor) write(ctx context.Context, payload []byte) (tob.Position, error) {
	list, err := a.change(ctx, listKey, func(old string) string { return old + " " + valueOf(payload) })
	return tob.Position{Instance: register.Instance(strings.Count(list, " "))}, err
}

func (a acceptor) read(ctx context.Context) (view, error) {
	list, err := a.change(ctx, listKey, nil)
	return listed(strings.Fields(list)), err
}

// backup also judges OW1 for the cold keys.
func (a acceptor) backup(ctx context.Context) (*saved, error) {
	found := map[string]string{}
	b, err := saveItems(ctx, backup.Quorum, func(see seeing) error {
		return items.Each(ctx, a.Registers, func(key string, item kv.Item) error {
			found[key] = string(item.Value)
			return see(key, item)
		})
	})
	b.cold = maps.Clone(a.o.cold)
	for key, value := range b.cold {
		if err == nil && found[key] != value {
			fail(OneOrder, "the backup has %.20q at %s: expected %.20q", found[key], key, value)
		}
	}
	return b, err
}

func (acceptor) Node() *node.Node               { return nil }
func (acceptor) hasState(context.Context) bool  { return true }
func (acceptor) truncate(context.Context) error { return errors.ErrUnsupported }
