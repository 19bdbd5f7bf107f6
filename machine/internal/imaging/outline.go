package imaging

import (
	"cmp"
	"encoding"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// Only the writer of an image knows its types. A pointer to 0 has the bytes of a zero, the zero of a
// slog.Level is a word, and the text of a net.IP may be the bytes of another netip.Addr. So the note of a
// map's first entry has an outline of the types, which tells which fields hold something, and what all bytes
// mean. It is left out where the entries show that themselves, so that most images keep the bytes of earlier
// releases: Byzantine variants compare them, and so does a digest that is taken behind a buffer.
//
// That note also lists the fields that the option omitempty has left out everywhere. Such a field is zero
// after a restore, while one that the writer lacked gets its first value.
const (
	toOutline = "+" // The step goes on with a list of outlines. The first is empty, and the second the map's.
	toUnused  = "-" // The steps within it are the names.
	asText    = "text"
	asBytes   = "bytes"
)

// outline is a type of the writer. It refers to other types by their places in the list.
type outline struct {
	_msgpack  struct{} `msgpack:",as_array"` //nolint:unused // The library reads the tag.
	Form      string   // The result of formOf.
	Key, Elem int
	Fields    []outlinedField
}

type outlinedField struct {
	_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads the tag.
	Name     string
	Type     int
	Holds    bool // Some value of it is not empty.
}

// content is the most that the values of a field have held.
type content int

const (
	neverMet content = iota
	alwaysOmitted
	nothing   // It is zero, or has only empty maps and slices.
	onlyZeros // It holds something, but its bytes may not show that.
	something
)

// ofContents notes the contents of a struct's fields.
func (c *checker) ofContents(t reflect.Type) plan {
	l := layoutOf(t)
	if c.contents[t] == nil {
		c.contents[t] = make([]content, len(l.stored))
	}
	contents := c.contents[t]
	return func(s reflect.Value) {
		for i, most := range contents {
			if most < something {
				contents[i] = max(most, l.contentOf(&l.stored[i], s))
			}
		}
	}
}

func (l *layout) contentOf(at *slot, s reflect.Value) content {
	switch field := at.in(s); {
	case !field.IsValid():
		return neverMet
	case l.omits(at, field) && !l.isArray:
		return alwaysOmitted
	default:
		return contentOf(field)
	}
}

// contentOf gives values with equal bytes the same content, so that all replicas write the same outline.
func contentOf(v reflect.Value) content {
	most := nothing
	switch t, kind := v.Type(), v.Kind(); {
	case v.IsZero(), isEmptyCollection(v), isLock(t):
	case kind == reflect.Interface:
		return onlyZeros
	case kind == reflect.Pointer:
		return max(onlyZeros, contentOf(v.Elem()))
	case isPlain(t), isMap(t) && t.Elem() == reflect.TypeFor[struct{}]():
		return something
	case traitsOf(t).isEncoded && v.CanInterface():
		if !succeeds(func() bool { return encodingOf(v) == encodingOf(reflect.Zero(t)) }) {
			return something
		}
	case kind == reflect.Struct:
		for l, i := layoutOf(t), 0; i < len(l.stored) && most < something; i++ {
			most = max(most, l.contentOf(&l.stored[i], v))
		}
	case hasElem(t):
		if isNilable(t) {
			most = onlyZeros
		}
		for _, element := range v.Seq2() {
			if most = max(most, contentOf(element)); most == something {
				break
			}
		}
	default:
		return something
	}
	return most
}

// formOf tells what the bytes of a type mean, if it may be stored as bytes. Any type can read a text as well
// as its writer could, but only its own type knows any other encoding. That type may move to another package.
func formOf(t reflect.Type) string {
	knowsLibrary := has[msgpack.CustomDecoder](t) || has[msgpack.Unmarshaler](t)
	switch {
	case isTime(t), t.Kind() == reflect.Interface:
		return ""
	case has[encoding.TextUnmarshaler](t) && !has[encoding.BinaryUnmarshaler](t) && !knowsLibrary:
		return asText
	case hasOwnEncoding(t):
		name, _, _ := strings.Cut(t.Name(), "[")
		return "the type " + name
	case hasBytes(t) && (t.Kind() != reflect.String || hasEncoder(t)):
		return asBytes
	default:
		return ""
	}
}

func behindPointers(t reflect.Type) reflect.Type {
	for i := 0; t.Kind() == reflect.Pointer && i < cycleDepth; i++ {
		t = t.Elem()
	}
	return t
}

// describe adds what the checker has found out about the fields in a type of maps to the first note.
func (c *checker) describe(m reflect.Type, first *note) {
	var unused []note
	for t, contents := range c.contents {
		for i, at := range layoutOf(t).stored {
			if contents[i] == alwaysOmitted {
				unused = append(unused, note{Step: at.name})
			}
		}
	}
	slices.SortFunc(unused, func(a, b note) int { return cmp.Compare(a.Step, b.Step) })
	unused = slices.CompactFunc(unused, func(a, b note) bool { return a.Step == b.Step })
	first.add(toUnused, note{Within: unused})
	o := outliner{contents: c.contents, places: map[reflect.Type]int{}, list: make([]outline, 1)}
	if o.placeOf(reflect.MapOf(m.Key(), m.Elem())); o.needed {
		first.Within = append(first.Within, note{Step: toOutline + encodingOf(reflect.ValueOf(o.list))})
	}
}

// outliner makes the list of outlines.
type outliner struct {
	contents map[reflect.Type][]content
	places   map[reflect.Type]int
	list     []outline
	needed   bool // The entries alone may mislead a restore.
}

func (o *outliner) placeOf(t reflect.Type) int {
	if t = behindPointers(t); o.places[t] > 0 {
		return o.places[t]
	}
	o.places[t] = len(o.list)
	o.list = append(o.list, outline{})
	made := outline{Form: formOf(t)}
	switch {
	case made.Form != "":
		o.needed = true
	case isMap(t):
		made.Key = o.placeOf(t.Key())
		made.Elem = o.placeOf(t.Elem())
	case hasElem(t):
		made.Elem = o.placeOf(t.Elem())
	default:
		made.Fields = o.fieldsOf(t)
	}
	o.list[o.places[t]] = made
	return o.places[t]
}

// fieldsOf leaves out the fields that are nil or have no elements everywhere.
func (o *outliner) fieldsOf(s reflect.Type) (fields []outlinedField) {
	l := layoutOf(s)
	for i, most := range o.contents[s] {
		t := l.stored[i].at.Type
		if most < nothing || most == nothing && isNilable(t) && !isCoded(t) {
			continue
		}
		looksFilled := func() bool { return refers(t) || !looksEmpty([]byte(encodingOf(reflect.Zero(t)))) }
		o.needed = o.needed || most == onlyZeros || most == nothing && succeeds(looksFilled)
		holds := most > nothing && !l.isArray // The library counts the fields of an array.
		fields = append(fields, outlinedField{Name: l.stored[i].name, Type: o.placeOf(t), Holds: holds})
	}
	return fields
}

// readDescription reads what describe has added to the first note of a map.
func (f *fit) readDescription(m reflect.Type, first note) error {
	for _, part := range first.Within {
		if part.Step == toUnused {
			for _, name := range part.Within {
				f.unused = append(f.unused, name.Step)
			}
		} else if encoded, is := strings.CutPrefix(part.Step, toOutline); is {
			var list []outline
			if err := msgpack.Unmarshal([]byte(encoded), &list); err != nil {
				return err
			}
			f.match(list, 1, site{reflect.MapOf(m.Key(), m.Elem()), "an entry"}, map[[2]any]bool{})
		}
	}
	return nil
}

// match compares the outline in a place with the type that has read its values.
func (f *fit) match(list []outline, place int, at site, seen map[[2]any]bool) {
	at.Type = behindPointers(at.Type)
	if place <= 0 || place >= len(list) || seen[[2]any{place, at.Type}] {
		return
	}
	seen[[2]any{place, at.Type}] = true
	switch stored, s := list[place], f.typeOf(at.Type); {
	case stored.Form != "" && !s.reads(stored.Form):
		f.cut = cmp.Or(f.cut, fmt.Errorf("%s is stored as %s, which a %v may read as another value: keep "+
			"the earlier type under its name, add a field of the new type, and convert the values in Restore",
			at.name, stored.Form, at.Type))
	case s.coded:
	case isMap(at.Type):
		f.match(list, stored.Key, at.key(), seen)
		f.match(list, stored.Elem, at.elem(), seen)
	case hasElem(at.Type):
		f.match(list, stored.Elem, at.elem(), seen)
	case at.Type.Kind() == reflect.Struct:
		for _, field := range stored.Fields {
			if target, known := layoutOf(at.Type).read[field.Name]; known {
				f.match(list, field.Type, target.at, seen)
			} else if name := (storedField{at.Type, field.Name}); field.Holds {
				f.lost = append(f.lost, name)
			} else {
				delete(f.filled, name)
			}
		}
	}
}

// reads reports whether a type gives bytes of some form their meaning, or surely rejects them.
func (s *storedType) reads(form string) bool {
	switch own := formOf(s.t); {
	case own == form, s.several, has[msgpack.Unmarshaler](s.t): // These two can look at what they get.
		return true
	case own == "" && s.t.Kind() == reflect.String:
		return form == asBytes || form == asText
	default:
		return own == "" && (s.t.Kind() != reflect.Interface || form == asBytes)
	}
}
