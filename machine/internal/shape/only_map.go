package shape

import (
	"reflect"
	"sync"
)

// OnlyMap returns the map that is all the data of a machine, apart from locks. Of any other machine, only its
// program knows which fields are state.
func OnlyMap(machine any) (entries reflect.Value, ok bool) {
	v := reflect.Indirect(reflect.ValueOf(machine))
	if v.Kind() == reflect.Struct {
		var data []reflect.Value
		for f, field := range v.Fields() {
			if !isLock(f.Type) {
				data = append(data, field)
			}
		}
		if len(data) == 1 {
			v = data[0]
		}
	}
	return v, v.Kind() == reflect.Map && !v.IsNil()
}

// SameMap reports whether two machines have the same OnlyMap.
func SameMap(a, b any) bool {
	first, hasFirst := OnlyMap(a)
	second, hasSecond := OnlyMap(b)
	return hasFirst && hasSecond && first.Pointer() == second.Pointer()
}

func isLock(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t == reflect.TypeFor[sync.Mutex]() || t == reflect.TypeFor[sync.RWMutex]()
}
