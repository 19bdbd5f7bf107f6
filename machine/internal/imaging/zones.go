package imaging

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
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

// zoned is a part of a value that is a time with a zone, or has such times. Pointers and interfaces are no
// parts of their own.
type zoned struct {
	_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads the tag.
	// Step leads to the part: the name of a field in the image, an index, or a mark and the encoded key.
	Step   string
	Zone   *zone
	Within []zoned
}

func (z zoned) equals(other zoned) bool {
	sameZone := z.Zone == other.Zone || z.Zone != nil && other.Zone != nil && *z.Zone == *other.Zone
	return sameZone && z.Step == other.Step && slices.EqualFunc(z.Within, other.Within, zoned.equals)
}

// These begin a step into a map.
const (
	toKey   = "k"
	toValue = "v"
)

// zones finds and sets the zones of times.
type zones struct {
	seen    visited // Within the present value.
	timed   map[reflect.Type]bool
	structs map[reflect.Type]*timedStruct
	changed map[reflect.Type]bool // The types whose values may need amendments.
	parts   map[reflect.Type][]reflect.StructField
	made    map[zone]*time.Location
	keys    *orderly
	inKey   bool // The present value is a part of the key of a map.
	err     error
	failed  string // The innermost field that has caused err, if any.
}

// timedStruct has the fields of a struct that may hold a time. The name of a slot is its step.
type timedStruct struct {
	written []slot
	read    map[string]slot
}

func newZones() *zones {
	return &zones{
		timed: map[reflect.Type]bool{}, structs: map[reflect.Type]*timedStruct{},
		parts: map[reflect.Type][]reflect.StructField{}, made: map[zone]*time.Location{}, keys: newOrderly(),
	}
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

func (z *zones) structOf(t reflect.Type) *timedStruct {
	if s := z.structs[t]; s != nil {
		return s
	}
	s := &timedStruct{}
	z.structs[t] = s
	if flattensForEver(t) {
		return s
	}
	l := layoutOf(t)
	s.read = l.read
	taken := map[string]bool{}
	for i, at := range l.written {
		if l.isArray {
			at.name = strconv.Itoa(i)
			s.read[at.name] = at
		}
		target := s.read[at.name] // Of several fields with one name, only this one comes back.
		target.name = at.name
		if !taken[at.name] && z.isTimed(target.field.Type) {
			s.written = append(s.written, target)
		}
		taken[at.name] = true
	}
	return s
}

// find returns the zones within a value, and whether it has any.
func (z *zones) find(v reflect.Value) (found zoned, has bool) {
	if !v.IsValid() || !z.isTimed(v.Type()) {
		return found, false
	}
	switch kind := v.Kind(); {
	case kind == reflect.Pointer:
		return z.findIn(z.seen.follow(v), false)
	case kind == reflect.Interface:
		return z.find(v.Elem())
	case isTime(v.Type()):
		return z.ofTime(v)
	case z.changed[v.Type()] && v.CanInterface() && len(z.exactParts(v.Type())) > 0:
		found.Within = z.amendmentsOf(v)
	case kind == reflect.Struct:
		found.Within = z.inFields(v)
	case kind == reflect.Map:
		found.Within = z.inEntries(v)
	case hasElements(v):
		found.Within = z.inElements(v)
	}
	return found, found.Within != nil
}

// findIn is find for a key of a map, or for a value that a key only points to.
func (z *zones) findIn(v reflect.Value, key bool) (found zoned, has bool) {
	outer := z.inKey
	z.inKey = key
	found, has = z.find(v)
	z.inKey = outer
	return found, has
}

func (z *zones) ofTime(v reflect.Value) (found zoned, has bool) {
	if !v.CanInterface() {
		return found, false
	}
	t, _ := reflect.TypeAssert[time.Time](v)
	if z.inKey {
		return z.ofKey(t)
	}
	of := zoneOf(t)
	if of.Fixed && of.Offset == 0 && (of.Name == "" || of.Name == "UTC") {
		return found, false
	}
	z.locate(of) // No process could restore a zone that this one cannot.
	return zoned{Zone: new(of)}, true
}

// ofKey refuses a key that a lookup would miss after a restore. A map compares the pointers to the locations,
// so a local key must stay local. Go also has one location for UTC, and one for each unnamed whole hour.
func (z *zones) ofKey(t time.Time) (found zoned, has bool) {
	if t.Location() == time.UTC {
		return found, false
	}
	of := zoneOf(t)
	if t.Location() == time.Local {
		of = zone{Name: "Local"} // LoadLocation knows this name.
	}
	if finds := (map[time.Time]bool{t: true}); !finds[t.In(z.locate(of))] {
		z.err = cmp.Or(z.err, fmt.Errorf("the time %v is the key of a map, where no lookup would find it "+
			"after a restore: call UTC on such keys", t))
	}
	return zoned{Zone: new(of)}, true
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

func (z *zones) inFields(s reflect.Value) (all []zoned) {
	for _, at := range z.structOf(s.Type()).written {
		if z.err != nil {
			break
		}
		if part, has := z.find(at.in(s)); has {
			part.Step = at.name
			all = append(all, part)
		}
		if z.err != nil {
			z.failed = cmp.Or(z.failed, siteOf(at.owner, at.field).name)
		}
	}
	return all
}

func (z *zones) inElements(list reflect.Value) (all []zoned) {
	for i := range list.Len() {
		if part, has := z.find(list.Index(i)); has {
			part.Step = strconv.Itoa(i)
			all = append(all, part)
		}
	}
	return all
}

func (z *zones) inEntries(m reflect.Value) (all []zoned) {
	if !m.CanInterface() {
		return nil
	}
	zonedKey := false
	for _, e := range z.sorted(m) { // Only the first way to a shared pointer leads to its zones.
		if part, has := z.findIn(e.key, true); has {
			part.Step = toKey + e.encoded
			all = append(all, part)
			zonedKey = true
		}
		if part, has := z.find(e.value); has {
			part.Step = toValue + e.encoded
			all = append(all, part)
		}
	}
	if zonedKey && len(byEncodedKey(m)) < m.Len() {
		z.err = cmp.Or(z.err, errTwoZones)
	}
	return all
}

// keyedValue is an entry of a map within a value.
type keyedValue struct {
	encoded    string
	key, value reflect.Value
}

func (z *zones) sorted(m reflect.Value) (all []keyedValue) {
	for key, value := range m.Seq2() {
		all = append(all, keyedValue{z.encoded(key), key, value})
	}
	slices.SortFunc(all, func(a, b keyedValue) int { return cmp.Compare(a.encoded, b.encoded) })
	return all
}

var errTwoZones = errors.New("two keys of a map are one instant in two zones, and would come back as one " +
	"key: keep such keys in UTC")

// encoded returns the bytes of a key in an image. They do not depend on zones.
func (z *zones) encoded(key reflect.Value) string {
	_ = z.keys.value(addressable(key)) // The image fails by itself for a key without an encoding.
	return z.keys.take(0)
}

// put sets the zones within an addressable value. It skips the parts that the value no longer has.
func (z *zones) put(v reflect.Value, of zoned) {
	switch kind := v.Kind(); {
	case kind == reflect.Pointer:
		z.put(v.Elem(), of)
	case kind != reflect.Interface && len(of.Within) > 0 && strings.HasPrefix(of.Within[0].Step, toExact):
		z.amend(v, of.Within)
	case kind == reflect.Struct && !isTime(v.Type()):
		z.putFields(v, of.Within)
	case !v.CanSet():
	case kind == reflect.Struct:
		z.putTime(v, of)
	case kind == reflect.Interface && !v.IsNil():
		v.Set(z.with(v.Elem(), of))
	case kind == reflect.Map && v.Len() > 0:
		z.putEntries(v, of.Within)
	case kind == reflect.Slice, kind == reflect.Array:
		z.putElements(v, of.Within)
	}
}

// with is put for a value that cannot be set. It returns a copy.
func (z *zones) with(v reflect.Value, of zoned) reflect.Value {
	return altered(v, func(moved reflect.Value) { z.put(moved, of) })
}

func (z *zones) putTime(v reflect.Value, of zoned) {
	t, _ := reflect.TypeAssert[*time.Time](v.Addr())
	if of.Zone != nil {
		*t = t.In(z.locate(*of.Zone))
	}
}

func (z *zones) putFields(s reflect.Value, parts []zoned) {
	fields := z.structOf(s.Type()).read
	for _, part := range parts {
		if at, known := fields[part.Step]; known {
			z.put(at.in(s), part)
		}
	}
}

func (z *zones) putElements(list reflect.Value, parts []zoned) {
	for _, part := range parts {
		if i, err := strconv.Atoi(part.Step); err == nil && i >= 0 && i < list.Len() {
			z.put(list.Index(i), part)
		}
	}
}

func (z *zones) putEntries(m reflect.Value, parts []zoned) {
	bySteps := make(map[string]zoned, len(parts))
	for _, part := range parts {
		bySteps[part.Step] = part
	}
	moved := reflect.MakeMapWithSize(m.Type(), m.Len())
	for key, value := range m.Seq2() {
		encoded := z.encoded(key)
		moved.SetMapIndex(z.with(key, bySteps[toKey+encoded]), z.with(value, bySteps[toValue+encoded]))
	}
	m.Set(moved)
}
