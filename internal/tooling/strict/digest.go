package strict

import (
	"encoding/binary"
	"reflect"
)

// Digest is a hash of a message, to find one that changes after Send. It is 0 for a message without a slice
// that Copy would copy.
func Digest(message any) uint64 {
	v := reflect.ValueOf(message)
	if !hasSlice(v) {
		return 0
	}
	return uint64(fnvOffset.with(v))
}

// digest is the hash FNV-1a, over words in place of bytes.
type digest uint64

const (
	fnvOffset digest = 14695981039346656037
	fnvPrime  digest = 1099511628211
)

func (d digest) withWord(word uint64) digest { return (d ^ digest(word)) * fnvPrime }

func (d digest) with(v reflect.Value) digest {
	switch kind := v.Kind(); {
	case v.CanUint():
		return d.withWord(v.Uint())
	case v.CanInt():
		return d.withWord(uint64(v.Int()))
	case kind == reflect.Bool && v.Bool():
		return d.withWord(1)
	case kind == reflect.String:
		return d.withBytes([]byte(v.String()))
	case kind == reflect.Slice:
		return d.withSlice(v)
	case kind == reflect.Struct:
		for i := range v.NumField() { //nolint:modernize // Fields would also describe each field.
			d = d.with(v.Field(i))
		}
		return d
	}
	return d.withWord(0)
}

func (d digest) withSlice(v reflect.Value) digest {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return d.withBytes(v.Bytes())
	}
	for i := range v.Len() {
		d = d.with(v.Index(i))
	}
	return d.withWord(uint64(v.Len()))
}

func (d digest) withBytes(b []byte) digest {
	const wordBytes = 8
	d = d.withWord(uint64(len(b)))
	for ; len(b) >= wordBytes; b = b[wordBytes:] {
		d = d.withWord(binary.LittleEndian.Uint64(b))
	}
	for _, rest := range b {
		d = d.withWord(uint64(rest))
	}
	return d
}
