package imaging

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"hash"
	"io"
	"maps"
	"reflect"
	"runtime"
	"slices"
	"sync"

	"github.com/vmihailenco/msgpack/v5"
)

// The image of a map is MessagePack:
//
//	0, mapFormat, the number of entries, then each key and its value, in the order of the keys
//
// A map within a value may have any order. No stream of encoding/gob begins with 0. If some time is not in
// UTC, the image also has zones, as carrier.go describes. It then has mapFormat as a wider integer,
// whose code tells where they are. After their length, the zones are:
//
//	zonesFormat, then for each entry with zones: how many entries without zones precede it since the last
//	such entry, and its zoned, or nil if that is the same as the last one
const (
	mapFormat      = 1
	zonesFormat    = 1
	zonesCarried   = 0xcc // The code of a uint8.
	zonesInTrailer = 0xcd // The code of a uint16.
)

// OfMap is machine.MapImage.
func OfMap[M ~map[K]V, K cmp.Ordered, V any](m M) func(io.Writer) error {
	of := reflect.TypeFor[M]()
	if err := checkExported(of); err != nil {
		return func(io.Writer) error { return err }
	}
	return capture(map[K]V(m), of).write
}

// captured is the copy of a map.
type captured[K cmp.Ordered, V any] struct {
	entries   map[K]V
	of        reflect.Type // The type of the machine's map.
	values    site
	copier    *copier
	bytes     *noter
	repay     func()
	copies    bool // Each value has parts that the copier replaces.
	inspected sync.Once
}

// capture runs while commands wait.
func capture[K cmp.Ordered, V any](m map[K]V, of reflect.Type) *captured[K, V] {
	c := &captured[K, V]{entries: maps.Clone(m), of: of, values: valuesOf(of), bytes: newNoter(of)}
	deep := refers(c.values.Type) || c.bytes.use.changed.Load()
	c.copies = deep || newCopier(deep, nil).plan(c.values) != nil
	c.copier = newCopier(deep, c.bytes.note)
	c.visit()
	c.repay = c.bytes.loan()
	runtime.AddCleanup(c, func(repay func()) { repay() }, c.repay) // An image may never be written.
	return c
}

func valuesOf(m reflect.Type) site { return site{m.Elem(), fmt.Sprintf("a value of %v", m)} }

// visit gives each value to the copier.
func (c *captured[K, V]) visit() {
	plan := c.copier.plan(c.values)
	if plan == nil {
		return
	}
	var value V
	at := reflect.ValueOf(&value).Elem()
	for key, original := range c.entries {
		if key != key { //nolint:gocritic // NaN would add entries.
			continue
		}
		value = original
		before := c.bytes.copied
		c.copier.run(plan, at)
		if c.copies || c.bytes.copied > before {
			c.entries[key] = value
		}
	}
}

// inspect checks the copy, while commands go on.
func (c *captured[K, V]) inspect() {
	c.copier.paused = false
	c.copier.bytes = nil
	c.copier.plans = map[site]*detach{}
	c.visit()
}

// write is the Image.
func (c *captured[K, V]) write(w io.Writer) error {
	defer c.repay()
	c.inspected.Do(c.inspect)
	if c.copier.err != nil {
		return c.copier.err
	}
	warn(w, c.copier.warnings)
	buffered := bufio.NewWriter(w)
	keys := slices.Sorted(maps.Keys(c.entries))
	writeKey := writerOf[K](buffered, "a key", reflect.TypeFor[*K]().NumMethod() > 0, nil)
	var zones []byte
	// A digest has no zones, so that it depends neither on the release nor on the zone of the process.
	if _, isDigest := w.(hash.Hash); !isDigest {
		var err error
		if zones, err = c.encodeZones(keys); err != nil {
			return err
		}
	}
	trailer, err := c.writeHead(buffered, keys, writeKey, zones)
	if err != nil {
		return err
	}
	if err := c.writeEntries(buffered, keys, writeKey); err != nil {
		return err
	}
	_, _ = buffered.Write(trailer) // Flush repeats the error.
	return buffered.Flush()
}

// writeHead writes all that precedes the real entries. It returns the zones if no carrier can take them.
func (c *captured[K, V]) writeHead(
	w *bufio.Writer, keys []K, writeKey func(K) error, zones []byte,
) (trailer []byte, err error) {
	e := newEncoder(w)
	if zones == nil {
		return nil, e.EncodeMulti(0, mapFormat, len(keys))
	}
	form := carrierOf(c.values.Type)
	if form.size == 0 {
		return zones, e.EncodeMulti(0, msgpack.RawMessage{zonesInTrailer, 0, mapFormat}, len(keys))
	}
	carriers := (len(zones) + form.size - 1) / form.size
	if err := e.EncodeMulti(0, msgpack.RawMessage{zonesCarried, mapFormat}, carriers+len(keys)); err != nil {
		return nil, err
	}
	key := shortest(keys)
	for piece := range slices.Chunk(zones, form.size) {
		if err := writeKey(key); err != nil {
			return nil, err
		}
		if _, err := w.Write(form.around(piece)); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

func (c *captured[K, V]) writeEntries(w *bufio.Writer, keys []K, writeKey func(K) error) error {
	verify := c.copier.doubts || c.copier.compares
	taken := newTaker(w, c.bytes.seed, !verify)
	writeValue := writerOf[V](taken, c.values.name, verify, c.copier.comparer())
	second := newCopier(false, taken.take)
	var take detach
	if c.bytes.shares {
		take = second.plan(c.values)
	}
	var value V
	at := reflect.ValueOf(&value).Elem()
	for _, key := range keys {
		value = c.entries[key]
		taken.next()
		second.run(take, at)
		if err := cmp.Or(second.err, writeKey(key), writeValue(value)); err != nil {
			return err
		}
	}
	if c.bytes.shares && taken.sum != c.bytes.sum {
		return c.bytes.use.refuse(c.of)
	}
	return nil
}

// encodeZones returns the zones with their length, or nil if all times are in UTC.
func (c *captured[K, V]) encodeZones(keys []K) ([]byte, error) {
	times := newZones()
	if !times.isTimed(c.values.Type) {
		return nil, nil
	}
	var value V
	var last zoned
	at := reflect.ValueOf(&value).Elem()
	list := bytes.NewBuffer(append(make([]byte, lengthBytes), zonesFormat))
	e := newEncoder(list)
	next := 0
	err := c.values.try(func() error { // The encoding of a key may panic.
		for i, key := range keys {
			value = c.entries[key]
			times.seen = nil
			found, has := times.find(at)
			if !has {
				continue
			}
			var changed any
			if !found.equals(last) {
				changed = found
			}
			if err := e.EncodeMulti(i-next, changed); err != nil {
				return err
			}
			last = found
			next = i + 1
		}
		return nil
	})
	if times.err != nil {
		return nil, fmt.Errorf("machine: MapImage cannot store %s: %w", c.values.name, times.err)
	}
	if err != nil || next == 0 {
		return nil, err
	}
	binary.BigEndian.PutUint64(list.Bytes(), uint64(list.Len()-lengthBytes))
	return list.Bytes(), nil
}

func newEncoder(w io.Writer) *msgpack.Encoder {
	e := msgpack.NewEncoder(w)
	e.UseCompactInts(true)
	return e
}

// writerOf returns the writer of keys or of values. With verify, it first decodes each as RestoreMap does.
// A comparer, unless it is nil, then checks the decoded value.
func writerOf[T any](w io.Writer, name string, verify bool, c *comparer) func(T) error {
	var current, back T // Their addresses give the library the methods of the pointer.
	at, o, unread := reflect.ValueOf(&current).Elem(), newOrderly(), bytes.NewReader(nil)
	e, d, direct := newEncoder(w), msgpack.NewDecoder(unread), !verify && !refers(at.Type())
	values := site{at.Type(), name}
	encode := func() error {
		if err := o.value(at); err != nil || !verify {
			return err
		}
		back = *new(T)
		unread.Reset(o.Bytes())
		if err := d.Decode(&back); err != nil || unread.Len() == 0 {
			return err
		}
		return fmt.Errorf("decoding leaves %d bytes", unread.Len())
	}
	return func(value T) error {
		if current = value; direct {
			return e.EncodeValue(at)
		}
		err := values.try(encode)
		if c != nil {
			err = c.check(values, at, reflect.ValueOf(&back).Elem(), err)
		}
		_, unwritten := o.WriteTo(w)
		return cmp.Or(err, unwritten)
	}
}
