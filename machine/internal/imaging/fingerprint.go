package imaging

import (
	"fmt"
	"hash/fnv"
	"reflect"
)

// The second look at each entry, which fit.go describes, almost doubles the time of a restore. It can only
// find something if the types have changed. So the image of a struct has a hash of its types.

// fingerprint hashes the kinds and the stored names within a type. Names in Go do not count.
func fingerprint(t reflect.Type) uint64 {
	hash := fnv.New64a()
	say := func(words ...any) { _, _ = fmt.Fprintln(hash, words...) } // A hash never fails.
	var describe func(t reflect.Type)
	numbers := map[reflect.Type]int{}
	describe = func(t reflect.Type) {
		switch n, met := numbers[t]; {
		case met:
			say("again", n)
		case hasOwnEncoding(t), t.Kind() == reflect.Struct && flattensForEver(t):
			say("coded")
		case t.Kind() == reflect.Struct:
			numbers[t] = len(numbers)
			l := layoutOf(t)
			say("struct", l.isArray, len(l.written))
			for _, at := range l.written {
				say(at.name)
				describe(at.field.Type)
			}
		case hasElem(t):
			numbers[t] = len(numbers)
			say(t.Kind())
			if isMap(t) {
				describe(t.Key())
			}
			describe(t.Elem())
		case t.Kind() == reflect.Int, t.Kind() == reflect.Uint:
			say(t.Kind(), t.Bits())
		default:
			say(t.Kind())
		}
	}
	describe(t)
	return hash.Sum64()
}
