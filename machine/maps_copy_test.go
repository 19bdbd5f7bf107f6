package machine_test

import (
	"container/list"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/big"
	"net"
	"net/netip"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine"
)

func imageOf[V any](v V) machine.Image { return machine.MapImage(map[string]V{"k": v}) }

func valueOf[V any](t *testing.T, image machine.Image) V {
	t.Helper()
	m := map[string]V{}
	require.NoError(t, machine.RestoreMap(m, written(t, image)))
	return m["k"]
}

func comesBack[V any](t *testing.T, v V) {
	t.Helper()
	assert.Equal(t, v, valueOf[V](t, imageOf(v)))
}

type (
	account struct{ balance int }
	expiry  time.Time
	cell    struct{ Next *cell }
	stamped struct {
		time.Time
		Owner string
	}
	cached struct {
		sync.Mutex
		Balance int
		exempt  int `msgpack:"-"`
		Any     any
	}
)

func TestAValueThatWouldBeLostFailsTheImage(t *testing.T) {
	inFormat1(t)
	now, queue, ring, loop, hits := time.Unix(5, 0), list.New(), &cell{}, map[string]any{}, &atomic.Int64{}
	queue.PushBack(1)
	hits.Add(1)
	ring.Next, loop["self"] = ring, loop
	for names, image := range map[string]machine.Image{
		"machine_test.account: it would come back empty": imageOf(account{1}),
		"[]machine_test.account, a machine_test.account": imageOf([]account{{1}}),
		"bool, a machine_test.account":                   imageOf(map[account]bool{{1}: true}),
		"End, a machine_test.expiry":                     imageOf(struct{ End expiry }{expiry(now)}),
		"a list.List":                                    imageOf(queue),
		"a atomic.Int64":                                 imageOf(hits),
		"omit Owner":                                     imageOf(stamped{now, "ada"}),
		"a fmt.Stringer: it would not come back":         imageOf[fmt.Stringer](time.Second),
		"a interface {}: it would not come back":         imageOf[any](map[int]string{1: "a"}),
		"cell: an interface forgets":                     imageOf[any]([]any{cell{}}),
		"a [1]int: an interface forgets":                 imageOf(map[any]int{[1]int{}: 1}),
		"cell: it is part of a cycle":                    imageOf(ring),
		"{}: it is part of a cycle":                      imageOf(loop),
		"cannot set":                                     imageOf(struct{ *branch }{&branch{}}),
	} {
		assert.ErrorContains(t, image(io.Discard), names)
	}
}

func TestOtherValuesKeepTheirImages(t *testing.T) {
	var chain *cell
	for range 300 {
		chain = &cell{chain}
	}
	comesBack(t, chain)
	comesBack(t, struct{}{})
	comesBack(t, [][]int{nil, {}, {1}})
	comesBack(t, [2]*int{new(1)})
	comesBack(t, netip.MustParseAddr("::1"))
	comesBack(t, struct{ Sum big.Int }{*big.NewInt(7)})
	comesBack(t, struct{ Err error }{errors.New("no")})
	comesBack[any](t, map[string]any{"a": []any{1.5, "b", true, nil}})
	busy := &cached{Balance: 1, exempt: 1, Any: int8(2)}
	assert.Equal(t, &cached{Balance: 1, Any: int8(2)}, valueOf[*cached](t, imageOf(busy)))

	sum, nested := big.NewInt(7), newTree(newTree(nil))
	ofSum, ofTree := imageOf(sum), imageOf(nested)
	sum.SetInt64(8)
	nested.Next.Leaves["1"][0], nested.List[0]["1"] = time.Time{}, false
	clear(nested.Any.(map[string]any))
	assert.Equal(t, big.NewInt(7), valueOf[*big.Int](t, ofSum))
	assert.Equal(t, newTree(newTree(nil)), valueOf[*tree](t, ofTree))
}

// level has its methods on the pointer.
type level struct{ n byte }

func (l *level) MarshalBinary() ([]byte, error) { return []byte{l.n}, nil }
func (l *level) UnmarshalBinary(b []byte) error { l.n = b[0]; return nil }

func TestMethodsOfThePointerEncodeAValue(t *testing.T) {
	comesBack(t, level{1})
	comesBack(t, struct{ Levels [2]level }{[2]level{{1}}})
	comesBack(t, map[level]level{{1}: {2}})
}

func TestAnExportedLockHidesNoLoss(t *testing.T) {
	type guarded struct {
		Mu      *sync.Mutex
		balance int
	}
	require.ErrorContains(t, imageOf(guarded{&sync.Mutex{}, 1})(io.Discard), "come back empty")
	comesBack(t, []guarded{{Mu: &sync.Mutex{}}})
	require.ErrorContains(t, imageOf([]guarded{{&sync.Mutex{}, 1}})(io.Discard), "come back empty")
}

func TestAnImageKeepsTheTextOfAnError(t *testing.T) {
	failure := &fs.PathError{Op: "open", Path: "a", Err: io.EOF}
	image := imageOf(struct{ Err error }{failure})
	failure.Path = "b"
	require.EqualError(t, valueOf[struct{ Err error }](t, image).Err, "open a: EOF")
}

func endsWithItsEncoding[V any](t *testing.T, values ...V) {
	t.Helper()
	for _, v := range values {
		var image, plain strings.Builder
		e := msgpack.NewEncoder(&plain)
		e.UseCompactInts(true)
		require.NoError(t, errors.Join(e.EncodeMulti(0, 1, 1, "k", v), imageOf(v)(&image)))
		assert.Equal(t, plain.String(), image.String())
	}
}

// Replicas of two releases compare the bytes of their images.
func TestAPlainValueHasTheBytesOfTheLibrary(t *testing.T) {
	inFormat1(t)
	endsWithItsEncoding(t, time.Time{}, time.Unix(5, 0), time.Unix(5, 1))
	endsWithItsEncoding(t, nil, []byte{}, []byte{1})
	endsWithItsEncoding(t, -1, 200, 1<<30)
	endsWithItsEncoding(t, 0, time.Hour)
	endsWithItsEncoding[uint64](t, 0, 1<<63)
	endsWithItsEncoding(t, 1, 1.5)
	endsWithItsEncoding(t, [2]byte{1})
}

func keepsItsMoment[V any](t *testing.T, fresh func() V, change func(V)) {
	t.Helper()
	v := fresh()
	image := imageOf(v)
	change(v)
	assert.Equal(t, fresh(), valueOf[V](t, image))
}

func TestSlicesMayChangeUnderAnImage(t *testing.T) {
	type bitmap []byte
	type rows struct{ Of [1][]int }
	keepsItsMoment(t, func() []string { return []string{"a"} }, func(v []string) { clear(v) })
	keepsItsMoment(t, func() rows { return rows{[1][]int{{1}}} }, func(v rows) { clear(v.Of[0]) })
	keepsItsMoment(t, func() [][]byte { return [][]byte{{1}} }, func(v [][]byte) { clear(v) })
	keepsItsMoment(t, func() bitmap { return bitmap{1} }, func(v bitmap) { clear(v) })
	keepsItsMoment(t, func() net.IP { return net.ParseIP("::1") }, func(v net.IP) { clear(v) })
	keepsItsMoment(t, func() *[]byte { return &[]byte{1} }, func(v *[]byte) { clear(*v) })
}

// color cannot read its zero value, and parsed can read nothing that the library writes.
type (
	color  int
	parsed int
)

func (c *color) MarshalText() ([]byte, error) { return []byte([]string{"unset", "1"}[*c]), nil }
func (c *color) UnmarshalText(b []byte) error { return (*parsed)(c).UnmarshalText(b) }

func (p *parsed) UnmarshalText(b []byte) error {
	_, err := fmt.Sscan(string(b), p)
	return err
}

func TestAnUnreadableImageFails(t *testing.T) {
	inFormat1(t)
	type Lease struct{ Until time.Time }
	type job struct {
		Name string
		*Lease
	}
	for i, image := range []machine.Image{
		imageOf(job{Name: "a"}), imageOf([]job{{}}), imageOf(struct{ *time.Time }{}),
		imageOf(color(0)), imageOf([]color{1, 0}), imageOf(parsed(1)),
		machine.MapImage(map[color]int{0: 1}),
	} {
		assert.ErrorContains(t, image(io.Discard), "it would not come back", i)
	}
	comesBack(t, job{"a", &Lease{time.Unix(1, 0).UTC()}})
	comesBack(t, color(1))
	comesBack(t, struct {
		Color color `msgpack:",omitempty"`
	}{})
}

func TestAnImageCopiesNoBytes(t *testing.T) {
	type file struct {
		Color color
		Parts [][]byte
	}
	var before, after runtime.MemStats
	b := make([]byte, 32<<20)
	runtime.ReadMemStats(&before)
	require.NoError(t, errors.Join(imageOf(b)(io.Discard), imageOf(file{1, [][]byte{b}})(io.Discard)))
	runtime.ReadMemStats(&after)
	assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(len(b)))
}

type (
	uuid    [16]byte
	letters map[byte]bool
)

func (u *uuid) MarshalBinary() ([]byte, error)    { return u[:], nil }
func (u *uuid) UnmarshalBinary(b []byte) error    { copy(u[:], b); return nil }
func (l *letters) MarshalBinary() ([]byte, error) { return slices.Sorted(maps.Keys(*l)), nil }

func (l *letters) UnmarshalBinary(b []byte) error {
	*l = letters{}
	for _, letter := range b {
		(*l)[letter] = true
	}
	return nil
}

// pauseOf counts the allocations for each element of a list, while commands wait.
func pauseOf[V any](t *testing.T, element V) int {
	t.Helper()
	list := struct {
		Of []V `msgpack:",immutable"`
	}{slices.Repeat([]V{element}, 1000)}
	comesBack(t, list)
	return int(testing.AllocsPerRun(1, func() { imageOf(list) })) / len(list.Of)
}

func TestThePauseOnlyCopies(t *testing.T) {
	inFormat1(t)
	assert.Zero(t, pauseOf(t, uuid{1}))
	assert.Zero(t, pauseOf(t, color(1)))
	assert.Zero(t, pauseOf(t, struct{ Level level }{level{1}}))
	assert.Zero(t, pauseOf(t, netip.MustParseAddr("::1")))
	assert.Zero(t, pauseOf[any](t, time.Unix(1, 0).UTC()))
	assert.Equal(t, pauseOf(t, &[16]byte{1}), pauseOf(t, &uuid{1}))
	assert.Equal(t, pauseOf(t, []int{1}), pauseOf(t, net.ParseIP("::1")))
	assert.Equal(t, pauseOf(t, map[byte]bool{1: true}), pauseOf(t, letters{1: true}))
	keepsItsMoment(t, func() []uuid { return []uuid{{1}} }, func(v []uuid) { clear(v) })
	keepsItsMoment(t, func() letters { return letters{1: true} }, func(v letters) { clear(v) })
	assert.ErrorContains(t, imageOf([]net.IP{{1}})(io.Discard), "it would not come back")
}
