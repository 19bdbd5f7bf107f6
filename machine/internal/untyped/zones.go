package untyped

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"time"
)

// MessagePack has no place for the zone of a time. So RestoreMap first moves each time to UTC, and the image
// gives the other zones apart from the values. This file finds them within a value, and puts them back.

// zone is a time.Location in an image.
type zone struct {
	_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads the tag.
	Name     string
	Fixed    bool // It is of time.FixedZone. Otherwise time.LoadLocation knows its rules.
	Offset   int  // Of a fixed zone, in seconds east of UTC.
}

// These begin a step into a map.
const (
	toKey   = "k"
	toValue = "v"
)

// zones finds and sets the zones of times.
type zones struct {
	seen    map[[2]any]bool // The types and addresses that the walk through the present value has followed.
	timed   map[reflect.Type]bool
	changed map[reflect.Type]bool   // The types whose values may need amendments.
	fitted  map[reflect.Type]string // The last amendment of each.
	made    map[zone]*time.Location
	keys    *orderly
	toUTC   bool // A time without an original goes to UTC.
	lossy   bool // The writer must try out the changed values again, as encodeNotes describes.
	err     error
	failed  string // The innermost field that has caused err, if any.
}

func newZones() *zones {
	return &zones{
		seen: map[[2]any]bool{}, timed: map[reflect.Type]bool{},
		fitted: map[reflect.Type]string{}, made: map[zone]*time.Location{}, keys: newOrderly(),
	}
}

// forget begins the next value. It keeps a small map, which is quick to clear.
func (z *zones) forget() {
	if len(z.seen) > 8 {
		z.seen = map[[2]any]bool{}
	}
	clear(z.seen)
}

// follow returns what a pointer points to. That is invalid for nil, and for a pointer that it has followed,
// because a type with its own encoding may decode itself into a cycle.
func (z *zones) follow(pointer reflect.Value) reflect.Value {
	self := [2]any{pointer.Type(), pointer.UnsafePointer()}
	if pointer.IsNil() || z.seen[self] {
		return reflect.Value{}
	}
	z.seen[self] = true
	return pointer.Elem()
}

func (z *zones) isTimed(t reflect.Type) bool {
	timed, known := z.timed[t]
	if !known {
		amended := len(z.changed) > 0 && reaches(t, func(part reflect.Type) bool { return z.changed[part] })
		timed = amended || mayHoldTime(t)
		z.timed[t] = timed
	}
	return timed
}

// find returns the note of a value. InKey says that the value is a part of the key of a map.
func (z *zones) find(v reflect.Value, inKey bool) (found note) {
	switch kind := v.Kind(); {
	case !v.IsValid() || z.err != nil || !z.isTimed(v.Type()):
	case kind == reflect.Pointer:
		return z.find(z.follow(v), false)
	case kind == reflect.Interface:
		return z.find(v.Elem(), inKey)
	case z.changed[v.Type()] && v.CanInterface() && len(traitsOf(v.Type()).exactParts) > 0:
		found.Within = z.amendmentsOf(v)
	case kind == reflect.Struct && !isTime(v.Type()):
		for _, s := range layoutOf(v.Type()).stored {
			if found.add(s.name, z.find(s.in(v), inKey)); z.err != nil {
				z.failed = cmp.Or(z.failed, s.at.name)
			}
		}
	case hasElements(v):
		for i := range v.Len() {
			found.add(strconv.Itoa(i), z.find(v.Index(i), inKey))
		}
	case !v.CanInterface():
	case kind == reflect.Struct:
		found.Zone = z.ofTime(v, inKey)
	case kind == reflect.Map:
		return z.inEntries(v)
	}
	return found
}

// ofTime returns nil for UTC.
func (z *zones) ofTime(v reflect.Value, inKey bool) *zone {
	t, _ := reflect.TypeAssert[time.Time](v)
	of := zoneOf(t)
	switch {
	case inKey && t.Location() != time.UTC:
		of = z.ofKey(t, of)
	case of.Fixed && of.Offset == 0 && (of.Name == "" || of.Name == "UTC"):
		return nil
	}
	z.locate(of) // No process could restore a zone that this one cannot.
	return new(of)
}

// ofKey refuses a key that a lookup would miss after a restore. A map compares the pointers to the locations,
// so a local key must stay local. Go also has one location for UTC, and one for each unnamed whole hour.
func (z *zones) ofKey(t time.Time, of zone) zone {
	if t.Location() == time.Local {
		of = zone{Name: "Local"} // LoadLocation knows this name.
	}
	if finds := (map[time.Time]bool{t: true}); !finds[t.In(z.locate(of))] {
		z.err = cmp.Or(z.err, fmt.Errorf("the time %v is the key of a map, where no lookup would find it "+
			"after a restore: call UTC on such keys", t))
	}
	return of
}

// zoneOf gives a local time only its offset. A parser chooses the local zone if the offsets are equal, so
// the name may differ between replicas.
func zoneOf(t time.Time) zone {
	abbreviation, offset := t.Zone()
	if t.Location() == time.Local {
		return zone{Fixed: true, Offset: offset}
	}
	name := t.Location().String()
	start, end := t.ZoneBounds()
	if start.IsZero() && end.IsZero() && name == abbreviation {
		return zone{Name: name, Fixed: true, Offset: offset}
	}
	return zone{Name: name}
}

// locate returns the location of a zone. After a failure, that is UTC.
func (z *zones) locate(of zone) *time.Location {
	if at := z.made[of]; at != nil {
		return at
	}
	at := time.FixedZone(of.Name, of.Offset)
	if !of.Fixed {
		var err error
		if at, err = time.LoadLocation(of.Name); err != nil {
			z.err = cmp.Or(z.err, fmt.Errorf("a time has the zone %q, which this process cannot load (%w): "+
				"import time/tzdata, or keep times in UTC or a time.FixedZone", of.Name, err))
			at = time.UTC
		}
	}
	z.made[of] = at
	return at
}

func (z *zones) inEntries(m reflect.Value) (found note) {
	all, zonedKey := z.keys.byKey(m), false
	// Only the first way to a shared pointer leads to its zones, so all replicas need one order.
	for _, encoded := range slices.Sorted(maps.Keys(all)) {
		for _, e := range all[encoded] {
			ofKey := z.find(e.key, true)
			zonedKey = zonedKey || !ofKey.isEmpty()
			found.add(toKey+encoded, ofKey)
			found.add(toValue+encoded, z.find(e.value, false))
		}
	}
	if zonedKey && len(all) < m.Len() {
		z.err = cmp.Or(z.err, errors.New("two keys of a map are one instant in two zones, and would come "+
			"back as one key: keep such keys in UTC"))
	}
	return found
}

// put applies a note to an addressable value. It skips the parts that the value no longer has.
func (z *zones) put(v reflect.Value, of note) {
	switch kind := v.Kind(); {
	case of.isEmpty(), !v.IsValid():
	case kind == reflect.Pointer:
		z.put(v.Elem(), of)
	case kind != reflect.Interface && v.CanSet() && of.amends():
		z.amend(v, of.Within)
	case kind == reflect.Struct && !isTime(v.Type()):
		fields := layoutOf(v.Type()).read
		for _, part := range of.Within {
			if s, known := fields[part.Step]; known {
				z.put(s.in(v), part)
			}
		}
	case !v.CanSet():
	case kind == reflect.Struct && of.Zone != nil:
		moveTo(v, z.locate(*of.Zone))
	case kind == reflect.Interface && !v.IsNil():
		v.Set(z.with(v.Elem(), of))
	case kind == reflect.Map && v.Len() > 0:
		bySteps := make(map[string]note, len(of.Within))
		for _, part := range of.Within {
			bySteps[part.Step] = part
		}
		new(entries).replace(v, func(key, value reflect.Value) {
			encoded := z.keys.encoded(key)
			z.put(key, bySteps[toKey+encoded])
			z.put(value, bySteps[toValue+encoded])
		})
	case hasElements(v):
		for _, part := range of.Within {
			if i, err := strconv.Atoi(part.Step); err == nil && i >= 0 && i < v.Len() {
				z.put(v.Index(i), part)
			}
		}
	}
}

// with is put for a value that cannot be set. It returns a copy.
func (z *zones) with(v reflect.Value, of note) reflect.Value {
	return altered(v, func(moved reflect.Value) { z.put(moved, of) })
}

func moveTo(v reflect.Value, location *time.Location) {
	t, _ := reflect.TypeAssert[*time.Time](v.Addr())
	*t = t.In(location)
}

// align gives each time within a decoded value the zone that it has in the original, which is invalid in a
// restore. The library reads times in the zone of the process, in which replicas would print them
// differently, and find no entry under a time as a key. The walk only goes where the decoded value has
// something, because the original may refer to much that its encoding leaves out, such as its parent.
func (z *zones) align(from, to reflect.Value) {
	if from.Kind() == reflect.Interface {
		from = from.Elem()
	}
	from = reflect.Indirect(from)
	switch kind, has := to.Kind(), from.IsValid(); {
	case !to.IsValid() || !has && !z.toUTC || !z.isTimed(to.Type()):
	case kind == reflect.Pointer:
		z.align(from, z.follow(to))
	case kind == reflect.Struct && has && from.Type() != to.Type():
	case kind == reflect.Struct && !isTime(to.Type()):
		for _, s := range traitsOf(to.Type()).timed {
			z.align(s.in(from), s.in(to))
		}
	case !to.CanSet() || has && !from.CanInterface():
	case kind == reflect.Struct && has:
		original, _ := reflect.TypeAssert[time.Time](from)
		moveTo(to, original.Location())
	case kind == reflect.Struct:
		moveTo(to, time.UTC)
	case kind == reflect.Interface && !to.IsNil():
		to.Set(altered(to.Elem(), func(held reflect.Value) { z.align(from, held) }))
	case kind == reflect.Map && to.Len() > 0:
		z.alignEntries(from, to)
	case hasElements(to):
		for i := range to.Len() {
			var original reflect.Value
			if hasElements(from) && i < from.Len() {
				original = from.Index(i)
			}
			z.align(original, to.Index(i))
		}
	}
}

func (z *zones) alignEntries(from, to reflect.Value) {
	var originals map[string][]entry
	if from.Kind() == reflect.Map {
		originals = z.keys.byKey(from)
	}
	new(entries).replace(to, func(key, value reflect.Value) {
		var original entry
		if originals != nil {
			original = cmp.Or(originals[z.keys.encoded(key)]...)
		}
		z.align(original.key, key)
		z.align(original.value, value)
	})
}
