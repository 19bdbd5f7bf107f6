package imaging

import (
	"cmp"
	"io"
	"reflect"
	"runtime"
	"slices"
	"sync"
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
	repay        func()
	checked      sync.Once
	carries      bool                // Zones travel in carriers, if the values have a place for them.
	digested     func(reflect.Value) // It changes the shallow copy of a value for a digest, unless it is nil.
}

// newTable returns an empty table. Errors call its values by the name.
func newTable(of reflect.Type, name string, shared *sharing) *table {
	t := &table{of: of, at: site{of.Elem(), name}, bytes: newNoter(of)}
	t.copier = newCopier(refers(of.Elem()) || t.bytes.use.changed.Load(), t.bytes.note)
	t.copier.shared = shared
	t.repay = t.bytes.loan()
	runtime.AddCleanup(t, func(repay func()) { repay() }, t.repay) // An image may never be written.
	return t
}

// hasOrder reports whether a type fits cmp.Ordered.
func hasOrder(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Float64 || t.Kind() == reflect.String
}

// capture runs while commands wait.
func (t *table) capture(m reflect.Value) {
	t.list(m)
	t.visit(&t.copier.planner)
}

func (t *table) list(m reflect.Value) {
	t.keys = reflect.MakeSlice(reflect.SliceOf(t.of.Key()), m.Len(), m.Len())
	t.values = reflect.MakeSlice(reflect.SliceOf(t.of.Elem()), m.Len(), m.Len())
	entry := m.MapRange()
	for i := 0; entry.Next(); i++ {
		t.keys.Index(i).SetIterKey(entry)
		t.values.Index(i).SetIterValue(entry)
	}
}

// visit gives each value to the copier or the checker.
func (t *table) visit(p *planner) {
	d := p.plan(t.at)
	for i := 0; d != nil && i < t.values.Len(); i++ {
		p.run(d, t.values.Index(i))
	}
}

// check inspects and sorts the copy, while commands go on.
func (t *table) check() error {
	t.checked.Do(func() {
		if t.unlisted.IsValid() {
			t.list(t.unlisted)
			t.unlisted = reflect.Value{}
		}
		t.checker = newChecker(t.copier)
		t.visit(&t.checker.planner)
		t.order = orderOf(t.keys)
	})
	return t.checker.err
}

// imageOf returns an image that refuses a state which would not come back from its tables.
func imageOf(tables []*table, shared *sharing, write func(sink) error) func(io.Writer) error {
	return func(w io.Writer) error {
		defer func() {
			for _, t := range tables {
				t.repay()
			}
		}()
		for _, t := range tables {
			if err := t.check(); err != nil {
				return err
			}
		}
		if err := shared.check(); err != nil {
			return err
		}
		return write(newSink(w))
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
	type row struct {
		key   K
		index int
	}
	rows := make([]row, keys.Len())
	for i := range rows {
		rows[i] = row{get(keys.Index(i)), i}
	}
	slices.SortFunc(rows, func(a, b row) int { return cmp.Compare(a.key, b.key) })
	order := make([]int, len(rows))
	for i, r := range rows {
		order[i] = r.index
	}
	return order
}
