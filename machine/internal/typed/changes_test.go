package typed_test

import (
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

	"paxon/machine/internal/typed"
)

// phase has its texts in another order than laterPhase.
type (
	phase      int
	laterPhase int
)

func (p phase) MarshalText() ([]byte, error) { return []byte([]string{"new", "done"}[p]), nil }

func (p *phase) UnmarshalText(b []byte) error {
	*p = phase(slices.Index([]string{"new", "done"}, string(b)))
	return nil
}

func (p laterPhase) MarshalText() ([]byte, error) { return []byte([]string{"done", "new"}[p]), nil }

func (p *laterPhase) UnmarshalText(b []byte) error {
	*p = laterPhase(slices.Index([]string{"done", "new"}, string(b)))
	return nil
}

// id has only bytes, and jobID is id under a new name.
type (
	id    struct{ n byte }
	jobID struct{ number byte }
)

func (i id) MarshalBinary() ([]byte, error)     { return []byte{i.n}, nil }
func (i *id) UnmarshalBinary(b []byte) error    { i.n = b[0]; return nil }
func (i jobID) MarshalBinary() ([]byte, error)  { return []byte{i.number}, nil }
func (i *jobID) UnmarshalBinary(b []byte) error { i.number = b[0]; return nil }

func TestBytesGoOnlyToTheirOwnType(t *testing.T) {
	type wrapped struct {
		netip.Addr
		Name string
	}
	host := netip.MustParseAddr("10.0.0.1")
	opensAs(t, net.ParseIP("2001:db8::10:200"), netip.MustParseAddr("2001:db8::10:200"))
	opensAs(t, "10.0.0.1", host)
	opensAs(t, big.NewInt(12), "12")
	opensAs(t, []phase{0, 1}, []laterPhase{1, 0})
	opensAs(t, []int{0, 1}, []phase{0, 1})
	opensAs(t, id{7}, jobID{7})
	opensAs(t, host, wrapped{Addr: host})
	opensAs(t, secret("a"), "a")
	isRefusedAs[string](t, host,
		"has a netip.Addr in typed_test.in[string].V, which does not fit its type string")
	isRefusedAs[id](t, host, "does not fit")
	isRefusedAs[netip.Addr](t, []byte{1, 2, 3, 4}, "does not fit")
	isRefusedAs[[]byte](t, big.NewInt(12), "does not fit")
	isRefusedAs[int](t, phase(1), "does not fit")
	_, err := readAs[netip.Addr](t, "hunter2")
	require.ErrorContains(t, err, "UnmarshalText rejects")
	require.NotContains(t, err.Error(), "hunter2")
}

func TestAFieldIsFoundByItsName(t *testing.T) {
	type renamed struct {
		Born    int `msgpack:"Created"`
		Touched int `msgpack:",alias:Changed"`
	}
	type positional struct {
		_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The snapshot reads the tag.
		A, B     int
	}
	type hiding struct {
		index
		Created int
	}
	type declaring struct {
		_ struct{} `msgpack:"typed_test.id2.Changed"`
		V id2
	}
	opensAs(t, index{1, 2}, renamed{1, 2})
	opensAs(t, index{1, 2}, positional{A: 1, B: 2})
	opensAs(t, index{1, 2}, struct{ index }{index{1, 2}})
	opensAs(t, struct{ index }{index{1, 2}}, hiding{index: index{1, 2}})
	opensAs(t, in[index]{index{1, 2}}, declaring{V: id2{1}})
	opensAs(t, map[string][]int{"a": {1}}, map[string]any{"a": []int{1}})
	opensAs(t, map[string]any{"a": "b"}, map[string]string{"a": "b"})
	isRefusedAs[struct{ Active *bool }](t, struct{ Enabled *bool }{new(false)},
		".Enabled, which this build lacks (its type was *bool)")
}

type id2 struct{ Created int }

// leaves has a value of each type that stands at the end of a drawn one.
func leaves() []any {
	return []any{
		true, int8(-7), 300, uint16(40000), 0.5, float32(16), "text", []byte("bytes"), time.Unix(5, 0).UTC(),
		netip.MustParseAddr("10.0.0.1"), net.ParseIP("::12"),
		id{7},
		big.NewRat(1, 3), new(false),
		[]bool{false, false},
	}
}

// drawPair returns a value, and a type that differs from its own by one edit.
func drawPair(r *rand.Rand, depth int) (v reflect.Value, edited reflect.Type, edit string) {
	leaf := func() reflect.Value { return reflect.ValueOf(leaves()[r.IntN(len(leaves()))]) }
	field := func(name string, t reflect.Type) reflect.StructField {
		return reflect.StructField{Name: name, Type: t}
	}
	structOf := func(fields ...reflect.StructField) reflect.Type { return reflect.StructOf(fields) }
	other := leaf()
	kept := field("Kept", other.Type())
	if depth == 0 {
		value := leaf()
		v = reflect.New(structOf(field("V", value.Type()), kept)).Elem()
		v.Field(0).Set(value)
		v.Field(1).Set(other)
		edit = []string{"add", "reorder", "point", "remove", "rename", "retype"}[min(r.IntN(8), 5)]
		return v, map[string]reflect.Type{
			"add":     structOf(field("Added", leaf().Type()), field("V", value.Type()), kept),
			"reorder": structOf(kept, field("V", value.Type())),
			"point":   structOf(field("V", reflect.PointerTo(value.Type())), kept),
			"remove":  structOf(kept),
			"rename":  structOf(field("W", value.Type()), kept),
			"retype":  structOf(field("V", leaf().Type()), kept),
		}[edit], edit
	}
	within, edited, edit := drawPair(r, depth-1)
	switch r.IntN(4) {
	case 0:
		v = reflect.Append(reflect.Zero(reflect.SliceOf(within.Type())), within)
		return v, reflect.SliceOf(edited), edit
	case 1:
		v = reflect.MakeMap(reflect.MapOf(reflect.TypeFor[int](), within.Type()))
		v.SetMapIndex(reflect.ValueOf(1), within)
		return v, reflect.MapOf(reflect.TypeFor[int](), edited), edit
	case 2:
		v = reflect.New(within.Type())
		v.Elem().Set(within)
		return v, reflect.PointerTo(edited), edit
	default:
		v = reflect.New(structOf(field("In", within.Type()), kept)).Elem()
		v.Field(0).Set(within)
		v.Field(1).Set(other)
		return v, structOf(field("In", edited), kept), edit
	}
}

// shown returns how the fields V and Kept print, wherever they are.
func shown(v reflect.Value, name string) string {
	if ip, is := reflect.TypeAssert[net.IP](v); is && ip.To16() == nil {
		return string(ip) // A []byte keeps its bytes, as in a conversion of Go.
	}
	if s, is := reflect.TypeAssert[fmt.Stringer](v); is {
		return s.String()
	}
	switch k := v.Kind(); {
	case k == reflect.Pointer:
		return shown(v.Elem(), name)
	case name == "V" && k == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return string(v.Bytes())
	case name == "V":
		return fmt.Sprint(v)
	case k == reflect.Slice:
		return shown(v.Index(0), name)
	case k == reflect.Map:
		return shown(v.MapIndex(reflect.ValueOf(1)), name)
	case v.FieldByName("In").IsValid():
		return shown(v.FieldByName("In"), name) + shown(v.FieldByName("Kept"), "V")
	default:
		return shown(v.FieldByName("V"), "V") + shown(v.FieldByName("Kept"), "V")
	}
}

func TestADrawnEditKeepsEachValueOrIsRefused(t *testing.T) {
	opened := map[bool]int{}
	for seed := range uint64(3000) {
		r := rand.New(rand.NewPCG(seed, 2))
		v, edited, edit := drawPair(r, r.IntN(4))
		box := func(t reflect.Type) reflect.Value {
			return reflect.New(reflect.StructOf([]reflect.StructField{{Name: "State", Type: t}}))
		}
		was, is := box(v.Type()), box(edited)
		was.Elem().Field(0).Set(v)
		err := restore(is.Interface(), written(t, typed.OfStruct(was.Interface())))
		switch {
		case edit == "remove", edit == "rename":
			require.ErrorContains(t, err, ".V, which this build lacks", "seed %d", seed)
		case edit == "retype" && err != nil:
			require.ErrorContains(t, err, ".V, which does not fit its type", "seed %d", seed)
		default:
			require.NoError(t, err, "seed %d", seed)
			before, after := shown(v, ""), shown(is.Elem().Field(0), "")
			require.Equal(t, before, after, "seed %d: %v as %v", seed, v.Type(), edited)
		}
		if edit == "retype" {
			opened[err == nil]++
		}
	}
	require.Greater(t, min(opened[true], opened[false]), 100)
}
