package untyped

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"hash"
	"io"
	"reflect"
	"runtime"
	"slices"
	"sync"

	"github.com/vmihailenco/msgpack/v5"
)

// table is the copy of a map whose keys have an order.
type table struct {
	of           reflect.Type  // The type of the machine's map.
	at           site          // Of its values.
	keys, values reflect.Value // Two slices, with the entries in any order.
	order        []int         // Their indexes, by the keys.
	unlisted     reflect.Value // A clone of the map, which stands in for the slices until the check.
	copier       *copier
	checker      *checker
	bytes        *noter
	carries      bool                // Its notes travel in carriers, if the values have a place for them.
	digested     func(reflect.Value) // It changes the shallow copy of a value for a digest, unless it is nil.
}

// newTable returns an empty table. Errors call its values by the name.
func newTable(of reflect.Type, name string, shared *sharing) *table {
	t := &table{of: of, at: site{of.Elem(), name}, bytes: newNoter(of)}
	t.copier = newCopier(refers(of.Elem()) || t.bytes.use.changed.Load(), t.bytes.note)
	t.copier.shared = shared
	runtime.AddCleanup(t, func(repay func()) { repay() }, t.bytes.repay) // An image may never be written.
	return t
}

// hasOrder reports whether a type fits cmp.Ordered.
func hasOrder(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Float64 || t.Kind() == reflect.String
}

// capture runs while commands wait.
func (t *table) capture(m reflect.Value) {
	t.list(m)
	t.copier.run(t.copier.ofElements(t.listed()), t.values)
}

func (t *table) listed() site { return site{t.values.Type(), t.at.name} }

func (t *table) list(m reflect.Value) {
	t.keys = reflect.MakeSlice(reflect.SliceOf(t.of.Key()), m.Len(), m.Len())
	t.values = reflect.MakeSlice(reflect.SliceOf(t.of.Elem()), m.Len(), m.Len())
	entry := m.MapRange()
	for i := 0; entry.Next(); i++ {
		t.keys.Index(i).SetIterKey(entry)
		t.values.Index(i).SetIterValue(entry)
	}
}

// check inspects and sorts the copy, while commands go on.
func (t *table) check() error {
	if t.unlisted.IsValid() {
		t.list(t.unlisted)
		t.unlisted = reflect.Value{}
	}
	t.order = orderOf(t.keys)
	t.checker = newChecker(t.copier)
	err := t.at.try(func() error { // A method IsZero may panic.
		t.checker.run(t.checker.ofElements(t.listed()), t.values)
		return nil
	})
	return cmp.Or(t.checker.err, err)
}

// imageOf returns an image that refuses a state which would not come back from its tables.
func imageOf(tables []*table, shared *sharing, write func(sink) error) func(io.Writer) error {
	check := sync.OnceValue(func() error {
		for _, t := range tables {
			if err := t.check(); err != nil {
				return err
			}
		}
		return shared.check()
	})
	return func(w io.Writer) error {
		for _, t := range tables {
			defer t.bytes.repay() //nolint:gocritic // Each table is needed until the image is written.
		}
		if err := check(); err != nil {
			return err
		}
		_, digest := w.(hash.Hash)
		return write(sink{bufio.NewWriter(w), digest})
	}
}

func orderOf(keys reflect.Value) []int {
	switch key := reflect.Zero(keys.Type().Elem()); {
	case key.CanInt():
		return orderBy(keys, reflect.Value.Int)
	case key.CanUint():
		return orderBy(keys, reflect.Value.Uint)
	case key.CanFloat():
		return orderBy(keys, reflect.Value.Float)
	default:
		return orderBy(keys, reflect.Value.String)
	}
}

func orderBy[K cmp.Ordered](keys reflect.Value, get func(reflect.Value) K) []int {
	order, plain := make([]int, keys.Len()), make([]K, keys.Len())
	for i := range order {
		order[i] = i
		plain[i] = get(keys.Index(i))
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(plain[a], plain[b]) })
	return order
}

// sink is the writer of an image.
type sink struct {
	*bufio.Writer
	digest bool // It is a hash. That gets no notes, so it depends neither on the release nor on the process.
}

// write writes the image of a table that has passed its check.
func (t *table) write(w sink) error {
	notes, lossy, err := t.encodeNotes(w.digest)
	if err != nil {
		return err
	}
	key := site{t.of.Key(), "a key"}
	writeKey := writerTo(w.Writer, key, w.digest, reflect.PointerTo(key.Type).NumMethod() > 0, nil)
	trailer, err := t.writeHead(w.Writer, writeKey, notes)
	if err != nil {
		return err
	}
	if err := t.writeEntries(w, writeKey, lossy); err != nil {
		return err
	}
	_, _ = w.Write(trailer) // Flush repeats an error.
	return w.Flush()
}

// writeHead writes all that precedes the real entries. It returns the notes if no carrier takes them.
func (t *table) writeHead(w *bufio.Writer, writeKey write, notes []byte) (trailer []byte, err error) {
	e, n := newEncoder(w), len(t.order)
	if notes == nil {
		return nil, e.EncodeMulti(0, mapFormat, n)
	}
	var form carrier
	if t.carries {
		form = carrierOf(t.at.Type)
	}
	if form.size == 0 {
		return notes, e.EncodeMulti(0, msgpack.RawMessage{notesInTrailer, 0, mapFormat}, n)
	}
	carriers := (len(notes) + form.size - 1) / form.size
	_ = e.EncodeMulti(0, msgpack.RawMessage{notesCarried, mapFormat}, carriers+n) // Flush repeats an error.
	key := shortest(t.keys, t.order)
	for piece := range slices.Chunk(notes, form.size) {
		if err := writeKey(key); err != nil {
			return nil, err
		}
		_, _ = w.Write(form.around(piece))
	}
	return nil, nil
}

func (t *table) writeEntries(w sink, writeKey write, lossy bool) error {
	c := t.checker
	verify := c.doubts || c.compares
	taken := &taker{Writer: w.Writer, seed: t.bytes.seed, direct: !verify, large: map[extent]bool{}}
	if !c.compares || w.digest && reaches(t.at.Type, isOneWay) { // Its digest has the method's text.
		c = nil
	}
	writeValue := writerTo(taken, t.at, w.digest, verify, c)
	second := newCopier(false, nil)
	second.lossy = lossy // All releases write what the methods have made of a value.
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
		taken.scratch = taken.scratch[:0]
		clear(taken.large)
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

// writerTo returns the writer of keys or of values, which must be addressable. With verify, it first decodes
// each as a restore does. A checker, unless it is nil, then checks the decoded value.
func writerTo(w io.Writer, at site, digest, verify bool, c *checker) write {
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
			err = c.checkSame(at, v, back.Elem(), err)
		}
		_, unwritten := o.WriteTo(w)
		return cmp.Or(err, unwritten)
	}
}
