package untyped_test

import (
	"bytes"
	"container/list"
	"io"
	"log/slog"
	"math/big"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"sync"
	"testing"
	"time"
	"uuid"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine/internal/imaging"
)

type sorted struct {
	Items []string
	less  func(a, b string) bool
}

func TestWhatWouldComeBackAsNilIsRefused(t *testing.T) {
	type waiting struct {
		Name string
		done chan bool
	}
	type pointing struct {
		Name string
		mu   *sync.Mutex
	}
	type embedding struct {
		*sync.Mutex
		Name string
	}
	const recipe = `rebuild it in Restore (see "A heap or an index"`
	less := func(a, b string) bool { return a < b }
	isRefused(t, in[*sorted]{&sorted{less: less}}, "sorted.less, which would come back as nil", recipe)
	isRefused(t, in[map[int]waiting]{map[int]waiting{1: {done: make(chan bool)}}}, "waiting.done,", recipe)
	isRefused(t, in[[]pointing]{[]pointing{{mu: &sync.Mutex{}}}}, "pointing.mu,", recipe)
	isRefused(t, in[[]embedding]{}, "embedding.Mutex,", recipe)
	isRefused(t, in[*list.List]{list.New()}, "store its data in a slice or a map", recipe)
	assert.ErrorContains(t, imaging.OfMap(map[int]waiting{})(io.Discard), "waiting.done,")

	type locked struct {
		sync.Mutex
		Shared *sync.Mutex
		Name   string
	}
	comesBack(t, in[*locked]{&locked{Shared: &sync.Mutex{}, Name: "a"}})
	inPlace := in[sorted]{sorted{[]string{"a"}, less}}
	require.NoError(t, imaging.RestoreStruct(&inPlace, written(t, imaging.OfStruct(&inPlace))))
	assert.NotNil(t, inPlace.V.less)
}

// Commit c6768a04 has stored a sorted as these types are stored.
func TestAStoredValueWithAFunctionStillOpens(t *testing.T) {
	type stored struct{ Items []string }
	items := []string{"a"}
	opensAs(t, in[*stored]{&stored{items}}, in[*sorted]{&sorted{Items: items}})
	back, err := changed[sorted](t, stored{items})
	require.NoError(t, err)
	assert.Equal(t, items, back[0].Items)
}

func TestPointersMayShareATime(t *testing.T) {
	type job struct{ FailedAt *time.Time }
	now, host := time.Unix(5, 0).In(time.FixedZone("", 7200)), netip.IPv6Loopback()
	comesBack(t, in[map[int]*job]{map[int]*job{1: {&now}, 2: {&now}}})
	comesBack(t, in[[]*netip.Addr]{[]*netip.Addr{&host, &host}})
	type clock struct{ Now time.Time }
	ticking := &clock{now}
	isRefused(t, struct {
		Clock *clock
		Job   job
	}{ticking, job{&ticking.Now}}, "shares memory with")
}

type (
	limits  struct{ Old, Added int }
	grownUp struct {
		Jobs     []string
		Retries  int
		Pause    int `msgpack:",omitempty"`
		Nested   limits
		Pointed  *limits
		MaxJobs  int
		Optional int `msgpack:",omitempty"`
		Second   limits
		Quotas   map[string]int
		Index    map[string]int
		Count    int
	}
)

func newGrownUp() *grownUp {
	return &grownUp{
		Retries: 3, Pause: 4, Nested: limits{5, 6}, Pointed: &limits{7, 8}, MaxJobs: 1000, Optional: 9,
		Second: limits{10, 11}, Quotas: map[string]int{"free": 12},
	}
}

func TestAnAddedFieldHasTheValueOfANewMachine(t *testing.T) {
	type old struct{ Old int }
	image := imaging.OfStruct(&struct {
		Jobs    []string
		Retries int
		Pause   int `msgpack:",omitempty"`
		Nested  old
		Pointed *old
	}{Jobs: []string{"a"}, Pointed: &old{}})
	expected := newGrownUp()
	expected.Jobs, expected.Index = []string{"a"}, map[string]int{}
	expected.Retries, expected.Pause, expected.Nested.Old, expected.Pointed.Old = 0, 0, 0, 0
	present := written(t, imaging.OfStruct(expected))
	restore := func(s *grownUp) {
		require.NoError(t, imaging.RestoreStruct(s, written(t, image)))
		require.Equal(t, expected, s)
	}
	for _, begin := range []func(*grownUp){
		restore,
		func(s *grownUp) { written(t, imaging.OfStruct(s)) },
		func(s *grownUp) { require.NoError(t, imaging.RestoreStruct(s, present)) },
	} {
		s := newGrownUp()
		begin(s)
		for range 2 { // Commands come between the restores.
			s.MaxJobs, s.Pointed.Added, s.Quotas["free"], s.Count = 1, 1, 1, 1
			s.Index = map[string]int{"a": 1}
			restore(s)
		}
	}
}

func TestALargeFirstStateKeepsItsAddedFields(t *testing.T) {
	type large struct {
		V     int
		Table []byte
	}
	s := large{Table: bytes.Repeat([]byte{1}, 1<<20)}
	require.NoError(t, imaging.RestoreStruct(&s, written(t, imaging.OfStruct(&in[int]{7}))))
	assert.Equal(t, 7, s.V)
	assert.Len(t, s.Table, 1<<20)
}

type (
	named        struct{ Name string }
	added[V any] struct {
		Name  string
		Added V
	}
	declared struct {
		_    struct{} `msgpack:"Added"`
		Name string
	}
)

// blocksTheWayBack adds a field to the struct of a state, and to a value. Only its zero may be dropped.
func blocksTheWayBack[V any](t *testing.T, v V) {
	t.Helper()
	const says = "values of untyped_test.named.Added, which this build lacks"
	unused, used := added[V]{Name: "a"}, added[V]{"a", v}
	opensAs(t, unused, named{"a"})
	opensAs(t, in[[]added[V]]{[]added[V]{unused}}, in[[]named]{[]named{{"a"}}})
	opensAs(t, used, declared{Name: "a"})
	_, err := readAs[named](t, used)
	assert.ErrorContains(t, err, says, "%v", v)
	_, err = changed[named](t, unused, used)
	assert.ErrorContains(t, err, says, "%v", v)
}

// phase writes its zero as a name.
type phase int

func (p phase) MarshalText() ([]byte, error) { return []byte([]string{"unset", "set"}[p]), nil }

func (p *phase) UnmarshalText(b []byte) error {
	*p = phase(slices.Index([]string{"unset", "set"}, string(b)))
	return nil
}

func TestAValueWithoutAFieldIsRefusedUnlessItIsZero(t *testing.T) {
	type address struct {
		Street string `msgpack:"street"`
		Since  time.Time
	}
	blocksTheWayBack(t, 1)
	blocksTheWayBack(t, 0.5)
	blocksTheWayBack(t, true)
	blocksTheWayBack(t, "0")
	blocksTheWayBack(t, []int{0})
	blocksTheWayBack(t, [1]int{1})
	blocksTheWayBack(t, [1]limits{{Old: 1}})
	blocksTheWayBack(t, [2]int{0, 1})
	blocksTheWayBack(t, [3]phase{2: 1})
	blocksTheWayBack(t, [16]byte{15: 1})
	blocksTheWayBack(t, uuid.UUID{15: 1})
	blocksTheWayBack(t, *big.NewInt(10))
	blocksTheWayBack(t, netip.MustParseAddrPort("10.0.0.1:80"))
	blocksTheWayBack(t, time.Unix(0, 0).UTC())
	blocksTheWayBack(t, address{Street: "a"})
	blocksTheWayBack(t, &address{Street: "a"})
	blocksTheWayBack(t, map[int]bool{0: false})
	blocksTheWayBack(t, map[string]struct{}{"Admin": {}})
	blocksTheWayBack(t, map[netip.Addr]struct{}{netip.MustParseAddr("192.168.0.1"): {}})
	blocksTheWayBack(t, map[netip.Addr]bool{netip.MustParseAddr("10.0.0.1"): false})
	blocksTheWayBack(t, in[map[string]int]{map[string]int{"a": 0, "b": 1}})
	blocksTheWayBack(t, slog.LevelWarn)
	blocksTheWayBack(t, netip.MustParsePrefix("10.0.0.0/8"))
	blocksTheWayBack(t, celsius(1))
	blocksTheWayBack(t, phase(1))
	blocksTheWayBack(t, in[phase]{1})
	_, err := changed[struct{ Name, Renamed any }](t, added[map[string]int]{"a", map[string]int{"ann": 0}})
	assert.ErrorContains(t, err, "which this build lacks", "a renamed map keeps its keys")
	opensAs(t, added[in[map[int]int]]{"a", in[map[int]int]{map[int]int{}}}, named{"a"})
}

func TestAZeroThatLooksLikeAValueIsListed(t *testing.T) {
	const list = "\x00\x00\x00\x00\x00\x00\x00\x17" +
		"\x01\x00\x93\xa0\xc0\x91\x93\xa1-\xc0\x91\x93\xa8V\xc4\x05unset\xc0\xc0"
	const image = "\x00\xcc\x01\x02\x01\x81\xa0\xc7\x1f\xff" + list + "\x01\x81\xa1V\xc4\x05unset"
	assert.Equal(t, image, written(t, imaging.OfMap(map[int]in[phase]{1: {}})).String())
	assert.NoError(t, imaging.RestoreMap(map[int]named{}, bytes.NewBufferString(image)))
}

func TestAFieldWithTwoFormsOfZeroHasAValue(t *testing.T) {
	refuses := func(_ any, err error) {
		t.Helper()
		assert.ErrorContains(t, err, "values of untyped_test.named.Added, which this build lacks")
	}
	type counts = map[string]int
	refuses(changed[named](t, added[*int]{}, added[*int]{"a", new(0)}))
	refuses(changed[named](t, added[*limits]{"a", &limits{}}, added[*limits]{}))
	refuses(changed[named](t, added[counts]{"a", counts{"ann": 0}}, added[counts]{"a", counts{"bob": 0}}))
	refuses(changed[named](t, added[[]bool]{}, added[[]bool]{"a", []bool{false, false}}))
	_, err := changed[named](t, added[in[[]int]]{}, added[in[[]int]]{"a", in[[]int]{[]int{}}})
	assert.NoError(t, err)
}

func TestAFieldWithEmptyMapsOrLocksHoldsNothing(t *testing.T) {
	type counts = map[string]int
	type guarded struct {
		Mu    sync.Mutex
		Count int
	}
	opens := func(_ any, err error) {
		t.Helper()
		assert.NoError(t, err)
	}
	opens(changed[named](t, added[counts]{}, added[counts]{"a", counts{}}))
	opens(changed[named](t, added[in[counts]]{}, added[in[counts]]{"a", in[counts]{counts{}}}))
	opens(changed[named](t, added[added[*sync.Mutex]]{"a", added[*sync.Mutex]{"", &sync.Mutex{}}}))
	opens(changed[[]named](t, make([]added[guarded], 2)))
	opens(changed[in[named]](t, in[added[slog.Level]]{}))
	_, err := changed[[]named](t, []added[guarded]{{}, {Added: guarded{Count: 1}}})
	assert.ErrorContains(t, err, "named.Added, which this build lacks")
}

func TestFieldsOfOneNameHaveTheirOwnContents(t *testing.T) {
	type both struct {
		Unused added[slog.Level]
		Used   added[phase]
	}
	type back[Unused, Used any] struct {
		Unused Unused
		Used   Used
	}
	stored := both{Used: added[phase]{"a", 1}}
	opensAs(t, stored, back[named, added[phase]]{Used: stored.Used})
	_, err := readAs[back[added[slog.Level], named]](t, stored)
	assert.ErrorContains(t, err, "named.Added, which this build lacks")
}

// A generator or another module may remove a field from a struct that the program cannot change.
func TestAnotherStructMayDeclareARemovedField(t *testing.T) {
	type state struct {
		_ struct{} `msgpack:"untyped_test.named.Added"`
		V map[int]*named
	}
	type mistaken struct {
		_ struct{} `msgpack:"Added"`
		V map[int]*named
	}
	stored := in[map[int]added[int]]{map[int]added[int]{1: {"a", 1}}}
	opensAs(t, stored, state{V: map[int]*named{1: {"a"}}})
	_, err := readAs[mistaken](t, stored)
	assert.ErrorContains(t, err, "values of untyped_test.named.Added, which this build lacks")
}

func TestAnAddedEmbeddedPointerHasTheValueOfANewMachine(t *testing.T) {
	type Limits struct{ Jobs, Tries int }
	type state struct {
		*Limits
		V int
	}
	s := state{Limits: &Limits{Tries: 3}}
	require.NoError(t, imaging.RestoreStruct(&s, written(t, imaging.OfStruct(&in[int]{7}))))
	assert.Equal(t, state{&Limits{Tries: 3}, 7}, s)

	type optional struct {
		*Limits
		V int `msgpack:",omitempty"`
	}
	type grown struct {
		*Limits
		V, Added int `msgpack:",omitempty"`
	}
	g := grown{Limits: &Limits{Tries: 3}}
	require.NoError(t, imaging.RestoreStruct(&g, written(t, imaging.OfStruct(&optional{V: 7}))))
	assert.Equal(t, grown{V: 7}, g, "the writer had the pointer, and it was nil")
}

// No restore can refuse one of these images, because it must open the other.
func TestSomeTypesHaveTheSameImage(t *testing.T) {
	same := func(a, b any) {
		t.Helper()
		assert.Equal(t, written(t, imaging.OfStruct(a)), written(t, imaging.OfStruct(b)))
	}
	same(&in[net.IP]{net.ParseIP("::12")}, &in[netip.Addr]{netip.MustParseAddr("58.58.49.50")})
	port := netip.MustParseAddrPort("49.50.51.52:13877")
	same(&in[*big.Int]{big.NewInt(123456)}, &in[netip.AddrPort]{port})
	sameMap := func(a, b func(io.Writer) error) {
		t.Helper()
		assert.Equal(t, written(t, a), written(t, b))
	}
	text := []byte("123456")
	sameMap(imaging.OfMap(map[int][]byte{1: text}), imaging.OfMap(map[int]netip.AddrPort{1: port}))
	sameMap(imaging.OfMap(map[int]in[*int]{1: {new(0)}}), imaging.OfMap(map[int]in[int]{1: {}}))
}

// Only the array of bare times may have a zero that looks like a value, so only its zero is tried out.
func TestTheZeroOfALongArrayIsNotTriedOutForEachImage(t *testing.T) {
	const n = 1000
	allocations := func(state any) float64 {
		return testing.AllocsPerRun(3, func() { written(t, imaging.OfStruct(state)) })
	}
	assert.Less(t, allocations(&in[[n]time.Time]{}), allocations(&in[[n]in[time.Time]]{})+n/2)
}

func TestATypeWithItsOwnEncodingMayBeRenamed(t *testing.T) {
	type renamed struct{ netip.Addr }
	host := netip.MustParseAddr("10.0.0.1")
	opensAs(t, in[netip.Addr]{host}, in[renamed]{renamed{host}})
}

func TestAStringBecomesItsOwnValueOrIsRefused(t *testing.T) {
	const says = "is a string, which its type netip.AddrPort would read as another value"
	_, err := readAs[in[netip.AddrPort]](t, in[string]{"192.168.10.11:8080"})
	require.ErrorContains(t, err, "].V "+says)
	_, err = changed[*netip.AddrPort](t, "192.168.10.11:8080")
	require.ErrorContains(t, err, says)
	_, err = changed[map[netip.Addr]int](t, map[string]int{"host": 1})
	require.ErrorContains(t, err, "would read as another value")

	opensAs(t, in[string]{""}, in[netip.Addr]{})
	opensAs(t, in[string]{"12"}, in[*big.Int]{big.NewInt(12)})
	opensAs(t, in[string]{"//a"}, in[url.URL]{url.URL{Host: "a"}})
	assert.NotContains(t, err.Error(), "host", "a value may be a secret")
}
