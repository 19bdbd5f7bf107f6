package imaging

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"hash"
	"io"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// sink is the writer of an image.
type sink struct {
	*bufio.Writer
	digest bool // It is a hash. That gets no zones, so it depends neither on the release nor on the process.
}

func newSink(w io.Writer) sink {
	_, digest := w.(hash.Hash)
	return sink{bufio.NewWriter(w), digest}
}

// write writes the image of a table that has passed its check.
func (t *table) write(w sink) error {
	var zones []byte
	if !w.digest {
		var err error
		if zones, err = t.encodeZones(); err != nil {
			return err
		}
	}
	key := site{t.of.Key(), "a key"}
	writeKey := writerTo(w.Writer, key, w.digest, reflect.PointerTo(key.Type).NumMethod() > 0, nil)
	trailer, err := t.writeHead(w.Writer, writeKey, zones)
	if err != nil {
		return err
	}
	if err := t.writeEntries(w, writeKey); err != nil {
		return err
	}
	_, _ = w.Write(trailer) // Flush repeats the error.
	return w.Flush()
}

// writeHead writes all that precedes the real entries. It returns the zones if no carrier takes them.
func (t *table) writeHead(w *bufio.Writer, writeKey write, zones []byte) (trailer []byte, err error) {
	e, n := newEncoder(w), len(t.order)
	if zones == nil {
		return nil, e.EncodeMulti(0, mapFormat, n)
	}
	var form carrier
	if t.carries {
		form = carrierOf(t.at.Type)
	}
	if form.size == 0 {
		return zones, e.EncodeMulti(0, msgpack.RawMessage{zonesInTrailer, 0, mapFormat}, n)
	}
	carriers := (len(zones) + form.size - 1) / form.size
	if err := e.EncodeMulti(0, msgpack.RawMessage{zonesCarried, mapFormat}, carriers+n); err != nil {
		return nil, err
	}
	key := shortest(t.keys, t.order)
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

func (t *table) writeEntries(w sink, writeKey write) error {
	verify := t.checker.doubts || t.checker.compares
	taken := newTaker(w.Writer, t.bytes.seed, !verify)
	c := t.checker.comparer()
	if w.digest && reaches(t.at.Type, isOneWay) { // A digest has the method's text in place of the value.
		c = nil
	}
	writeValue := writerTo(taken, t.at, w.digest, verify, c)
	second := newCopier(false, nil)
	second.lossy = len(t.checker.changed) > 0 // All releases write what the methods have made of a value.
	if t.bytes.shares {
		second.bytes = taken.take
	}
	var take plan
	if t.bytes.shares || second.lossy {
		take = second.plan(t.at)
	}
	value := reflect.New(t.at.Type).Elem() // The table stays as it is, because it may be written again.
	for _, i := range t.order {
		value.Set(t.values.Index(i))
		if w.digest && t.digested != nil {
			t.digested(value)
		}
		taken.next()
		second.run(take, value)
		if err := cmp.Or(second.err, writeKey(t.keys.Index(i)), writeValue(value)); err != nil {
			return err
		}
	}
	if t.bytes.shares && taken.sum != t.bytes.sum {
		return t.bytes.use.refuse(t.of)
	}
	return nil
}

// encodeZones returns the zones with their length, or nil if they have nothing to tell.
func (t *table) encodeZones() ([]byte, error) {
	times, unused := newZones(), t.checker.unused()
	times.changed = t.checker.changed
	list := bytes.NewBuffer(append(make([]byte, lengthBytes), zonesFormat))
	e := newEncoder(list)
	var last zoned
	next := 0
	err := t.at.try(func() error { // The encoding of a key may panic.
		for i, row := range t.order {
			var found zoned
			if t.checker.zoned || len(times.changed) > 0 {
				times.seen.forget()
				found, _ = times.find(t.values.Index(row))
			}
			if i == 0 && unused.Within != nil {
				found.Within = append(found.Within, unused)
			}
			if found.Zone == nil && found.Within == nil {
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
		return nil, fmt.Errorf("machine: a snapshot cannot store %s: %w",
			cmp.Or(times.failed, t.at.name), times.err)
	}
	if err != nil || next == 0 {
		return nil, err
	}
	binary.BigEndian.PutUint64(list.Bytes(), uint64(list.Len()-lengthBytes))
	return list.Bytes(), nil
}

// writerTo returns the writer of keys or of values, which must be addressable. With verify, it first decodes
// each as a restore does. A comparer, unless it is nil, then checks the decoded value.
func writerTo(w io.Writer, at site, digest, verify bool, c *comparer) write {
	if !verify && !refers(at.Type) {
		return newEncoder(w).EncodeValue
	}
	o, unread, back := newOrderly(), bytes.NewReader(nil), reflect.New(at.Type)
	o.digest = digest
	d, of := msgpack.NewDecoder(unread), o.writerOf(at.Type)
	encode := func(v reflect.Value) error {
		if err := of.run(v); err != nil || !verify {
			return err
		}
		back.Elem().SetZero()
		unread.Reset(o.Bytes())
		if err := d.Decode(back.Interface()); err != nil || unread.Len() == 0 {
			return err
		}
		return fmt.Errorf("decoding leaves %d bytes", unread.Len())
	}
	return func(v reflect.Value) error {
		err := at.try(func() error { return encode(v) })
		if c != nil {
			err = c.check(at, v, back.Elem(), err)
		}
		_, unwritten := o.WriteTo(w)
		return cmp.Or(err, unwritten)
	}
}
