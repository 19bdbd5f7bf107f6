package machine

import (
	"bufio"
	"cmp"
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/sirupsen/logrus"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine/state"
	"paxon/register"
)

// The image of a map is MessagePack:
//
//	0, mapFormat, the number of entries, then each key and its value, in the order of the keys
//
// A map within a value may have any order. No stream of encoding/gob begins with 0.
const mapFormat = 1

// MapImage copies a map, and returns a snapshot of the copy for RestoreMap. Equal maps give equal bytes, as a
// variant with liars demands. Strings keep all their bytes, whereas encoding/json replaces those that are no
// UTF-8.
//
// A value may be a number, a string, a time, a type with MarshalBinary and UnmarshalBinary, or a slice, map,
// pointer or struct of such values. A time is restored in UTC, the zone of Command.Time. Two pointers to one
// value are restored as two values.
//
// The snapshot fails for a value that would come back empty or not at all, and the replica keeps its history.
// Examples are a struct without exported fields, a struct in an interface, and a cycle. The replica warns
// once of an unexported field beside exported ones, and of a number or a list in an interface. The tag
// `msgpack:"-"` exempts a field.
//
// If the values can hold maps or pointers, the copy is deep, and Apply may change them in place. Otherwise it
// is shallow and faster, so Apply must replace a slice instead of changing its elements.
func MapImage[M ~map[K]V, K cmp.Ordered, V any](m M) Image {
	deep, fixed := refers(reflect.TypeFor[V]()), maps.Clone(m)
	inspect := sync.OnceValue(func() *copier {
		c := &copier{plans: map[site]*detach{}, path: map[[2]any]bool{}}
		var value V
		at := reflect.ValueOf(&value).Elem()
		if d := c.plan(site{at.Type(), fmt.Sprintf("a value of %T", m)}); d != nil {
			for key, original := range fixed {
				value = original
				if c.run(d, at); deep && key == key { //nolint:gocritic // NaN would add entries.
					fixed[key] = value
				}
			}
		}
		return c
	})
	if deep {
		inspect()
	}
	return func(w io.Writer) error {
		c := inspect()
		if c.err != nil {
			return c.err
		}
		warn(w, c.warnings)
		buffered, o := bufio.NewWriter(w), newOrderly()
		e := newEncoder(buffered)
		var current V // Its address gives the library the methods of the pointer.
		at := reflect.ValueOf(&current).Elem()
		err := writeMap(e, fixed, func(value V) error {
			if current = value; !deep {
				return e.EncodeValue(at)
			}
			err := o.value(at)
			_, unwritten := o.WriteTo(buffered)
			return cmp.Or(err, unwritten)
		})
		return cmp.Or(err, buffered.Flush())
	}
}

// warner is the writer that a replica gives to an Image, so that MapImage finds the log.
type warner struct {
	io.Writer
	log    logrus.FieldLogger
	warned *sync.Map
}

// warnedAnywhere is for all other writers, as when a machine compresses its image.
var warnedAnywhere sync.Map //nolint:gochecknoglobals // MapImage has no receiver.

func warn(w io.Writer, warnings []string) {
	to, is := w.(warner)
	if !is {
		to = warner{w, logrus.StandardLogger(), &warnedAnywhere}
	}
	for _, text := range warnings {
		if _, again := to.warned.LoadOrStore(text, nil); !again {
			to.log.Warn("MapImage: " + text)
		}
	}
}

// warning gives the body of an image a warner.
func (h *host) warning(write state.ImageWriter) state.ImageWriter {
	return func(next register.Instance, head []byte, body func(io.Writer) error) (state.Base, error) {
		return write(next, head, func(w io.Writer) error {
			return body(warner{w, h.node.Log(), &h.counts.warned})
		})
	}
}

func newEncoder(w io.Writer) *msgpack.Encoder {
	e := msgpack.NewEncoder(w)
	e.UseCompactInts(true)
	return e
}

func writeMap[M ~map[K]V, K cmp.Ordered, V any](e *msgpack.Encoder, m M, write func(V) error) error {
	if err := e.EncodeMulti(0, mapFormat, len(m)); err != nil {
		return err
	}
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if err := cmp.Or(e.Encode(key), write(m[key])); err != nil {
			return err
		}
	}
	return nil
}

// RestoreMap replaces the entries of a map, which must not be nil, by those of a MapImage. That image must be
// the rest of r. RestoreMap also reads a map that encoding/gob has written, so a program can change over.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	clear(m)
	buffered := bufio.NewReader(r)
	if first, err := buffered.Peek(1); err == nil && first[0] != 0 {
		if err := gob.NewDecoder(buffered).Decode(&m); err != nil {
			return fmt.Errorf("machine: the snapshot of a map: expected MapImage or encoding/gob: %w", err)
		}
		return nil
	}
	d := msgpack.NewDecoder(buffered)
	var zero, format, entries int
	if err := d.DecodeMulti(&zero, &format, &entries); err != nil {
		return fmt.Errorf("machine: the beginning of a map's snapshot: %w", err)
	}
	if format != mapFormat {
		return fmt.Errorf("machine: a map's snapshot has format %d: expected %d: run the build that has "+
			"written it", format, mapFormat)
	}
	for i := range entries {
		var key K
		var value V
		if err := d.DecodeMulti(&key, &value); err != nil {
			return fmt.Errorf("machine: entry %d of %d in the snapshot of a %T: %w", i+1, entries, m, err)
		}
		toUTC(reflect.ValueOf(&value))
		m[key] = value
	}
	return nil
}
