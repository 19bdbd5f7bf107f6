package shape

import "reflect"

// References returns the addresses by which a machine can be recognized when it comes again, perhaps in a new
// wrapper. They are those of the machine itself, and of the maps and the machines in its fields. M is the
// interface of a machine.
func References[M any](m M) []*byte {
	const depth = 8 // Machines may refer to each other.
	return references(reflect.ValueOf(m), reflect.TypeFor[M](), depth)
}

func references(v reflect.Value, machine reflect.Type, depth int) (all []*byte) {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if kind := v.Kind(); (kind == reflect.Pointer || kind == reflect.Map) && !v.IsNil() {
		all = append(all, (*byte)(v.UnsafePointer()))
	}
	s := reflect.Indirect(v)
	if s.Kind() != reflect.Struct || depth == 0 {
		return all
	}
	// A struct that is passed by value can change only what its fields refer to.
	byValue := v.Kind() == reflect.Struct
	for f, field := range s.Fields() {
		if byValue || f.Type.Kind() == reflect.Map || has(f.Type, machine) {
			all = append(all, references(field, machine, depth-1)...)
		}
	}
	return all
}
