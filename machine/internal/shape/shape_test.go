package shape_test

import (
	"reflect"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/machine/internal/shape"
)

type (
	machine interface{ Apply() }
	durable interface {
		machine
		Sync()
	}
)

type memory map[string]int

func (memory) Apply() {}

type disk struct{ path string } //nolint:recvcheck // Only its pointer is durable.

func (disk) Apply() {}
func (*disk) Sync() {}

// holder is a machine with any one field.
type holder[T any] struct{ field T }

func (holder[T]) Apply() {}

type sealed struct {
	machine
	shape.Intended
}

func TestHidden(t *testing.T) {
	open := &disk{"path"}
	ring := &holder[[]machine]{}
	ring.field = []machine{ring, ring, memory{}}
	list := []machine{memory{}, open}
	prefixFirst := [2]machine{holder[[]machine]{list[:1]}, holder[[]machine]{list}}
	for name, c := range map[string]struct {
		machine
		hides bool
	}{
		"an embedded machine":   {struct{ machine }{open}, true},
		"two wrappers":          {&struct{ machine }{struct{ machine }{open}}, true},
		"a pointer":             {holder[*disk]{open}, true},
		"a value":               {&holder[disk]{*open}, true},
		"a copy without Sync":   {*open, true},
		"a field of that kind":  {holder[durable]{open}, true},
		"a map of machines":     {holder[map[int]machine]{map[int]machine{1: memory{}, 2: open}}, true},
		"a list of machines":    {holder[[]*disk]{[]*disk{nil, open}}, true},
		"behind a known prefix": {holder[[2]machine]{prefixFirst}, true},
		"an unintended wrapper": {sealed{open, false}, true},

		"nil":                   {nil, false},
		"a durable one":         {open, false},
		"a durable wrapper":     {struct{ durable }{open}, false},
		"a machine in memory":   {struct{ machine }{memory{"a": 1}}, false},
		"an unused pointer":     {holder[*disk]{}, false},
		"an unused value":       {holder[disk]{}, false},
		"a field of type any":   {holder[any]{open}, false},
		"machines in a ring":    {ring, false},
		"an intended wrapper":   {sealed{open, true}, false},
		"a wrapper around that": {struct{ machine }{sealed{open, true}}, false},
	} {
		var want reflect.Type
		if c.hides {
			want = reflect.TypeFor[disk]()
		}
		assert.Equal(t, want, shape.Hidden[machine, durable](c.machine), name)
	}
}

func TestOnlyMap(t *testing.T) {
	type locked struct {
		sync.RWMutex
		entries memory
	}
	m := memory{"a": 1}
	for _, only := range []any{m, &m, holder[memory]{m}, &locked{entries: m}} {
		entries, ok := shape.OnlyMap(only)
		assert.True(t, ok && entries.Len() == 1, "%T", only)
	}
	two := struct{ state, metrics memory }{m, m}
	for _, other := range []any{nil, memory(nil), (*locked)(nil), &disk{}, two} {
		_, ok := shape.OnlyMap(other)
		assert.False(t, ok, "%T", other)
	}
}
