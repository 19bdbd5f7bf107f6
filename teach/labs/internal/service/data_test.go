package service

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/teach/labs/kit"
)

// data is what a learner might send or keep.
type data struct {
	table map[process.ID]*[]string
	op    kit.Op
	other any
}

func someData() *data {
	return &data{
		table: map[process.ID]*[]string{5: {"b"}, 4: {"a", ""}},
		op:    kit.Op{Key: "x"},
		other: [1][]int{{7}},
	}
}

func TestACloneSharesNothing(t *testing.T) {
	original := someData()
	cloned, err := clone(original)
	require.NoError(t, err)
	(*original.table[4])[0] = "changed"
	delete(original.table, 5)
	original.other.([1][]int)[0][0]++
	original.op.Key = "y"
	assert.Equal(t, someData(), cloned)

	cloned, err = clone(nil)
	require.NoError(t, err)
	assert.Nil(t, cloned)
}

func TestOnlyPlainDataIsCloned(t *testing.T) {
	cycle := &data{}
	cycle.other = cycle
	for want, other := range map[string]any{"a cycle": cycle, "a host": &client{}, "a function": func() {}} {
		_, err := clone(map[int]data{1: {other: other}})
		assert.ErrorContains(t, err, want)
	}
}

func TestEqualDataHasEqualText(t *testing.T) {
	text := field{value: reflect.ValueOf(someData())}.String()
	assert.Equal(t, `{table:{p4:{"a" ""} p5:{"b"}} op:Get(x) other:{{7}}}`, text)
}

func TestSizeEndsAtHostsAndCycles(t *testing.T) {
	const table, op = 2 + 2 + 1 + 2, 1 + 2 + 1
	d := someData()
	for _, other := range []any{d, &server{away: "a long text"}} {
		d.other = other
		assert.Equal(t, table+op+1, sizeOf(d))
	}
}
