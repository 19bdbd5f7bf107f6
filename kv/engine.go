package kv

import "context"

// Item is what an engine keeps at a key.
type Item struct {
	Exists  bool
	Version uint64 // Grows with each change of the key, also over deletions; 0 if the key never existed.
	Value   []byte // Read-only, for the engine and for callers.
}

// Same reports whether a change from i to next changes nothing. Next is the item that the function of a
// Change returns for i. It changes nothing if it is i itself, or if neither exists. New content has
// Version 0, also if its bytes are equal, so engines need not compare values.
func (i Item) Same(next Item) bool {
	return i.Exists == next.Exists && (!i.Exists || i.Version == next.Version)
}

// Engine is a linearizable store of items by key. Its methods are safe for concurrent use.
type Engine interface {
	// Change applies f to the item at key exactly once. It returns the item after the change, and the
	// result of the call of f that took effect. If Item.Same holds for the item that f returns, nothing
	// changes; the item and the result are then as current as those of a Read. Otherwise the engine
	// stores Exists and Value of that item, and sets the version itself.
	//
	// Any goroutine may call f, more than once and with different items, so f must have no side effects.
	//
	// The error is that of ctx, a *TooLargeError, or says why the outcome is unknown or the engine cannot
	// serve. Once ctx has ended, the engine stops calling f. An earlier call's item may still take effect.
	Change(ctx context.Context, key string, f func(Item) (next Item, result any)) (Item, any, error)

	// Begin starts a Change, or a Read if f is nil, and need not wait for its end. Changes of one key take
	// effect in the order of the calls, if each call returned before the next one. The function end waits
	// for the operation, and returns the results of Change or Read. It is called at most once. Without
	// that call the operation continues all the same, until ctx ends.
	Begin(
		ctx context.Context, key string, f func(Item) (next Item, result any),
	) (end func() (Item, any, error))

	// Read returns the item at key.
	Read(ctx context.Context, key string) (Item, error)

	// List returns about count keys that exist, from a cursor on, and the next cursor. A listing begins
	// with cursor 0, and has ended when next is 0. Any other number is a valid cursor, too. A part may
	// have fewer keys, or none, if more would take long. Keys that exist during the whole listing are
	// listed at least once.
	List(ctx context.Context, cursor uint64, count int) (keys []string, next uint64, err error)

	// Watch calls see with each item that this process's copy holds, and later with each item that the
	// copy accepts, decided or not. Keys come in any order. Versions of one key may repeat, or come late.
	// An engine that forgets the version of a deleted key reports the deletion first, or else the zero Item.
	//
	// Watch is called once, before the engine serves. Neither Watch nor see may block. The engine may
	// hold locks while it calls see, so see must not call the engine.
	Watch(see func(key string, item Item))

	// Info returns what the engine reports about itself. The section Keyspace has a field KeyspaceKeys
	// with the approximate number of keys.
	Info() []Section
}

// ItemLister is an Engine that can show the items of listed keys without reading each key. A listing can
// then leave out any number of keys whose TTL has passed.
type ItemLister interface {
	Engine

	// ListItems is List, and calls see for the keys whose items this process has at hand. Each item was
	// current at some moment of the call. It may also return keys of which only a Read can tell whether they
	// exist. For each of those it calls see with an item that does not exist.
	//
	// There may be calls for keys that are not returned. See must not block, or call the engine.
	ListItems(
		ctx context.Context, cursor uint64, count int, see func(key string, item Item),
	) (keys []string, next uint64, err error)
}

// The section of Engine.Info about keys, and its field.
const (
	Keyspace     = "Keyspace"
	KeyspaceKeys = "keys"
)

// Section is a heading with its fields, in what an engine reports about itself.
type Section struct {
	Name   string // Such as "Registers".
	Fields []Field
}

// Field is one line of a Section.
type Field struct{ Name, Value string }
