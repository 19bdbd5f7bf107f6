package untyped

import (
	"fmt"
	"hash/fnv"
	"io"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
)

// The image of a struct is MessagePack:
//
//	0, "struct", structFormat, a fingerprint, the frame, the number of tables, then each path and its table
//
// A table is the image of a map that has entries and ordered keys, and is a field of the struct or of a
// struct within it. Its path is the list of the fields' names. The frame is all the rest: the struct with
// empty maps in place of the tables, as the only value in the image of a map. So the entries of a large state
// are written and read one by one, and all checks of a map's values hold for the struct too.
//
// A digest has 0 as its fingerprint.
const (
	structMark   = "\x00\xa6struct"
	structFormat = 1
)

// OfStruct is machine.StructImage. The state is a pointer that has passed CheckStruct.
func OfStruct(state any) func(io.Writer) error {
	of, shared := reflect.TypeOf(state).Elem(), &sharing{}
	shared.note(reflect.ValueOf(state), "the struct "+of.String())
	rest := reflect.New(of).Elem()
	assign(rest, reflect.ValueOf(state).Elem())
	var tables []*table
	var paths [][]string
	for _, own := range mapsOf(of) {
		if t := own.takeFrom(rest, shared); t != nil {
			tables, paths = append(tables, t), append(paths, own.path)
		}
	}
	frame := newTable(frameOf(of), "the state", shared)
	frame.digested = makeMaps // A map that a build has added is nil at some replicas, and empty at others.
	single := reflect.MakeMap(frame.of)
	single.SetMapIndex(reflect.ValueOf(0), rest)
	frame.capture(single)
	all := append([]*table{frame}, tables...)
	return imageOf(all, shared, func(w sink) error { return writeStruct(w, frame, tables, paths) })
}

func frameOf(s reflect.Type) reflect.Type { return reflect.MapOf(reflect.TypeFor[int](), s) }

func writeStruct(w sink, frame *table, tables []*table, paths [][]string) error {
	e := newEncoder(w.Writer)
	var types uint64
	if !w.digest {
		types = fingerprint(frame.at.Type)
	}
	_ = e.EncodeMulti(msgpack.RawMessage(structMark), structFormat, types) // Flush repeats an error.
	if err := frame.write(w); err != nil {
		return err
	}
	_ = e.Encode(len(tables))
	for i, t := range tables {
		_ = e.Encode(paths[i])
		if err := t.write(w); err != nil {
			return err
		}
	}
	return w.Flush()
}

// The second look at each entry, which fit.go describes, almost doubles the time of a restore. It can only
// find something if the types have changed. So the image of a struct has a hash of its types.

// fingerprint hashes the kinds and the stored names within a type. Names in Go do not count.
func fingerprint(t reflect.Type) uint64 {
	hash := fnv.New64a()
	say := func(words ...any) { _, _ = fmt.Fprintln(hash, words...) } // A hash never fails.
	var describe func(t reflect.Type)
	numbers := map[reflect.Type]int{}
	describe = func(t reflect.Type) {
		switch n, met := numbers[t]; {
		case met:
			say("again", n)
		case hasOwnEncoding(t), flattensForEver(t):
			say("coded")
		case t.Kind() == reflect.Struct:
			numbers[t] = len(numbers)
			l := layoutOf(t)
			say("struct", l.isArray, len(l.written))
			for _, at := range l.written {
				say(at.name)
				describe(at.field.Type)
			}
		case hasElem(t):
			numbers[t] = len(numbers)
			say(t.Kind())
			if isMap(t) {
				describe(t.Key())
			}
			describe(t.Elem())
		case t.Kind() == reflect.Int, t.Kind() == reflect.Uint:
			say(t.Kind(), t.Bits())
		default:
			say(t.Kind())
		}
	}
	describe(t)
	return hash.Sum64()
}
