package imaging_test

import (
	"bytes"
	"errors"
	"hash/fnv"
	"io"
	"math/big"
	"os"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine/internal/dialect"
	"paxon/machine/internal/imaging"
)

type image = func(io.Writer) error

func written(t *testing.T, write image) *bytes.Buffer {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, write(&b))
	return &b
}

func digest(t *testing.T, write image) uint64 {
	t.Helper()
	h := fnv.New64a()
	require.NoError(t, write(h))
	return h.Sum64()
}

func fixture(t *testing.T, name string) []byte {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return b
}

func inFormat1(capture func() image) image {
	defer dialect.OpenReplica()()
	return capture()
}

func inBothFormats(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	t.Run("format 2", test)
	defer dialect.OpenReplica()()
	t.Run("format 1", test)
}

func TestStoredSnapshotsOpen(t *testing.T) {
	for _, writer := range []string{"78369956", "format2"} {
		// Nothing is taken beyond a snapshot, even from a reader that cannot give a byte back.
		both := append(fixture(t, "struct."+writer), fixture(t, "map."+writer)...)
		r := iotest.HalfReader(bytes.NewReader(both))
		back, items := &shop{}, map[string]item{"stale": {}}
		require.NoError(t, imaging.RestoreStruct(back, r), writer)
		require.NoError(t, imaging.RestoreMap(items, r), writer)
		assert.Equal(t, newShop(), back, writer)
		assert.Equal(t, newShop().Items, items, writer)
	}
}

// Replicas of different builds compare these.
func TestBytesAndDigestsStay(t *testing.T) {
	ofStruct := func() image { return imaging.OfStruct(newShop()) }
	ofMap := func() image { return imaging.OfMap(newShop().Items) }
	assert.Equal(t, fixture(t, "struct.78369956"), written(t, inFormat1(ofStruct)).Bytes())
	assert.Equal(t, fixture(t, "map.78369956"), written(t, inFormat1(ofMap)).Bytes())
	assert.Equal(t, uint64(0x64b2c19ba643b2ef), digest(t, inFormat1(ofStruct)))
	assert.Equal(t, uint64(0xd083042997a8e6be), digest(t, ofStruct()))
}

// amount comes back from format 1 with a number where it had none.
type amount struct{ value *big.Int }

func (a amount) MarshalBinary() ([]byte, error) { return a.value.GobEncode() }

func (a *amount) UnmarshalBinary(b []byte) error {
	a.value = new(big.Int)
	return a.value.GobDecode(b)
}

// After an upgrade, one replica has these values from a snapshot of format 1, and another one from commands.
func TestADigestIgnoresWhatFormat1HasChanged(t *testing.T) {
	type state struct {
		At      time.Time
		Allowed []string `msgpack:",omitempty"`
		A, B    []int
		Held    []amount
		Failure error
		*Person
	}
	shared := []int{1, 2}
	live := &state{time.Unix(5, 0), []string{}, shared, shared, []amount{{}}, errors.Join(io.EOF), nil}
	back := &state{}
	require.NoError(t, imaging.RestoreStruct(back, written(t, inFormat1(func() image {
		return imaging.OfStruct(live)
	}))))
	require.NotEqual(t, live, back)
	assert.Equal(t, digest(t, imaging.OfStruct(live)), digest(t, imaging.OfStruct(back)))
}

func TestAnAddedFieldGetsItsFirstValueAcrossFormats(t *testing.T) {
	type limits struct{ Jobs, Added int }
	type grown struct {
		Name   string
		Most   int
		Limits *limits
		Seen   map[string]bool
	}
	stored := func() image {
		return imaging.OfStruct(&struct {
			Name   string
			Limits *struct{ Jobs int }
		}{"a", &struct{ Jobs int }{1}})
	}
	for _, earlier := range []image{stored(), inFormat1(stored)} {
		inBothFormats(t, func(t *testing.T) {
			t.Helper()
			s := &grown{Most: 7, Limits: &limits{2, 8}}
			written(t, imaging.OfStruct(s))
			s.Most, s.Limits.Added = 99, 99
			require.NoError(t, imaging.RestoreStruct(s, written(t, earlier)))
			assert.Equal(t, &grown{"a", 7, &limits{1, 8}, map[string]bool{}}, s)
		})
	}
}

func TestARestoreEmptiesACacheAndKeepsALocalField(t *testing.T) {
	type foreign struct{ Shown, cached int }
	type inner struct {
		last string `msgpack:"-,reset"`
	}
	type prices struct {
		Prices   map[string]int
		Foreign  foreign        `msgpack:",exported"`
		cache    map[string]int `msgpack:"-,reset"`
		watchers []string       `msgpack:"-"`
		inner
	}
	inBothFormats(t, func(t *testing.T) {
		t.Helper()
		old := map[string]int{"tea": 1}
		s := &prices{old, foreign{1, 2}, old, []string{"a"}, inner{"b"}}
		newer := imaging.OfStruct(&prices{Prices: map[string]int{"tea": 2}})
		require.NoError(t, imaging.RestoreStruct(s, written(t, newer)))
		expected := &prices{map[string]int{"tea": 2}, foreign{}, map[string]int{}, []string{"a"}, inner{}}
		assert.Equal(t, expected, s)
	})
	err := imaging.OfStruct(&foreign{})(io.Discard)
	assert.ErrorContains(t, err, "`msgpack:\"-,reset\"` if it is a cache")
	assert.ErrorContains(t, err, "`msgpack:\"-\"` if it is local")
}

// indexed rebuilds its index as it is read, and leaves the writing to the library.
type indexed struct {
	Names []string
	count int `msgpack:"-"`
}

func (x *indexed) DecodeMsgpack(d *msgpack.Decoder) error {
	type plain indexed
	err := d.Decode((*plain)(x))
	x.count = len(x.Names)
	return err
}

func TestATypeThatOnlyDecodesItselfStillDoes(t *testing.T) {
	type state struct{ Teams map[int]indexed }
	live, back := &state{map[int]indexed{1: {[]string{"ann"}, 1}}}, &state{}
	require.NoError(t, imaging.RestoreStruct(back, written(t, imaging.OfStruct(live))))
	assert.Equal(t, live, back)
	require.NoError(t, imaging.RestoreMap(back.Teams, written(t, imaging.OfMap(live.Teams))))
	assert.Equal(t, live, back)
}

func TestAMapAndAStructAreToldApart(t *testing.T) {
	err := imaging.RestoreStruct(&shop{}, bytes.NewReader(fixture(t, "map.format2")))
	assert.ErrorContains(t, err, "neither StructImage nor")
	err = imaging.RestoreMap(map[string]item{}, bytes.NewReader(fixture(t, "struct.format2")))
	assert.ErrorContains(t, err, "read it by RestoreStruct")
}

func TestNoCutSnapshotOpens(t *testing.T) {
	whole := fixture(t, "struct.format2")
	for n := range whole {
		require.Error(t, imaging.RestoreStruct(&shop{}, bytes.NewReader(whole[:n])), n)
	}
}

// No damage ends in a panic, not even in one that is recovered.
func FuzzRestoreStruct(f *testing.F) {
	type node struct {
		Shop  shop
		Kids  []*node
		Sum   [4]byte
		Part  []byte
		First *int
	}
	n := &node{Shop: *newShop()}
	n.Kids, n.Part = []*node{n, {}}, n.Sum[1:]
	for _, state := range []any{n, newShop(), &struct{ Gone, Kids []*node }{n.Kids, n.Kids}} {
		var b bytes.Buffer
		require.NoError(f, imaging.OfStruct(state)(&b))
		f.Add(b.Bytes())
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		if !bytes.HasPrefix(b, []byte("\x00\xa6struct\x02")) {
			return
		}
		err := imaging.RestoreStruct(&node{}, bytes.NewReader(b))
		require.False(t, err != nil && strings.HasPrefix(err.Error(), "panic"), "%v", err)
	})
}
