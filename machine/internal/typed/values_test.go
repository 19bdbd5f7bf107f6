package typed_test

import (
	"bytes"
	"container/list"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"math/big"
	"net"
	"net/netip"
	"net/url"
	"reflect"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine/internal/typed"
)

// user hides its password from its own methods.
type user struct {
	Name     string
	Password []byte `json:"-"`
	Since    time.Time
	Owner    any `json:"-"`
}

func (u user) MarshalBinary() ([]byte, error)  { return json.Marshal(u) }
func (u *user) UnmarshalBinary(b []byte) error { return json.Unmarshal(b, u) }

type secret string

func (secret) MarshalText() ([]byte, error)    { return []byte("[redacted]"), nil }
func (s *secret) UnmarshalText(b []byte) error { *s = secret(b); return nil }

// message is like one that protoc generates.
type message struct {
	Name          *string
	sizeCache     int32
	unknownFields []byte
}

func (*message) ProtoMessage() {}

type index struct{ Created, Changed int }

func TestValuesComeBackEqual(t *testing.T) {
	type stamp time.Time
	type embedding struct {
		time.Time
		Valid bool
	}
	type entry struct {
		index
		*message
		Created string
		Allowed []string `msgpack:",omitempty"`
		Lock    *sync.Mutex
	}
	comesBack(t, []*[]int{nil, new([]int), {}, {0}})
	comesBack(t, map[[2]string]map[int]struct{}{{"\xff"}: nil, {}: {}, {"a"}: {1: {}}})
	comesBack(t, []any{nil, 1, uint8(2), []string{"a"}, map[int]any{1: []byte(nil)}})
	comesBack(t, []any{time.Second, json.Number("1")})
	comesBack(t, []float32{float32(math.Inf(1)), 0.1})
	comesBack(t, []entry{
		{}, {index{1, 2}, &message{new(""), 0, []byte{8, 7}}, "a", []string{}, &sync.Mutex{}},
	})
	comesBack(t, []user{{}, {"ann", []byte("hash"), time.Unix(5, 0), 7}})
	comesBack(t, map[secret]secret{"a": "b", "c": ""})
	comesBack(t, []net.IP{nil, {}, {9}, {10, 0, 0, 1}, net.IPv4(10, 0, 0, 1)})
	comesBack(t, map[netip.Prefix]*url.URL{{}: {}, netip.MustParsePrefix("10.0.0.0/8"): {Path: "b"}})
	comesBack(t, []*big.Float{{}, new(big.Float).SetPrec(200).SetInt64(3)})
	comesBack(t, []embedding{{}, {time.Unix(5, 0), true}})
	comesBack(t, stamp(time.Unix(5, 0)))
	comesBack(t, []error{nil, errors.New("timed out")})
	comesBack(t, []string{string(make([]byte, 3<<20))})
	assert.Equal(t, "aab", trip(t, regexp.MustCompile("a+b")).FindString("caab"))
	assert.Len(t, trip(t, map[float64]int{math.NaN(): 1, math.NaN(): 2}), 2)
}

// envelope stores a struct in an interface by its own methods.
type envelope struct {
	Event any
	Log   *slog.Logger
	Seen  any
}

type paid struct {
	Tags []string `json:",omitempty"`
}

func (e envelope) MarshalBinary() ([]byte, error) { return json.Marshal(e.Event) }

func (e *envelope) UnmarshalBinary(b []byte) error {
	event := &paid{}
	e.Event = event
	return json.Unmarshal(b, event)
}

func TestAFieldThatCannotBeStoredIsLeftToTheMethods(t *testing.T) {
	back := trip(t, envelope{&paid{[]string{}}, slog.Default(), 7})
	assert.Equal(t, envelope{&paid{}, nil, 7}, back)
}

// line appends to its receiver, which is harmless to a slice without spare room.
type line []byte

func (l line) MarshalText() ([]byte, error) { return append(l, '\n'), nil }

func (l *line) UnmarshalText(b []byte) error {
	*l = bytes.TrimSuffix(b, []byte("\n"))
	return nil
}

func TestAMethodCannotAppendIntoAnotherValue(t *testing.T) {
	lines := make([]line, 20)
	for i := range lines {
		lines[i] = line{'a' + byte(i)}
	}
	comesBack(t, lines)
}

func TestKeysThatBecomeOne(t *testing.T) {
	type key struct{ Shown, cached int }
	type lax struct {
		M map[key]bool `msgpack:",exported"`
	}
	opensAs(t, lax{map[key]bool{{1, 1}: true, {1, 2}: true}}, lax{map[key]bool{{1, 0}: true}})
	isRefusedAs[map[netip.Addr]bool](t, map[string]bool{"::1": true, "::01": true}, "become one")
}

// cents and vector are known to the library only by registered functions.
type (
	cents  struct{ n int }
	vector struct{ x byte }
)

func (v *vector) MarshalMsgpack() ([]byte, error) { return []byte{v.x}, nil }
func (v *vector) UnmarshalMsgpack(b []byte) error { v.x = b[0]; return nil }

func TestRegisteredTypesComeBack(t *testing.T) {
	msgpack.RegisterExt(7, (*vector)(nil))
	msgpack.Register(cents{},
		func(e *msgpack.Encoder, v reflect.Value) error { return e.EncodeInt(v.Field(0).Int()) },
		func(d *msgpack.Decoder, v reflect.Value) error { return d.Decode(&v.Addr().Interface().(*cents).n) })
	comesBack(t, []cents{{}, {5}})
	comesBack(t, []any{&vector{3}})
	comesBack(t, []*vector{{3}, nil})
}

func TestATimeIsFoundAgain(t *testing.T) {
	for _, at := range []time.Time{
		{}, time.Unix(5, 6), time.Unix(-5, 0).UTC(), time.Unix(5, 0).In(time.FixedZone("", 3600)),
	} {
		assert.True(t, trip(t, map[time.Time]bool{at: true})[at], at)
		assert.True(t, map[time.Time]bool{at: true}[trip(t, at)], at)
	}
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	winter := time.Unix(1_800_000_000, 0).In(berlin)
	assert.Equal(t, winter.AddDate(0, 6, 0).String(), trip(t, winter).AddDate(0, 6, 0).String())
	isRefused(t, map[time.Time]bool{winter: true}, "call UTC on such keys")
}

func TestAValueThatWouldBeLostIsRefused(t *testing.T) {
	type ring struct{ Next *ring }
	type constant struct {
		Ring *ring `msgpack:",immutable"`
	}
	type dated struct {
		time.Time
		owner string
	}
	queue, hits, loop, nested := list.New(), &atomic.Int64{}, &ring{}, []any{nil}
	queue.PushBack(1)
	hits.Add(1)
	loop.Next, nested[0] = loop, nested
	isRefused(t, queue, "].V, a list.List: it would come back empty")
	isRefused(t, hits, "a atomic.Int64: it would come back empty")
	isRefused(t, bytes.NewBufferString("a"), "it would come back empty")
	isRefused(t, time.Local, "store its name")
	isRefused(t, regexp.MustCompilePOSIX("a|ab"), "its methods omit the field longest")
	isRefused(t, dated{time.Unix(5, 0), "ada"}, "its methods omit the field owner")
	isRefused(t, func() {}, "it would not come back")
	isRefused[fmt.Stringer](t, time.January, "an interface forgets that type")
	comesBack[fmt.Stringer](t, time.Second)
	isRefused[any](t, loop, "a *typed_test.ring: an interface forgets that type")
	isRefused(t, constant{loop}, "it is part of a cycle")
	block := make([]byte, 8)
	isRefused(t, struct {
		Head *[4]byte
		All  []byte
	}{(*[4]byte)(block), block}, "it shares memory with a [4]uint8")
	isRefused(t, nested, "it is part of a cycle")
}

func TestADigestSeesEachValue(t *testing.T) {
	type state struct {
		A, B int
		L    []int
		P    *int
		M    map[string]int
		Any  any
		At   time.Time
		Sum  *big.Int
		User user
		Rows [2][]byte
	}
	seen := map[uint64]int{}
	for i, s := range []state{
		{},
		{A: 1},
		{B: 1},
		{A: 1, B: 2},
		{A: 2, B: 1},
		{L: []int{0}},
		{L: []int{0, 0}},
		{L: []int{0, 1}},
		{L: []int{1, 0}},
		{P: new(0)},
		{P: new(1)},
		{M: map[string]int{"": 0}},
		{M: map[string]int{"a": 1, "b": 2}},
		{M: map[string]int{"a": 2, "b": 1}},
		{Any: 0},
		{Any: false},
		{Any: []int{1}},
		{At: time.Unix(0, 0)},
		{At: time.Unix(0, 1)},
		{Sum: big.NewInt(0)},
		{Sum: big.NewInt(1)},
		{User: user{Name: "a"}},
		{User: user{Since: time.Unix(1, 0)}},
		{Rows: [2][]byte{{0}}},
		{Rows: [2][]byte{nil, {0}}},
	} {
		sum := digest(t, &s)
		require.NotContains(t, seen, sum, "state %d", i)
		seen[sum] = i
	}
}

func TestADigestHasNoZones(t *testing.T) {
	at := func(zone *time.Location) uint64 {
		now := time.Unix(5, 0).In(zone)
		return digest(t, &in[map[time.Time][]any]{map[time.Time][]any{now: {now}}}) +
			digest(t, &in[user]{user{Since: now}})
	}
	assert.Equal(t, at(time.UTC), at(time.Local))
	assert.Equal(t, at(time.UTC), at(time.FixedZone("", 7200)))
}

func TestAMapKeepsItsMoment(t *testing.T) {
	m := map[int]string{1: "a"}
	image := typed.OfMap(m)
	m[1] = "b"
	back := map[int]string{}
	require.NoError(t, typed.RestoreMap(back, bytes.NewReader(written(t, image)[len(typed.MapMark):])))
	assert.Equal(t, map[int]string{1: "a"}, back)
	closed, w := io.Pipe()
	require.NoError(t, closed.Close())
	assert.ErrorIs(t, image(w), io.ErrClosedPipe)
}
