package imaging

import (
	"bytes"
	"reflect"
	"runtime"
	"sync"
	"weak"

	"github.com/vmihailenco/tagparser/v2"

	"paxon/machine/internal/typed"
)

// A field that a snapshot lacks must get the value of a new machine, as at a replica without that snapshot.
// But a restore may come after many commands. So the first snapshot of each struct is kept: a replica writes
// or restores one before its first command.

// firstImages has that snapshot for each struct, until the struct is collected.
var firstImages sync.Map //nolint:gochecknoglobals // RestoreStruct has no receiver.

// mostFirstBytes is small, because a program may pass another large struct to each snapshot.
const mostFirstBytes = 256 << 10

// keepFirst returns the first snapshot of a struct, which is nil if it has failed. The state is a pointer.
func keepFirst(state any) []byte {
	address := (*byte)(reflect.ValueOf(state).UnsafePointer())
	var key any = [2]any{weak.Make(address), reflect.TypeOf(state)}
	kept, known := firstImages.Load(key)
	if !known {
		kept = typed.Small(state, mostFirstBytes)
		firstImages.Store(key, kept)
		runtime.AddCleanup(address, firstImages.Delete, key)
	}
	image, _ := kept.([]byte)
	return image
}

// firstState returns a pointer to the struct of the first snapshot, or else to the present fields.
func firstState(state any) any {
	first := reflect.New(reflect.TypeOf(state).Elem()).Interface()
	if typed.RestoreStruct(first, nil, bytes.NewReader(keepFirst(state))) != nil {
		typed.Assign(first, state)
	}
	return first
}

// empty drops what is not stored and must not outlive a restore, in a struct and those that it has by value.
func empty(s reflect.Value) {
	for f, v := range s.Fields() {
		tag := tagparser.Parse(f.Tag.Get("msgpack"))
		v = reflect.NewAt(f.Type, v.Addr().UnsafePointer()).Elem() // The field may be unexported.
		switch skipped := tag.Name == "-"; {
		case skipped && tag.HasOption("reset") && v.Kind() == reflect.Map:
			v.Set(reflect.MakeMap(f.Type))
		case skipped && tag.HasOption("reset"), !skipped && tag.HasOption("exported"):
			v.SetZero()
		case !skipped && v.Kind() == reflect.Struct:
			empty(v)
		}
	}
}
