package kv

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"time"
)

// Value is the meaning of an Item's bytes: data of a type, and how long it lives.
type Value struct {
	Type Type
	// TTL is how long the item lives, in whole milliseconds; 0 means for ever.
	TTL time.Duration
	// Mark is from Expiry.Mark, at the change that sets a TTL: the date of that change, or a random number.
	// It tells apart two changes that were proposed for the same version, unless their TTLs end together. A
	// change that keeps the TTL gets its Mark from Continuing. Without a TTL it is 0.
	Mark uint64
	Data []byte
}

// Type says what the data of a value is. Package kv/redis defines the data of each type.
type Type byte

// The types. A program that does not know the type of an item gets a *FormatError from Decode, and leaves
// the item unchanged.
const (
	String Type = iota
	Hash
	SortedSet
	SortedSetPart // Some members of a large sorted set, at a key that no client sees.
	types
)

// The first byte of an item is its format: twice the type, and one of these.
const (
	formatPlain = 1 // Data.
	formatTTL   = 2 // TTL in ms and Mark, 8 bytes each, big-endian; then data.

	formatLast = 2 * byte(types)
	headerTTL  = 1 + 8 + 8
)

// MaxHeader is the largest number of bytes that Encode adds to the data.
const MaxHeader = headerTTL

// MaxTTL is the longest TTL, some 292 years.
const MaxTTL = (1<<63 - 1) / 1_000_000 * time.Millisecond

// FormatError reports that the bytes of an item are not an encoded Value.
type FormatError struct {
	Came     string
	Expected string
}

func (e *FormatError) Error() string {
	return fmt.Sprintf("an item begins with %s, expected %s: another program has written it, "+
		"or a later version of this one", e.Came, e.Expected)
}

// Encode returns the bytes of v. It rounds the TTL up to whole milliseconds.
func (v Value) Encode() []byte {
	header := make([]byte, 1, headerTTL)
	header[0] = 2*byte(v.Type) + formatPlain
	if v.TTL > 0 {
		header[0] = 2*byte(v.Type) + formatTTL
		header = binary.BigEndian.AppendUint64(header, v.milliseconds())
		header = binary.BigEndian.AppendUint64(header, v.Mark)
	}
	return bytes.Join([][]byte{header, v.Data}, nil) // Unlike make, it does not clear the memory first.
}

// milliseconds is the TTL as Encode stores it.
func (v Value) milliseconds() uint64 {
	ms := v.TTL / time.Millisecond
	if v.TTL%time.Millisecond > 0 && v.TTL < MaxTTL {
		ms++
	}
	return uint64(ms)
}

// leastLifetime is the least ID that several versions may share. A smaller Mark is neither random nor a date.
const leastLifetime = 1 << 32

// lifetime returns Lifetime.ID. If the Mark is a date, that is the date on which the lifetime ends.
func (v Value) lifetime() uint64 {
	if v.Mark < leastLifetime {
		return v.Mark
	}
	return v.Mark + v.milliseconds()
}

// Continuing returns v with the lifetime of an earlier value of its key. Left is the time that remains of
// it, as Expiry.RemainingUnseen tells. Processes that know an earlier end of this lifetime keep that end.
//
// If the Mark of the result is 0, the caller draws one, as for a new TTL.
func (v Value) Continuing(earlier Value, left time.Duration) Value {
	v.TTL, v.Mark = left, 0
	if id := earlier.lifetime(); left > 0 && id >= leastLifetime {
		v.Mark = id - v.milliseconds()
	}
	return v
}

// Decode reads what Encode wrote. Data shares the memory of b. The error is a *FormatError.
func Decode(b []byte) (Value, error) {
	if len(b) == 0 {
		return Value{}, &FormatError{Came: "nothing", Expected: "a format"}
	}
	format := b[0]
	if format < formatPlain || format > formatLast {
		return Value{}, &FormatError{
			Came:     fmt.Sprintf("format %d", format),
			Expected: fmt.Sprintf("%d to %d", formatPlain, formatLast),
		}
	}
	kind := Type((format - 1) / 2)
	if format == 2*byte(kind)+formatPlain {
		return Value{Type: kind, Data: b[1:]}, nil
	}
	if len(b) < headerTTL {
		return Value{}, &FormatError{
			Came:     fmt.Sprintf("%d bytes", len(b)),
			Expected: fmt.Sprintf("a header of %d", headerTTL),
		}
	}
	ms := binary.BigEndian.Uint64(b[1:])
	if ms == 0 || ms > uint64(MaxTTL/time.Millisecond) {
		return Value{}, &FormatError{
			Came:     fmt.Sprintf("a TTL of %d ms", ms),
			Expected: fmt.Sprintf("1 to %d", MaxTTL/time.Millisecond),
		}
	}
	return Value{
		Type: kind,
		TTL:  time.Duration(ms) * time.Millisecond,
		Mark: binary.BigEndian.Uint64(b[9:]),
		Data: b[headerTTL:],
	}, nil
}
