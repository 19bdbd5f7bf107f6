package typed

import (
	"fmt"
	"reflect"
)

// A walk through a value ends at its first error, by a panic that guarded turns into that error again.
type failure struct{ error }

func check(err error) {
	if err != nil {
		panic(failure{err})
	}
}

// guarded also returns an error if a method of the program panics.
func guarded(run func()) (err error) {
	defer func() {
		switch why := recover().(type) {
		case nil:
		case failure:
			err = why.error
		default:
			err = fmt.Errorf("panic: %v", why)
		}
	}()
	run()
	return nil
}

// mostLevels bounds the nesting of values, so that no walk overflows its stack. A link of a list takes two.
const mostLevels = 1 << 20

// walk is what all walks know of their position.
type walk struct {
	at     *field // The innermost one, or nil.
	levels int
}

// site names the position, for errors.
func (w *walk) site() string {
	if w.at == nil {
		return "the state"
	}
	return w.at.site
}

const byKeys = "refer to other entries by their keys"

// enter counts a level. The caller takes it back.
func (w *walk) enter(s *shape) {
	w.levels++
	if w.levels > mostLevels {
		w.refuse(s, "it lies in a chain of more than 500,000 references", byKeys)
	}
}

func (w *walk) refuse(s *shape, why, remedy string) {
	check(fmt.Errorf("machine: a snapshot cannot store %s, a %v: %s: %s, or exempt a field by the tag "+
		"`msgpack:\"-\"`: with DigestEvery, see \"Change the bytes of a snapshot\" in docs/upgrade.md",
		w.site(), s, why, remedy))
}

// addressable returns a shallow copy of a value.
func addressable(v reflect.Value) reflect.Value {
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	return copied
}
