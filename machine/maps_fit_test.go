package machine_test

import (
	"bytes"
	"fmt"
	"math"
	"math/big"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"

	"paxon/machine"
)

// readAs writes a value with one build, and reads it with another.
func readAs[To, From any](t *testing.T, v From) (To, error) {
	t.Helper()
	m := map[string]To{}
	err := machine.RestoreMap(m, written(t, imageOf(v)))
	return m["k"], err
}

func opensAs[From, To any](t *testing.T, stored From, expected To) {
	t.Helper()
	back, err := readAs[To](t, stored)
	assert.NoError(t, err)
	assert.Equal(t, expected, back)
}

func isRefusedAs[To, From any](t *testing.T, stored From, says string) {
	t.Helper()
	_, err := readAs[To](t, stored)
	assert.ErrorContains(t, err, says)
}

type Stocked struct{ Stock int }

func TestEachRefusalOfAChangedTypeLeadsToABuildThatOpens(t *testing.T) {
	type renamed struct{ OnHand int }
	type narrowed struct{ Stock int16 }
	type tagged struct {
		OnHand int32 `msgpack:"Stock"`
	}
	type replaced struct {
		_      struct{} `msgpack:"Stock"`
		OnHand int
	}
	d := newDirectory(t)
	d.store(newSingle(func(v *Stocked) string {
		v.Stock = 40000
		return ""
	}), "receive")
	d.refuses(newSingle(func(*renamed) string { return "" }), "values of machine_test.renamed.Stock, which "+
		"this build lacks (its type was int): if a later build has written it, start that build; give a "+
		"renamed field its stored name by a tag such as `msgpack:\"Stock\"`")
	d.refuses(newSingle(func(*narrowed) string { return "" }),
		"the int 40000 in machine_test.narrowed.Stock, which does not fit its type int16")
	d.answers(newSingle(func(v *replaced) string { return fmt.Sprint(v.OnHand) }), "get", "0")
	d.answers(newSingle(func(v *tagged) string { return fmt.Sprint(v.OnHand) }), "get", "40000")
}

func TestANumberThatDoesNotFitIsRefused(t *testing.T) {
	inFormat1(t)
	type row[N any] struct {
		_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads its tag.
		Cell     N
	}
	isRefusedAs[int8](t, 128, "the value is 128")
	isRefusedAs[uint64](t, -1, "is -1")
	isRefusedAs[int64](t, uint64(math.MaxUint64), "is 18446744073709551615")
	isRefusedAs[float32](t, 1<<24+1, "is 16777217")
	isRefusedAs[float64](t, int64(1<<53+1), "is 9007199254740993")
	isRefusedAs[[]*int8](t, []int{1, -129}, "is -129")
	isRefusedAs[map[uint8]bool](t, map[int]bool{256: true}, "is 256")
	isRefusedAs[row[int8]](t, row[int]{Cell: 300}, "Cell is 300")
	isRefusedAs[struct{ Rate float32 }](t, struct{ Rate float64 }{0.1}, ".Rate: msgpack")
	isRefusedAs[struct{ End time.Time }](t, struct{ End *time.Time }{}, ".End: the stored value does not fit")
	keys := written(t, machine.MapImage(map[int]string{300: "a"}))
	assert.ErrorContains(t, machine.RestoreMap(map[int8]string{}, keys), "the key is 300")

	opensAs(t, 127, int8(127))
	opensAs(t, 1<<24, float32(1<<24))
	comesBack(t, uint64(math.MaxUint64))
	comesBack(t, int64(math.MinInt64))
}

func TestARenameIsRefusedWhereverItIs(t *testing.T) {
	inFormat1(t)
	type renamed struct{ OnHand int }
	type optional struct {
		OnHand int `msgpack:",omitempty"`
	}
	type hidden struct{ stock int } //nolint:unused // It would get no value.
	type before struct {
		Stock int
		Shelf struct{ Row int }
	}
	type moved struct{ Shelf struct{ Row, Stock int } }
	const says = "which this build lacks"
	isRefusedAs[map[int][]*renamed](t, map[int][]Stocked{1: {{0}, {5}}}, says)
	isRefusedAs[struct{ renamed }](t, struct{ Stocked }{Stocked{5}}, says)
	isRefusedAs[[]optional](t, []omitted[int]{{0}, {5}}, says)
	isRefusedAs[[]hidden](t, []Stocked{{5}}, says)
	isRefusedAs[moved](t, before{Stock: 5}, says)
	isRefusedAs[struct {
		Price  pair
		OnHand int
	}](t, struct {
		Price pair
		Stock int
	}{pair{1, "EUR"}, 5}, says)
}

// pair writes itself as two values, as the library's own example does.
type pair struct {
	cents    int
	currency string
}

func (p *pair) EncodeMsgpack(e *msgpack.Encoder) error { return e.EncodeMulti(p.cents, p.currency) }
func (p *pair) DecodeMsgpack(d *msgpack.Decoder) error { return d.DecodeMulti(&p.cents, &p.currency) }

func TestAChangeThatLosesNoValueOpens(t *testing.T) {
	type grown struct {
		Stock, Sold int
		Fees        big.Int
		Since       time.Time
	}
	type exempted struct {
		Stock int `msgpack:"-"`
		Sold  int
	}
	type aliased struct {
		OnHand int `msgpack:"OnHand,alias:Stock"`
	}
	opensAs(t, Stocked{5}, grown{Stock: 5})
	opensAs(t, grown{Stock: 5}, Stocked{5})
	isRefusedAs[Stocked](t, grown{Stock: 5, Sold: 1}, "Stocked.Sold, which this build lacks")
	opensAs(t, Stocked{5}, exempted{})
	opensAs(t, Stocked{5}, aliased{5})
	opensAs(t, Stocked{}, struct{ OnHand int }{})
	opensAs(t, struct{ Stock int }{5}, struct{ Stocked }{Stocked{5}})
	comesBack(t, pair{1, "EUR"})
}

// present is the type of the present build in TestADrawnChangeOfATypeOpensOrIsRefused.
type present struct {
	Small  int8
	Count  uint16
	Name   string
	Nested struct {
		Level int16
		Tags  []presentTag
	}
	Parts []struct {
		Weight int32
		Ratio  float32
	}
	ByName map[string]*struct{ Left, Right uint32 }
}

type presentTag struct{ Code, Kind uint8 }

// earlier draws the type of an earlier build. Each field has its place in the present type as a tag.
type earlier struct {
	*rand.Rand
	renames, widens, adds, removes bool // What the present build has done since.
}

func (e earlier) typeOf(t reflect.Type) reflect.Type {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		return reflect.PointerTo(e.typeOf(t.Elem()))
	case kind == reflect.Slice:
		return reflect.SliceOf(e.typeOf(t.Elem()))
	case kind == reflect.Map:
		return reflect.MapOf(t.Key(), e.typeOf(t.Elem()))
	case kind == reflect.Struct:
		return reflect.StructOf(e.fieldsOf(t))
	case kind != reflect.String && e.widens && e.IntN(4) == 0:
		return reflect.TypeFor[int64]()
	default:
		return t
	}
}

func (e earlier) fieldsOf(t reflect.Type) (fields []reflect.StructField) {
	for f := range t.Fields() {
		was := reflect.StructField{Name: f.Name, Type: e.typeOf(f.Type)}
		was.Tag = reflect.StructTag(fmt.Sprintf("now:%q", f.Name))
		if e.renames && e.IntN(8) == 0 {
			was.Name += "Old"
		}
		if !e.adds || e.IntN(4) > 0 {
			fields = append(fields, was)
		}
	}
	if e.removes && e.IntN(2) == 0 {
		gone := reflect.StructField{Name: "Gone", Type: reflect.TypeFor[[]int64]()}
		fields = slices.Insert(fields, e.IntN(len(fields)+1), gone)
	}
	return fields
}

func (e earlier) fill(v reflect.Value) {
	switch kind := v.Kind(); {
	case e.IntN(10) == 0:
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		e.fill(v.Elem())
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		e.fill(v.Index(0))
		e.fill(v.Index(1))
	case kind == reflect.Map:
		element := reflect.New(v.Type().Elem()).Elem()
		e.fill(element)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf("key"), element)
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			e.fill(field)
		}
	case kind == reflect.String:
		v.SetString("text")
	default:
		v.Set(reflect.ValueOf(e.Int64N(1<<e.IntN(36)) - e.Int64N(2)).Convert(v.Type()))
	}
}

// isZeros reports whether a removed list looks like an array that is zero.
func isZeros(list reflect.Value) bool {
	return list.IsZero() || list.Index(0).IsZero() && list.Index(1).IsZero()
}

// isKept reports whether the present type has each value as it was.
func isKept(was, is reflect.Value) bool {
	switch kind := was.Kind(); {
	case was.IsZero() && is.IsZero():
		return true
	case kind == reflect.Pointer:
		return !was.IsNil() && !is.IsNil() && isKept(was.Elem(), is.Elem())
	case kind == reflect.Slice:
		return was.Len() == is.Len() && isKept(was.Index(0), is.Index(0)) && isKept(was.Index(1), is.Index(1))
	case kind == reflect.Map:
		key := reflect.ValueOf("key")
		return was.Len() == is.Len() && isKept(was.MapIndex(key), is.MapIndex(key))
	case kind == reflect.Struct:
		for f, field := range was.Fields() {
			now := f.Tag.Get("now")
			if now == "" && !isZeros(field) || now != "" && !isKept(field, is.FieldByName(now)) {
				return false
			}
		}
		return true
	case kind == reflect.String:
		return was.Equal(is)
	default:
		number := reflect.TypeFor[float64]() // It has each drawn number exactly.
		return was.Convert(number).Equal(is.Convert(number))
	}
}

func TestADrawnChangeOfATypeOpensOrIsRefused(t *testing.T) {
	opened, refused := 0, 0
	for seed := range uint64(1600) {
		e := earlier{rand.New(rand.NewPCG(seed, 0)), seed&1 > 0, seed&2 > 0, seed&4 > 0, seed&8 > 0}
		was := reflect.New(e.typeOf(reflect.TypeFor[present]())).Elem()
		e.fill(was)
		var image bytes.Buffer
		encoder := msgpack.NewEncoder(&image)
		encoder.UseCompactInts(true)
		require.NoError(t, encoder.EncodeMulti(0, 1, 1, "k", was.Interface()))
		m := map[string]present{}
		err := machine.RestoreMap(m, &image)
		if err == nil {
			opened++
			require.True(t, isKept(was, reflect.ValueOf(m["k"])), "seed %d: %+v is now %+v", seed, was, m)
			continue
		}
		refused++
		require.True(t, e.renames || e.widens || e.removes, "seed %d: %v", seed, err)
	}
	require.Greater(t, min(opened, refused), 400)
}

func FuzzRestoreMap(f *testing.F) {
	type value struct {
		Small int8
		Name  string `msgpack:",omitempty"`
		Times [2]*time.Time
		Ends  map[time.Time]Stocked
	}
	due := time.Unix(5, 0).In(time.FixedZone("", 7200))
	var image bytes.Buffer
	require.NoError(f, imageOf(value{1, "a", [2]*time.Time{&due}, map[time.Time]Stocked{due: {1}}})(&image))
	f.Add(image.String())
	f.Fuzz(func(_ *testing.T, image string) {
		// The library allocates as much as a length of 32 bits says. A replica has checked the sums before.
		long := []byte{msgpcode.Array32, msgpcode.Map32, msgpcode.Bin32, msgpcode.Str32, msgpcode.Ext32}
		for _, code := range long {
			image = strings.ReplaceAll(image, string([]byte{code}), "")
		}
		_ = machine.RestoreMap(map[string]value{}, strings.NewReader("\x00"+image[min(1, len(image)):]))
	})
}
