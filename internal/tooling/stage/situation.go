package stage

import (
	"bytes"
	"reflect"
	"slices"

	"paxon/process"
	"paxon/register"
)

// situation is an outline of all disks: how many processes store each value, and which value is decided. Of
// the numbers it has only those of one field, and only their order. It names no process and no value, so
// runs that differ only in such names reach the same situation.
type situation struct {
	field int
	hash  uint64
}

// disk has the numbers and values in the durable records of one process.
type disk []leaf

// leaf is a number or a value in a record. It is neither zero nor empty.
type leaf struct {
	field  int // Its place in the record's type, from 1. The elements of a list share their fields.
	number uint64
	value  []byte
}

// with adds the leaves of a record in a space of the store.
func (d disk) with(space int, r process.Record) disk {
	const fieldsPerSpace = 64
	field := space * fieldsPerSpace
	return d.withLeaves(reflect.ValueOf(r), &field)
}

// withLeaves adds the leaves of v, and counts its fields.
func (d disk) withLeaves(v reflect.Value, field *int) disk {
	*field++
	l := leaf{field: *field}
	fields := 0 // Value.Fields would also describe each field, at each event of each run.
	if v.Kind() == reflect.Struct {
		fields = v.NumField()
	}
	switch t := v.Type(); {
	case t == reflect.TypeFor[register.Round]():
		for i := range fields { // They are in the order in which rounds compare them.
			const bitsPerField = 8
			l.number = l.number<<bitsPerField | v.Field(i).Uint()
		}
	case v.CanUint():
		l.number = v.Uint()
	case v.CanInt():
		l.number = uint64(v.Int())
	case t.Kind() == reflect.String:
		l.value = []byte(v.String())
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		l.value = v.Bytes()
	case t.Kind() == reflect.Slice:
		for i := range v.Len() {
			*field = l.field
			d = d.withLeaves(v.Index(i), field)
		}
	case t.Kind() == reflect.Struct:
		for i := range fields {
			d = d.withLeaves(v.Field(i), field)
		}
	}
	if l.number == 0 && len(l.value) == 0 {
		return d
	}
	return append(d, l)
}

// situationOf outlines some disks. It adds up the hashes of processes and of values, so their order is lost.
func situationOf(disks []disk, field int, decision register.Value) situation {
	s, numbers := situation{field: field}, numbersOf(disks, field)
	held := holdings{{value: decision, holders: 1}}
	for _, d := range disks {
		ranks := d.ranks(field, numbers)
		s.hash += mix(ranks)
		for _, l := range d {
			if l.value != nil {
				held = held.with(l.value, mix(ranks+uint64(l.field)))
			}
		}
	}
	for _, h := range held {
		s.hash += mix(h.holders)
	}
	return s
}

// numbersOf lists the different numbers of a field, in ascending order.
func numbersOf(disks []disk, field int) (numbers []uint64) {
	for _, d := range disks {
		for _, l := range d {
			if l.field == field {
				numbers = append(numbers, l.number)
			}
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// ranks is a hash of the places that the disk's numbers of a field have among all numbers of that field.
func (d disk) ranks(field int, numbers []uint64) (hash uint64) {
	for _, l := range d {
		if l.field == field {
			hash = mix(hash + uint64(slices.Index(numbers, l.number)))
		}
	}
	return hash
}

// holding is a value, with the sum of the hashes of all that hold it.
type holding struct {
	value   []byte
	holders uint64
}

type holdings []holding

func (all holdings) with(value []byte, holder uint64) holdings {
	for i := range all {
		if bytes.Equal(all[i].value, value) {
			all[i].holders += holder
			return all
		}
	}
	return append(all, holding{value, holder})
}

// mix scatters the bits of a number, so that sums of different numbers differ.
func mix(x uint64) uint64 {
	const odd = 0x9e3779b97f4a7c15
	x = (x + 1) * odd
	x = (x ^ x>>32) * odd
	return x ^ x>>29
}
