package typed

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"hash"
	"io"
	"maps"
	"reflect"
	"slices"
	"sync"
)

// These begin a snapshot. An earlier build takes them for format 2 of its own, and says so.
const (
	StructMark = "\x00\xa6struct\x02\x00"
	MapMark    = "\x00\x02\x00"
)

// rootOf returns the shape of a pointer to a state. The state itself is always stored by its kind.
func rootOf(pointer reflect.Type) *shape {
	s := shapeOf(pointer, options{})
	if s.elem.kind != kindCoded {
		return s
	}
	return &shape{kind: kindPointer, name: s.name, t: s.t, options: s.options, elem: s.elem.elem}
}

// OfStruct copies the struct behind a pointer, and returns a function that writes the copy.
func OfStruct(state any) func(io.Writer) error { return imageOf(StructMark, state, 0) }

// OfMap is OfStruct for a map.
func OfMap[M ~map[K]V, K cmp.Ordered, V any](m M) func(io.Writer) error {
	if s := rootOf(reflect.TypeFor[*M]()).elem; !s.elem.flat {
		return imageOf(MapMark, &m, 0)
	}
	clone := maps.Clone(m) // That is quicker than a listing.
	later := sync.OnceValue(func() func(io.Writer) error {
		listed := clone
		image := imageOf(MapMark, &listed, 0)
		clone = nil
		return image
	})
	return func(w io.Writer) error { return later()(w) }
}

// Small returns the snapshot of a struct without its mark, or nil if that fails or exceeds some size.
func Small(state any, size int) []byte {
	const inMemory = 16 // A value may take so many times the room that it takes in a snapshot.
	to := &bounded{room: size}
	if imageOf("", state, inMemory*size)(to) != nil {
		return nil
	}
	return to.Bytes()
}

type bounded struct {
	bytes.Buffer
	room int
}

func (b *bounded) Write(p []byte) (int, error) {
	if b.Len()+len(p) > b.room {
		return 0, errTooLarge
	}
	return b.Buffer.Write(p)
}

func imageOf(mark string, state any, room int) func(io.Writer) error {
	c, refused := captureOf(rootOf(reflect.TypeOf(state)), reflect.ValueOf(state), room)
	prepare := sync.OnceValue(func() error {
		if refused != nil {
			return refused
		}
		return guarded(c.findPlaces)
	})
	return func(w io.Writer) error {
		for _, l := range c.loans {
			defer l.repay() //nolint:gocritic // Each loan lasts until the snapshot is written.
		}
		if err := prepare(); err != nil {
			return err
		}
		return guarded(func() {
			if _, digest := w.(hash.Hash); digest {
				_, err := w.Write(binary.BigEndian.AppendUint64([]byte(mark), c.digest()))
				check(err)
				return
			}
			_, err := w.Write([]byte(mark))
			check(err)
			c.write(newOutput(w))
		})
	}
}

// RestoreMap reads all that follows MapMark into an empty map.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	_, err := restore(reflect.ValueOf(new(M)), reflect.ValueOf(m), r)
	return err
}

// RestoreStruct reads all that follows StructMark into the struct behind a pointer. A field that the snapshot
// lacks gets its value from first, which is a pointer of the same type, or nil.
func RestoreStruct(state, first any, r io.Reader) error {
	v := reflect.ValueOf(state)
	reset(rootOf(v.Type()).elem, v.Elem())
	d, err := restore(v, reflect.Value{}, r)
	if err == nil && first != nil {
		d.setAdded(d.root.stored, d.root.present, v, reflect.ValueOf(first), map[reference]bool{})
	}
	return err
}

// Assign sets the stored fields of a struct to those of another one. Both are pointers.
func Assign(to, from any) {
	assign(rootOf(reflect.TypeOf(to)).elem, reflect.ValueOf(to).Elem(), reflect.ValueOf(from).Elem())
}

func restore(pointer, into reflect.Value, r io.Reader) (*decoder, error) {
	d := &decoder{
		from: r, takers: map[pair][]*field{}, groups: map[int]reflect.Value{}, into: into,
		spare: map[*shape][][2]reflect.Value{}, codes: map[string]*shape{}, locations: locations{},
	}
	return d, guarded(func() {
		d.shapes = d.types()
		d.root = pair{&d.shapes[0], rootOf(pointer.Type())}
		if _, shared := d.length(max(d.uint(), headAgain)); shared { // The state points into itself.
			d.groups[d.place().group] = reflect.SliceAt(pointer.Type().Elem(), pointer.UnsafePointer(), 1)
			d.shared = append(d.shared, pointer)
		}
		d.value(d.root.stored.elem, d.root.present.elem, pointer.Elem())
		d.end()
	})
}

// reset gives the state's own struct the values of a snapshot without fields.
func reset(s *shape, v reflect.Value) {
	switch s.kind {
	case kindStruct:
		for _, f := range s.fields {
			reset(f.shape, f.of(v))
		}
	case kindMap:
		v.Set(reflect.MakeMap(s.t))
	case kindLock:
	default:
		v.SetZero()
	}
}

// setAdded gives the fields that a snapshot lacks their first values. It follows structs and pointers. The
// stored shape is nil within a field that is added as a whole.
func (d *decoder) setAdded(s, p *shape, v, first reflect.Value, met map[reference]bool) {
	if s != nil && s.kind == kindPointer {
		s = s.elem
	}
	switch {
	case first.IsZero(), p.kind == kindLock:
	case p.kind == kindStruct:
		for _, f := range p.fields {
			var stored *shape
			if s != nil {
				if i := slices.Index(d.takersOf(s.plain(), p), f); i >= 0 {
					stored = s.plain().fields[i].shape
				}
			}
			d.setAdded(stored, f.shape, f.of(v), f.of(first), met)
		}
	case s == nil:
		v.Set(first)
	case p.kind == kindPointer && !v.IsNil() && !met[listReference(p, v)]:
		met[listReference(p, v)] = true
		d.setAdded(s, p.elem, v.Elem(), first.Elem(), met)
	}
}
