package untyped_test

import (
	"bytes"
	"fmt"
	"math/big"
	"math/rand/v2"
	"net"
	"net/netip"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/internal/imaging"
)

// Package reflect can neither embed a type nor give it methods. So this test draws plain structs, and
// TestADrawnValueComesBackOrFailsItsImage in package machine draws the others as source.
func TestADrawnStructComesBackEqualOrIsRefused(t *testing.T) {
	cameBack, refused := 0, 0
	for seed := range uint64(400) {
		of := (&drawer{Rand: rand.New(rand.NewPCG(seed, 0))}).structType(3)
		draw := func(stream uint64) (any, *drawer) {
			d := &drawer{Rand: rand.New(rand.NewPCG(seed, stream)), made: map[reflect.Type]reflect.Value{}}
			state := reflect.New(of)
			d.fill(state.Elem())
			return state.Interface(), d
		}
		state, d := draw(1)
		snapshot := imaging.OfStruct(state)
		overwrite(reflect.ValueOf(state).Elem()) // Apply goes on.
		var image bytes.Buffer
		err := snapshot(&image)
		if d.doomed {
			refused++
			require.Error(t, err, "seed %d", seed)
			require.Regexp(t, `\.(F\d|V),`, err.Error(), "seed %d: the error names a field", seed)
			continue
		}
		cameBack++
		require.NoError(t, err, "seed %d", seed)
		stored := image.String()
		expected, _ := draw(1)
		back, _ := draw(2) // A restore replaces any state.
		require.NoError(t, imaging.RestoreStruct(back, &image), "seed %d", seed)
		require.True(t, reflect.DeepEqual(expected, back), "seed %d: %+v is now %+v", seed, expected, back)
		require.Equal(t, stored, written(t, imaging.OfStruct(back)).String(), "seed %d", seed)
	}
	require.Greater(t, refused, 20)
	require.Greater(t, cameBack, 200)
}

// A build changes one field at some depth. It then reads each stored value, or refuses the image.
func TestADrawnEditOfATypeKeepsEachValueOrIsRefused(t *testing.T) {
	opened, refused := map[edit]int{}, map[edit]int{}
	for seed := range uint64(360) {
		d := &drawer{Rand: rand.New(rand.NewPCG(seed, 0)), made: map[reflect.Type]reflect.Value{}}
		was, how := reflect.New(d.structType(2)), edit(seed%uint64(edits))
		d.fill(was.Elem())
		if d.doomed {
			continue
		}
		is := reflect.New(d.edited(was.Type().Elem(), how))
		err := imaging.RestoreStruct(is.Interface(), written(t, imaging.OfStruct(was.Interface())))
		if err != nil {
			refused[how]++
			continue
		}
		opened[how]++
		before, after := leavesOf(was), leavesOf(is)
		require.Subset(t, before, after, "seed %d: %v is now %v", seed, was.Type(), is.Type())
		if how != declares {
			require.Subset(t, after, before, "seed %d: %v is now %v", seed, was.Type(), is.Type())
		}
	}
	for how := range edits {
		require.Positive(t, opened[how], how)
		require.Equal(t, how != adds && how != declares && how != points, refused[how] > 0, how)
	}
}

// edit is what a build does to a field.
type edit int

const (
	adds edit = iota
	removes
	declares // It removes the field, and says so.
	renames
	points
	retypes
	edits
)

// edited changes a field of the struct, or of one that lies within it.
func (d *drawer) edited(t reflect.Type, how edit) reflect.Type {
	switch t.Kind() {
	case reflect.Pointer:
		return reflect.PointerTo(d.edited(t.Elem(), how))
	case reflect.Slice:
		return reflect.SliceOf(d.edited(t.Elem(), how))
	case reflect.Map:
		return reflect.MapOf(t.Key(), d.edited(t.Elem(), how))
	default:
		return d.editedStruct(t, how)
	}
}

func (d *drawer) editedStruct(t reflect.Type, how edit) reflect.Type {
	fields := slices.Collect(t.Fields())
	i := d.IntN(len(fields))
	switch f := &fields[i]; {
	case hasDrawnStruct(f.Type) && d.IntN(3) > 0:
		f.Type = d.edited(f.Type, how)
	case how == adds:
		fields = append(fields, reflect.StructField{Name: "Added", Type: d.anyType(1)})
	case how == removes:
		fields = slices.Delete(fields, i, i+1)
	case how == declares:
		f.Tag = `msgpack:"-"`
	case how == renames:
		f.Name += "New"
	case how == points:
		f.Type = reflect.PointerTo(f.Type)
	default:
		f.Type = d.retyped(f.Type)
	}
	return reflect.StructOf(fields)
}

// retyped avoids the types that read the bytes of the given one as a value of their own. Bytes name no type,
// as TestSomeTypesHaveTheSameImage shows.
func (d *drawer) retyped(from reflect.Type) reflect.Type {
	to := d.typeOfOne(0, int8(0), uint8(0), float32(0), false, "", time.Time{}, netip.Addr{},
		netip.AddrPort{}, []int{}, map[string]int{}, point{})
	switch fmt.Sprint(from, " to ", to) {
	case "netip.Addr to string", "[]uint8 to netip.AddrPort", "*big.Int to netip.AddrPort":
		return d.retyped(from)
	default:
		return to
	}
}

func hasDrawnStruct(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return t.Name() == "" && hasDrawnStruct(t.Elem())
	default:
		return t.Name() == "" && t.Kind() == reflect.Struct
	}
}

// leavesOf returns the text of each part of a value that is not zero, by its path.
func leavesOf(v reflect.Value) map[string]string {
	leaves := map[string]string{}
	var walk func(v reflect.Value, path string)
	walk = func(v reflect.Value, path string) {
		switch kind := v.Kind(); {
		case !v.IsValid() || v.IsZero():
		case kind == reflect.Pointer && v.Type() != reflect.TypeFor[*big.Int](), kind == reflect.Interface:
			walk(v.Elem(), path)
		case kind == reflect.Struct && (v.NumField() == 0 || v.Type().Field(0).IsExported()):
			for f, field := range v.Fields() {
				walk(field, path+"."+f.Name)
			}
		case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 && v.Type().Name() == "":
			walk(reflect.ValueOf(string(v.Bytes())), path)
		case kind == reflect.Map, kind == reflect.Slice && v.Type().Name() == "":
			for key, element := range v.Seq2() {
				walk(element, fmt.Sprint(path, ".", key))
			}
		default:
			leaves[path] = fmt.Sprint(v)
		}
	}
	walk(v, "")
	return leaves
}

// drawer draws types and values.
type drawer struct {
	*rand.Rand
	made   map[reflect.Type]reflect.Value // The last pointer or map of each type.
	doomed bool                           // The value cannot come back.
}

func (d *drawer) structType(depth int) reflect.Type {
	fields := make([]reflect.StructField, 1+d.IntN(4))
	for i := range fields {
		fields[i] = reflect.StructField{Name: fmt.Sprint("F", i), Type: d.anyType(depth)}
		kind := fields[i].Type.Kind()
		if d.IntN(3) == 0 && (kind < reflect.Array || kind == reflect.Pointer) {
			fields[i].Tag = `msgpack:",omitempty"`
		}
	}
	return reflect.StructOf(fields)
}

func (d *drawer) typeOfOne(values ...any) reflect.Type {
	return reflect.TypeOf(values[d.IntN(len(values))])
}

func (d *drawer) anyType(depth int) reflect.Type {
	switch choice := d.IntN(10); {
	case depth == 0 || choice < 3:
		return d.typeOfOne(0, uint8(0), 0.0, false, "", []byte{}, time.Time{}, netip.Addr{}, new(0), new(""),
			new(big.Int), Secret(""), status(0), point{}, in[any]{}, net.IP{})
	case choice < 6:
		key := d.typeOfOne("", "", 0, uint8(0), Secret(""), time.Time{}, [2]int{}, netip.Addr{})
		return reflect.MapOf(key, d.anyType(depth-1))
	case choice == 6:
		return reflect.SliceOf(d.anyType(depth - 1))
	case choice == 7:
		return reflect.PointerTo(d.structType(depth - 1))
	default:
		return d.structType(depth - 1)
	}
}

func (d *drawer) fill(v reflect.Value) {
	if d.IntN(5) == 0 {
		return
	}
	n := d.IntN(300)
	switch p := v.Addr().Interface().(type) {
	case *time.Time:
		*p = time.Unix(int64(n), 1).In([]*time.Location{time.UTC, time.FixedZone("", 7200)}[n%2])
	case *netip.Addr:
		*p = netip.AddrFrom4([4]byte{10, byte(n)})
	case *net.IP:
		*p = net.IPv4(10, 0, 0, byte(n))[n%2*12:]
	case *big.Int:
		p.SetInt64(int64(n + 1))
	case *in[any]:
		p.V = []any{"a", 1.5, true, []any{"a"}, n}[n%5]
		d.doomed = d.doomed || p.V == n
	default:
		d.fillByKind(v, n)
	}
}

func (d *drawer) fillByKind(v reflect.Value, n int) {
	t := v.Type()
	if earlier, is := d.made[t]; is && d.IntN(4) == 0 {
		v.Set(earlier)
		d.doomed = true
		return
	}
	switch t.Kind() {
	case reflect.Struct:
		for _, field := range v.Fields() {
			d.fill(field)
		}
	case reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
		d.fill(v.Elem())
		d.made[t] = v.Elem().Addr()
	case reflect.Map:
		m := reflect.MakeMap(t)
		for range n % 4 {
			key, element := reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()
			if d.fill(key); !m.MapIndex(key).IsValid() {
				d.fill(element)
				m.SetMapIndex(key, element)
			}
		}
		v.Set(m)
		d.made[t] = m
	case reflect.Slice:
		v.Set(reflect.MakeSlice(t, n%3, n%3))
		fallthrough
	case reflect.Array:
		for _, element := range v.Seq2() {
			d.fill(element)
		}
	case reflect.String:
		v.SetString(fmt.Sprint("\xff", n))
	case reflect.Bool:
		v.SetBool(true)
	default:
		v.Set(reflect.ValueOf(n).Convert(t))
	}
}

// overwrite zeroes all memory that a value reaches by exported fields.
func overwrite(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		overwrite(v.Elem())
	case reflect.Struct:
		for f, field := range v.Fields() {
			if f.IsExported() {
				overwrite(field)
			}
		}
	case reflect.Map, reflect.Slice, reflect.Array:
		for _, element := range v.Seq2() {
			overwrite(element)
		}
		if v.Kind() == reflect.Map {
			v.Clear()
		}
	default:
	}
	if v.CanSet() {
		v.SetZero()
	}
}
