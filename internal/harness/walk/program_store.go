package walk

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"

	"paxon/kv"
	"paxon/kv/ordered"
	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

// A write appends its value to one key, and one of a Flood fills another.
const listKey, payloadKey = "list", "payload"

// stores is the subject Store. It is the engine without package kv/host, whose server needs a real port.
type stores struct {
	Setting
	given *numbers
}

type store struct {
	*ordered.Engine
	given *numbers
}

func (s stores) open(c node.Config) (program, error) {
	e, err := ordered.Open(s.replicated(c))
	return store{e, s.given}, err
}

func (s stores) restore(ctx context.Context, c node.Config, b *saved) (err error) {
	if !c.Join {
		_, err = backup.Read(ctx, b.reader(), func(r *backup.Reader) error {
			return ordered.Restore(ctx, s.replicated(c), r.Items())
		})
	}
	return err
}

func (stores) salvage(ctx context.Context, s *node.Survivor) (*saved, error) {
	return saveItems(ctx, backup.Directory, func(see seeing) error { return ordered.Salvage(ctx, s, see) })
}

func (s store) backup(ctx context.Context) (*saved, error) {
	return saveItems(ctx, backup.Quorum, func(see seeing) error { return s.Items(ctx, see) })
}

type seeing = func(key string, item kv.Item) error

func saveItems(ctx context.Context, source backup.Source, each func(seeing) error) (*saved, error) {
	s := &saved{content: listed(nil)}
	h := backup.Header{
		Kind: backup.Store, Source: source, Cluster: clusterName, Process: 1, Variant: "ordered",
	}
	summary, err := backup.Write(ctx, &s.file, h, func(to *backup.Writer) error {
		return each(func(key string, item kv.Item) error {
			if key == listKey {
				s.content = listed(strings.Fields(string(item.Value)))
			}
			return to.Item(backup.Item{Key: key, Version: item.Version, Value: item.Value})
		})
	})
	s.cluster = summary.Header.Name(clusterName)
	return s, err
}

func (s store) write(ctx context.Context, payload []byte) (tob.Position, error) {
	after, _, err := s.ChangeAll(ctx, []string{listKey, payloadKey}, func(now []kv.Item) ([]kv.Item, any) {
		longer := slices.Concat(now[0].Value, []byte(" "+valueOf(payload)))
		if len(payload) < floodBytes {
			return []kv.Item{{Exists: true, Value: longer}, now[1]}, nil
		}
		// A command has only the bytes that change, so spaces would fill no history.
		filler := bytes.Repeat([]byte(valueOf(payload)), len(payload)/2)[:len(payload)]
		return []kv.Item{{Exists: true, Value: longer}, {Exists: true, Value: filler}}, nil
	})
	if err != nil {
		return tob.Position{}, err
	}
	s.given.see("version", after[0].Version)
	return tob.Position{Instance: register.Instance(strings.Count(string(after[0].Value), " "))}, nil
}

func (s store) read(ctx context.Context) (view, error) {
	item, err := s.Read(ctx, listKey)
	return listed(strings.Fields(string(item.Value))), err
}

func (store) truncate(context.Context) error { return errors.ErrUnsupported }

func (s store) hasState(ctx context.Context) bool { return stateful(s.Status(ctx)) }

func (s store) set(ctx context.Context, client string, value []byte) error {
	_, _, err := s.Change(ctx, client, setTo(value))
	return err
}

// setTo returns the change that gives a key a value. Nil deletes the key.
func setTo(value []byte) func(kv.Item) (kv.Item, any) {
	return func(kv.Item) (kv.Item, any) { return kv.Item{Exists: value != nil, Value: value}, nil }
}
