package untyped_test

import (
	"bytes"
	"compress/gzip"
	"encoding/gob"
	"errors"
	"hash/fnv"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5/msgpcode"

	"paxon/machine/internal/imaging"
	"paxon/machine/internal/untyped"
)

func written(t testing.TB, image func(io.Writer) error) *bytes.Buffer {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, image(&b))
	return &b
}

func digestOf(t *testing.T, image func(io.Writer) error) uint64 {
	t.Helper()
	hash := fnv.New64()
	require.NoError(t, image(hash))
	return hash.Sum64()
}

// readAs writes a state with one build, and reads it with another.
func readAs[To, From any](t *testing.T, state From) (back To, err error) {
	t.Helper()
	err = imaging.RestoreStruct(&back, written(t, imaging.OfStruct(&state)))
	return back, err
}

func opensAs[From, To any](t *testing.T, stored From, expected To) {
	t.Helper()
	var back To
	assert.NoError(t, imaging.RestoreStruct(&back, written(t, imaging.OfStruct(&stored))))
	assert.Equal(t, expected, back)
}

func comesBack[S any](t *testing.T, state S) {
	t.Helper()
	opensAs(t, state, state)
}

func isRefused[S any](t *testing.T, state S, says ...string) {
	t.Helper()
	err := imaging.OfStruct(&state)(io.Discard)
	for _, text := range says {
		assert.ErrorContains(t, err, text)
	}
}

// in is a state with one field.
type in[V any] struct{ V V }

type shop struct {
	Stock   map[string]int
	Weights map[int]*int
	Orders  struct {
		Due   map[string]time.Time
		Lines []string
	}
	Slots map[[2]int]string
	Unset map[string]int
	Total int
}

func newShop() *shop {
	s := &shop{
		Stock: map[string]int{"\xff": 1, "b": 300}, Weights: map[int]*int{1: new(0), 2: nil},
		Slots: map[[2]int]string{{1, 2}: "a"}, Total: 7,
	}
	s.Orders.Due = map[string]time.Time{"a": time.Unix(5, 0).In(time.FixedZone("", 7200))}
	s.Orders.Lines = []string{"a"}
	return s
}

func TestAStructComesBackAsItWasAtItsImage(t *testing.T) {
	s := newShop()
	image := imaging.OfStruct(s)
	s.Stock["later"], *s.Weights[1], s.Orders.Lines[0], s.Total = 1, 1, "later", 8
	clear(s.Orders.Due)
	clear(s.Slots)
	s.Unset = map[string]int{"stale": 1}
	require.NoError(t, imaging.RestoreStruct(s, written(t, image)))
	require.Equal(t, newShop(), s)
	require.Equal(t, written(t, image), written(t, imaging.OfStruct(s)))
}

func TestTheImageOfAStructHasFormat1(t *testing.T) {
	type state struct {
		Ends  map[string]time.Time
		Total int64
	}
	const types = "\xcf\xd3\x5f\xe8\xc3\x4f\x4f\x83\x2c"
	const frame = "\x00\x01\x01\x00\x82\xa4Ends\x80\xa5Total\x07"
	const zones = "\x00\x00\x00\x00\x00\x00\x00\x0b\x01\x00\x93\xa0\x93\xa0\xc3\xcd\x1c\x20\xc0"
	const table = "\x91\xa4Ends\x00\xcd\x00\x01\x01\xa1a\xd6\xff\x00\x00\x00\x05"
	image := "\x00\xa6struct\x01" + types + frame + "\x01" + table + zones
	s := state{map[string]time.Time{"a": time.Unix(5, 0).In(time.FixedZone("", 7200))}, 7}
	require.Equal(t, image, written(t, imaging.OfStruct(&s)).String())
	var back state
	restore := func(image string) error { return imaging.RestoreStruct(&back, strings.NewReader(image)) }
	require.NoError(t, restore(image))
	require.Equal(t, s, back)
	for n := range len(image) {
		require.Error(t, restore(image[:n]))
	}
	require.ErrorContains(t, restore(strings.Replace(image, "struct\x01", "struct\x03", 1)), "format 3")
}

func TestAnAddedMapIsEmpty(t *testing.T) {
	back, err := readAs[shop](t, struct{ Total int }{7})
	require.NoError(t, err)
	for _, m := range []any{back.Stock, back.Weights, back.Orders.Due, back.Slots} {
		assert.NotNil(t, m)
		assert.Empty(t, m)
	}
	assert.Equal(t, digestOf(t, imaging.OfStruct(&shop{Total: 7})), digestOf(t, imaging.OfStruct(&back)),
		"a replica that has replayed the history has the same digest")
}

func TestAChangedStructOpensOrIsRefused(t *testing.T) {
	type counts = map[string]int
	type before struct {
		Stock counts
		Due   map[int]time.Time
	}
	type removed struct {
		_     struct{} `msgpack:"Due"`
		Stock counts
	}
	type renamed struct {
		OnHand counts
		Due    map[int]time.Time
	}
	type optional struct {
		OnHand counts `msgpack:",omitempty"`
	}
	type tagged struct {
		_      struct{} `msgpack:"Due"`
		OnHand counts   `msgpack:"Stock"`
	}
	type replaced struct {
		_      struct{} `msgpack:"Stock"`
		OnHand counts
	}
	type narrowed struct{ Stock map[string]int8 }
	stock := counts{"a": 300}
	stored := before{stock, map[int]time.Time{1: time.Unix(5, 0).In(time.FixedZone("", 7200))}}
	opensAs(t, stored, removed{Stock: stock})
	opensAs(t, stored, tagged{OnHand: stock})
	opensAs(t, removed{Stock: stock}, replaced{OnHand: counts{}})
	opensAs(t, in[removed]{removed{Stock: stock}}, in[*tagged]{&tagged{OnHand: stock}})
	opensAs(t, in[*tagged]{&tagged{OnHand: stock}}, in[removed]{removed{Stock: stock}})
	refuses := func(says string) func(any, error) {
		return func(_ any, err error) { assert.ErrorContains(t, err, says) }
	}
	refuses("values of untyped_test.renamed.Stock, which this build lacks")(readAs[renamed](t, stored))
	refuses("values of untyped_test.optional.Stock")(readAs[optional](t, removed{Stock: stock}))
	refuses("which this build lacks")(readAs[in[renamed]](t, in[before]{stored}))
	refuses("narrowed.Stock: the value is 300")(readAs[narrowed](t, stored))
	type signed struct{ V []in[int64] }
	refuses("is -1")(readAs[in[[]in[uint64]]](t, signed{[]in[int64]{{-1}}}))
	refuses("keep the earlier type")(readAs[in[removed]](t, in[counts]{stock}))
}

func TestARestoreLeavesLocksAndExemptFields(t *testing.T) {
	type inner struct {
		mu    sync.Mutex
		Count int
	}
	type guarded struct {
		sync.Mutex
		inner
		changed chan bool
		name    string `msgpack:"-"`
	}
	image := imaging.OfStruct(&guarded{Count: 1, name: "writer"})
	g := &guarded{changed: make(chan bool), name: "reader"}
	g.Lock()
	g.mu.Lock()
	require.NoError(t, imaging.RestoreStruct(g, written(t, image)))
	assert.False(t, g.TryLock() || g.mu.TryLock(), "both locks are still held")
	assert.NotNil(t, g.changed)
	assert.Equal(t, "reader", g.name)
	assert.Equal(t, 1, g.Count)
}

// copying would restore into its own copy.
type copying struct{ Total int }

func (m copying) Restore(r io.Reader) error { return imaging.RestoreStruct(&m, r) }

func TestAStructThatCannotComeBackIsRefused(t *testing.T) {
	type hidden struct{ total int }
	type number int
	type ring struct{ Next *ring }
	isRefused(t, hidden{1}, "hidden.total, which is unexported")
	isRefused(t, struct{ number }{1}, "number, which is unexported")
	isRefused(t, in[map[int]hidden]{map[int]hidden{1: {1}}}, "].V, a untyped_test.hidden", "come back empty")
	isRefused(t, in[func()]{}, "].V, a func()")
	isRefused(t, copying{}, "give it a pointer receiver")
	isRefused(t, newShop(), "a **untyped_test.shop: expected a pointer to a struct")
	isRefused(t, struct{ time.Time }{}, "has its own encoding")
	r := &ring{}
	r.Next = r
	assert.ErrorContains(t, imaging.OfStruct(r)(io.Discard), "cycle")
	assert.ErrorContains(t, copying{}.Restore(strings.NewReader("")), "give it a pointer receiver")
}

func TestRestoreStructReadsGob(t *testing.T) {
	type before struct {
		Stock map[string]int
		Total int
	}
	stored := before{Stock: map[string]int{"\xff": 1}}
	s := newShop()
	image := written(t, func(w io.Writer) error { return gob.NewEncoder(w).Encode(stored) })
	require.NoError(t, imaging.RestoreStruct(s, image))
	assert.Equal(t, stored, before{s.Stock, s.Total})
	assert.Equal(t, map[int]*int{}, s.Weights)
}

func TestAnotherImageLeavesAnEmptyStruct(t *testing.T) {
	for _, image := range []string{written(t, imaging.OfMap(map[int]int{})).String(), `{"Total":1}`} {
		s := newShop()
		require.ErrorIs(t, imaging.RestoreStruct(s, strings.NewReader(image)), untyped.ErrOtherImage)
		require.Equal(t, map[string]int{}, s.Stock)
		require.Zero(t, s.Total)
	}
	err := imaging.RestoreMap(map[int]int{}, written(t, imaging.OfStruct(newShop())))
	require.ErrorContains(t, err, "read it by RestoreStruct")
}

func TestImagesFollowEachOtherInAnyReader(t *testing.T) {
	first, second := map[string]int{"a": 1}, map[string]int{"b": 2}
	var plain, zipped bytes.Buffer
	zipper := gzip.NewWriter(&zipped)
	w := io.MultiWriter(&plain, zipper)
	require.NoError(t, errors.Join(gob.NewEncoder(w).Encode(first), imaging.OfMap(second)(w),
		imaging.OfStruct(newShop())(w), imaging.OfMap(first)(w), zipper.Close()))
	unzipped, err := gzip.NewReader(&zipped)
	require.NoError(t, err)
	reader := func() io.Reader { return bytes.NewReader(plain.Bytes()) }
	for _, r := range []io.Reader{reader(), unzipped, iotest.DataErrReader(iotest.HalfReader(reader()))} {
		a, b, c, s := map[string]int{}, map[string]int{}, map[string]int{}, &shop{}
		require.NoError(t, errors.Join(imaging.RestoreMap(a, r), imaging.RestoreMap(b, r),
			imaging.RestoreStruct(s, r), imaging.RestoreMap(c, r)))
		require.Equal(t, []any{first, second, newShop(), first}, []any{a, b, s, c})
		require.ErrorIs(t, imaging.RestoreMap(a, r), io.EOF)
	}
}

// Run it by .ci/fuzz, or with -fuzzminimizetime 100x. Otherwise Go spends up to a minute on shortening each
// new input, and counts no executions meanwhile.
func FuzzRestoreStruct(f *testing.F) {
	f.Add(written(f, imaging.OfStruct(newShop())).String())
	f.Add(written(f, imaging.OfStruct(&added[[]net.IP]{"a", []net.IP{{10, 0, 0, 1}}})).String())
	f.Fuzz(func(_ *testing.T, image string) {
		// The library allocates as much as a length of 32 bits says. A replica has checked the sums before.
		long := []byte{msgpcode.Array32, msgpcode.Map32, msgpcode.Bin32, msgpcode.Str32, msgpcode.Ext32}
		for _, code := range long {
			image = strings.ReplaceAll(image, string([]byte{code}), "")
		}
		for _, state := range []any{&shop{}, &added[[]net.IP]{}} {
			_ = imaging.RestoreStruct(state, strings.NewReader("\x00"+image[min(1, len(image)):]))
		}
	})
}
