package service

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"paxon/process"
	"paxon/teach/labs/kit"
)

// field is a piece of a learner's data. Its value is invalid for nil.
type field struct {
	path  string // Such as "Server.state.Last".
	value reflect.Value
}

// deepestShown bounds the nesting that a verdict follows.
const deepestShown = 8

// fieldsOf takes a value apart, through its structs and their pointers.
func fieldsOf(value any) []field {
	v := reflect.ValueOf(value)
	name := fmt.Sprintf("%T", value)
	name = name[strings.LastIndexByte(name, '.')+1:]
	return field{name, v}.leaves(0)
}

func (f field) leaves(depth int) (all []field) {
	v := f.value
	switch {
	case depth > deepestShown:
	case (v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface) && !isHost(v):
		return field{f.path, v.Elem()}.leaves(depth + 1)
	case v.Kind() == reflect.Struct && v.NumField() > 0:
		for n := range v.NumField() {
			inner := field{f.path + "." + v.Type().Field(n).Name, v.Field(n)}
			all = append(all, inner.leaves(depth+1)...)
		}
		return all
	}
	return []field{f}
}

// String writes the value. Unlike package fmt, it follows pointers and quotes strings, so that equal data
// has equal text.
func (f field) String() string { return describe(f.value, 0) }

// brief is String for one line of a verdict.
func (f field) brief() string {
	const most = 120
	text := []rune(f.String())
	if len(text) > most {
		return string(text[:most]) + "…"
	}
	return string(text)
}

func describe(v reflect.Value, depth int) string {
	switch {
	case !v.IsValid():
		return "nil"
	case depth > deepestShown || isHost(v) || v.Kind() == reflect.Func:
		return "…"
	case v.Type() == reflect.TypeFor[process.ID]():
		return process.ID(v.Uint()).String()
	case v.Type() == reflect.TypeFor[kit.Op]():
		op := kit.Op{Append: v.FieldByName("Append").Bool()}
		op.Key, op.Value = v.FieldByName("Key").String(), v.FieldByName("Value").String()
		return op.String()
	}
	var inner []string
	switch v.Kind() {
	case reflect.String:
		return quoted(v.String())
	case reflect.Pointer, reflect.Interface:
		return describe(v.Elem(), depth+1)
	case reflect.Struct:
		for n := range v.NumField() {
			inner = append(inner, v.Type().Field(n).Name+":"+describe(v.Field(n), depth+1))
		}
	case reflect.Slice, reflect.Array:
		for n := range v.Len() {
			inner = append(inner, describe(v.Index(n), depth+1))
		}
	case reflect.Map:
		for key, element := range v.Seq2() {
			inner = append(inner, describe(key, depth+1)+":"+describe(element, depth+1))
		}
		slices.Sort(inner)
	default:
		return fmt.Sprint(v)
	}
	return "{" + strings.Join(inner, " ") + "}"
}

// sizeOf counts the items that a value reaches: numbers, strings, and the bytes of strings. It cannot see
// what a function has captured.
func sizeOf(value any) int { return field{value: reflect.ValueOf(value)}.size() }

func (f field) size() int { return visits{}.size(f.value, 0) }

// visits has the pointers and maps that have been counted.
type visits map[visit]bool

type visit struct {
	address uintptr
	of      reflect.Type // A struct has the address of its first field.
}

func (seen visits) size(v reflect.Value, depth int) (items int) {
	if !v.IsValid() || depth > deepest || isHost(v) {
		return 1
	}
	if v.Kind() == reflect.Pointer || v.Kind() == reflect.Map {
		this := visit{v.Pointer(), v.Type()}
		if seen[this] {
			return 1
		}
		seen[this] = true
	}
	switch v.Kind() {
	case reflect.String:
		return 1 + v.Len()
	case reflect.Pointer, reflect.Interface:
		return seen.size(v.Elem(), depth+1)
	case reflect.Struct:
		for _, inner := range v.Fields() {
			items += seen.size(inner, depth+1)
		}
	case reflect.Slice, reflect.Array:
		for n := range v.Len() {
			items += seen.size(v.Index(n), depth+1)
		}
	case reflect.Map:
		for key, element := range v.Seq2() {
			items += seen.size(key, depth+1) + seen.size(element, depth+1)
		}
	default:
		return 1
	}
	return items
}
