// Package imaging is StructImage, MapImage and their restores. It chooses between the two formats, and has
// what they share. Package typed is format 2, and package untyped is format 1.
package imaging

import (
	"cmp"
	"hash"
	"io"
	"reflect"

	"paxon/machine/internal/dialect"
	"paxon/machine/internal/typed"
	"paxon/machine/internal/untyped"
)

type image = func(io.Writer) error

// OfStruct is machine.StructImage. The state is a pointer.
func OfStruct(state any) func(io.Writer) error {
	refused := untyped.CheckStruct(state, true)
	if refused == nil {
		keepFirst(state)
	}
	return choose(reflect.TypeOf(state), refused, func() image { return untyped.OfStruct(state) },
		func() image { return typed.OfStruct(state) })
}

// OfMap is machine.MapImage.
func OfMap[M ~map[K]V, K cmp.Ordered, V any](m M) func(io.Writer) error {
	refused := untyped.CheckMap(reflect.TypeFor[M](), true)
	return choose(reflect.TypeFor[*M](), refused, func() image { return untyped.OfMap(m) },
		func() image { return typed.OfMap(m) })
}

// choose captures a state in the format of the current call, unless its type is refused.
func choose(pointer reflect.Type, refused error, first, second func() image) image {
	call := dialect.Current()
	call.Used.Store(true)
	if refused != nil {
		return func(io.Writer) error { return refused }
	}
	if !call.Typed || typed.NeedsMsgpack(pointer) {
		return first()
	}
	call.UsedTyped.Store(true)
	write := second()
	return func(w io.Writer) error {
		if _, digest := w.(hash.Hash); !digest {
			call.Buffered.Store(true)
		}
		return write(w)
	}
}

// RestoreStruct is machine.RestoreStruct. The state is a pointer.
func RestoreStruct(state any, from io.Reader) error {
	if err := untyped.CheckStruct(state, false); err != nil {
		return err
	}
	first := firstState(state)
	empty(reflect.ValueOf(state).Elem())
	r, isTyped := after(from, typed.StructMark)
	if isTyped {
		return typed.RestoreStruct(state, first, r)
	}
	return untyped.RestoreStruct(state, first, r)
}

// RestoreMap is machine.RestoreMap.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, from io.Reader) error {
	r, isTyped := after(from, typed.MapMark)
	if !isTyped {
		return untyped.RestoreMap(m, r)
	}
	if err := untyped.CheckMap(reflect.TypeFor[M](), false); err != nil {
		return err
	}
	clear(m)
	return typed.RestoreMap(m, r)
}

// after reads the mark of format 2. If the reader begins in another way, the result still has all its bytes.
func after(from io.Reader, mark string) (rest io.Reader, isTyped bool) {
	call, r := dialect.Current(), untyped.SourceOf(from)
	call.Used.Store(true)
	for i := range len(mark) {
		b, err := r.ReadByte()
		if err != nil {
			return &resumed{r: r, taken: mark[:i], failed: err}, false
		}
		if b != mark[i] {
			return &resumed{r: r, taken: mark[:i], failed: r.UnreadByte()}, false
		}
	}
	call.UsedTyped.Store(true)
	return r, true
}

// resumed gives the bytes that were taken from a source once more. It never reads ahead.
type resumed struct {
	r      untyped.Source
	taken  string
	next   int   // In taken. It is beyond its end once the source has given a byte.
	failed error // Of the source, after the bytes that were taken.
}

func (r *resumed) Read(p []byte) (int, error) {
	if r.next < len(r.taken) {
		n := copy(p, r.taken[r.next:])
		r.next += n
		return n, nil
	}
	if r.failed != nil {
		return 0, r.failed
	}
	r.next = len(r.taken) + 1
	return r.r.Read(p)
}

func (r *resumed) ReadByte() (byte, error) {
	if r.next < len(r.taken) {
		r.next++
		return r.taken[r.next-1], nil
	}
	if r.failed != nil {
		return 0, r.failed
	}
	r.next = len(r.taken) + 1
	return r.r.ReadByte()
}

func (r *resumed) UnreadByte() error {
	if r.next == 0 || r.next > len(r.taken) {
		return r.r.UnreadByte()
	}
	r.next--
	return nil
}
