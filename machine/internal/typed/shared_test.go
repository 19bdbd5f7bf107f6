package typed_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/big"
	"math/rand/v2"
	"net"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/machine/internal/typed"
)

type node struct {
	Number int
	Cells  [3]int
	List   []int
	Cell   *int
	Counts map[int]int
	Any    any
	IP     net.IP
	At     *time.Time
	Sum    *big.Int
	Inner  *inner
	Own    inner
	Rows   []inner
	Kids   []*node
	ByKey  map[[2]int]*node
}

type inner struct {
	Number int
	Next   *node
}

type graph struct {
	Nodes []*node
	Own   inner
}

// drawGraph makes nodes that often share memory, with or without cycles.
func drawGraph(seed uint64) *graph {
	r, g := rand.New(rand.NewPCG(seed, 1)), &graph{}
	for range 1 + r.IntN(7) {
		g.Nodes = append(g.Nodes, &node{
			List: make([]int, 1+r.IntN(4)), Cell: new(0), Counts: map[int]int{0: 1}, IP: net.IPv4(1, 2, 3, 4),
			At: new(time.Unix(5, 0)), Sum: big.NewInt(1), Inner: &inner{}, Rows: make([]inner, 2),
		})
	}
	for range r.IntN(12) {
		n, o := g.Nodes[r.IntN(len(g.Nodes))], g.Nodes[r.IntN(len(g.Nodes))]
		links := []func(){
			func() { n.List = o.List[r.IntN(len(o.List)):] },
			func() { n.List = o.List[:1+r.IntN(len(o.List))] },
			func() { n.List = o.Cells[r.IntN(3):] },
			func() { n.Cell = &o.List[r.IntN(len(o.List))] },
			func() { n.Cell = []*int{o.Cell, &o.Number, &o.Cells[1], &o.Rows[0].Number}[r.IntN(4)] },
			func() { n.Cell = &g.Own.Number },
			func() { n.Inner = []*inner{o.Inner, &o.Own, &o.Rows[0], &g.Own}[r.IntN(4)] },
			func() { n.Counts, n.At, n.Sum, n.IP = o.Counts, o.At, o.Sum, o.IP[len(o.IP)-4:] },
			func() { n.Any = []any{o.List, o.Counts, map[string]any{"a": o.List}}[r.IntN(3)] },
			func() { n.Rows = o.Rows[r.IntN(len(o.Rows)):] },
			func() { n.Kids = append(n.Kids, o) },
			func() { n.Kids = g.Nodes[r.IntN(len(g.Nodes)):] },
			func() { n.Inner.Next = o },
			func() { n.Rows[0].Next = o },
			func() { n.ByKey = map[[2]int]*node{{1, 2}: o, {2, 1}: g.Nodes[0], {}: nil} },
		}
		links[r.IntN(len(links))]()
	}
	return g
}

// change writes through each reference, as later commands would. It returns all numbers that it has seen.
func (g *graph) change() (seen []any) {
	bump := func(numbers ...*int) {
		for _, p := range numbers {
			*p++
			seen = append(seen, *p)
		}
	}
	for _, n := range g.Nodes {
		bump(&n.Number, &n.Cells[1], &n.Cells[2], &n.List[0], &n.List[len(n.List)-1], n.Cell, &n.Inner.Number,
			&n.Own.Number, &n.Rows[0].Number, &g.Own.Number)
		n.Counts[0]++
		n.IP[len(n.IP)-1]++
		*n.At = n.At.Add(1)
		seen = append(seen, fmt.Sprint(n.Counts, n.Any, n.IP, n.At, n.Sum.Lsh(n.Sum, 1)))
		for _, next := range append([]*node{n.Inner.Next, n.Rows[0].Next, n.ByKey[[2]int{1, 2}]}, n.Kids...) {
			if next != nil {
				bump(&next.Number)
			}
		}
	}
	return seen
}

func TestADrawnGraphBehavesAsBefore(t *testing.T) {
	for seed := range sweep.Size[uint64](200, 3000) {
		live, twin, back := drawGraph(seed), drawGraph(seed), &graph{}
		image := typed.OfStruct(live)
		expected := live.change() // Commands go on while the snapshot is written.
		stored := written(t, image)
		require.True(t, bytes.Equal(stored, written(t, typed.OfStruct(twin))), "seed %d", seed)
		require.NoError(t, restore(back, stored), "seed %d", seed)
		require.True(t, reflect.DeepEqual(twin, back), "seed %d", seed)
		require.True(t, bytes.Equal(stored, written(t, typed.OfStruct(back))), "seed %d", seed)
		require.Equal(t, digest(t, twin), digest(t, back), "seed %d", seed)
		require.Equal(t, expected, back.change(), "seed %d", seed)
		require.NotEqual(t, digest(t, twin), digest(t, back), "seed %d", seed)
	}
}

func TestADigestHasNoSharing(t *testing.T) {
	type both struct{ A, B *node }
	newNode := func(cyclic bool) *node {
		n := &node{List: []int{1}, Counts: map[int]int{1: 2}}
		if cyclic {
			n.Kids = []*node{n}
		}
		return n
	}
	for _, cyclic := range []bool{false, true} {
		n := newNode(cyclic)
		assert.Equal(t, digest(t, &both{n, newNode(cyclic)}), digest(t, &both{n, n}))
	}
}

func TestASharedValueIsStoredOnce(t *testing.T) {
	type diamond struct{ Left, Right *diamond }
	var top *diamond
	for range 100 {
		top = &diamond{top, top}
	}
	back := trip(t, top)
	assert.Same(t, back.Left, back.Right)
}

func TestTheTagImmutableEndsTheSharing(t *testing.T) {
	type both struct {
		A, B *int `msgpack:",immutable"`
	}
	shared := new(1)
	assert.Equal(t, written(t, typed.OfStruct(&both{new(1), new(1)})),
		written(t, typed.OfStruct(&both{shared, shared})))
}

func TestARestoredSliceHasNoSpareRoom(t *testing.T) {
	assert.Equal(t, 5, cap(trip(t, make([]byte, 5, 8))))
}

func TestARemovedFieldMayHoldTheFirstReference(t *testing.T) {
	type before struct {
		Index map[int]*node
		Tags  []int
		Same  map[int]int
		Nodes []*node
		Rest  []int
	}
	type after struct {
		_     struct{} `msgpack:"Index"`
		_     struct{} `msgpack:"Tags"`
		_     struct{} `msgpack:"Same"`
		Nodes []*node
		Rest  []int
	}
	n := &node{Number: 1, List: []int{1, 2, 3}, Counts: map[int]int{4: 5}}
	back, err := readAs[after](t, before{map[int]*node{1: n}, n.List, n.Counts, []*node{n, n}, n.List[1:]})
	require.NoError(t, err)
	assert.Equal(t, after{Nodes: []*node{n, n}, Rest: []int{2, 3}}, back)
	assert.Same(t, back.Nodes[0], back.Nodes[1])
	assert.Same(t, &back.Nodes[0].List[1], &back.Rest[0])
}

func TestSharedMemoryThatChangesItsType(t *testing.T) {
	type two[A, B any] struct {
		A A
		B B
	}
	list, one := []int32{1}, new(int32(1))
	opensAs(t, two[[]int32, []int32]{list, list}, two[[]int32, []int64]{[]int32{1}, []int64{1}})
	back, err := readAs[two[*int64, *int64]](t, two[*int32, *int32]{one, one})
	require.NoError(t, err)
	assert.Same(t, back.A, back.B)
	isRefusedAs[two[*int32, *int64]](t, two[*int32, *int32]{one, one}, "with a field of another type")
	isRefusedAs[two[[]int32, []int32]](t, two[*[]int32, *[]int32]{&list, &list}, "a shared *[]int32")
	now := time.Unix(5, 0).UTC()
	opensAs(t, two[*time.Time, *time.Time]{&now, &now}, two[time.Time, time.Time]{now, now})
}

func TestBorrowedBytesComeBackShared(t *testing.T) {
	type request struct {
		All   []byte
		Parts [][]byte
	}
	requests := make([]request, 100)
	byNumber := map[int]request{}
	for i := range requests {
		all := make([]byte, 100<<10)
		requests[i] = request{all, [][]byte{all[8:16]}}
		byNumber[i] = requests[i]
	}
	for _, r := range slices.AppendSeq(trip(t, requests), maps.Values(trip(t, byNumber))) {
		require.Same(t, &r.All[8], &r.Parts[0][0])
	}
}
