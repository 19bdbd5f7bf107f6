package untyped

import (
	"cmp"
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"reflect"
)

// The image of a map is MessagePack:
//
//	0, mapFormat, the number of entries, then each key and its value, in the order of the keys
//
// A map within a value may have any order. No stream of encoding/gob begins with 0. The image may also have
// notes, as notes.go describes. It then has mapFormat as a wider integer, whose code tells where they are.
const (
	mapFormat      = 1
	notesCarried   = 0xcc // The code of a uint8.
	notesInTrailer = 0xcd // The code of a uint16.
)

// OfMap is machine.MapImage, for a type that has passed CheckMap.
func OfMap[M ~map[K]V, K cmp.Ordered, V any](m M) func(io.Writer) error {
	of := reflect.TypeFor[M]()
	shared := &sharing{}
	t := newTable(of, fmt.Sprintf("a value of %v", of), shared)
	t.carries = true
	if t.copier.plan(t.at) == nil {
		t.unlisted = reflect.ValueOf(maps.Clone(m)) // That is quicker than a list.
	} else {
		t.capture(reflect.ValueOf(m))
	}
	return imageOf([]*table{t}, shared, t.write)
}

// RestoreMap is machine.RestoreMap.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, from io.Reader) error {
	clear(m)
	r := SourceOf(from)
	if mayBeGob(r) {
		if err := gob.NewDecoder(r).Decode(&m); err != nil {
			return fmt.Errorf("machine: the snapshot of a map: expected MapImage or encoding/gob: %w", err)
		}
		return nil
	}
	if err := CheckMap(reflect.TypeFor[M](), false); err != nil {
		return err
	}
	f := newFit(r)
	if err := f.restoreTable(reflect.ValueOf(m), fmt.Sprintf("%T", m), nil); err != nil {
		return err
	}
	return f.checkNames(reflect.TypeFor[M]())
}
