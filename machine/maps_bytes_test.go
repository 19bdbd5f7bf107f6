package machine_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/internal/typed"
	"paxon/machine/internal/untyped"
	"paxon/machine/machinetest"
)

// beyondCopied is the length of a slice that MapImage shares with the machine.
const beyondCopied = 5 << 20

func TestAFewBytesMayChangeUnderAnImage(t *testing.T) {
	type document struct{ Parts [1][]json.RawMessage }
	keepsItsMoment(t, func() []byte { return []byte{1} }, func(v []byte) { clear(v) })
	keepsItsMoment(t, func() document { return document{[1][]json.RawMessage{{{1}}}} },
		func(v document) { clear(v.Parts[0][0]) })
	empty := func() machine.Machine {
		return newSingle(func(v *[]byte) string {
			if *v == nil {
				*v = make([]byte, 100_000)
			}
			(*v)[0]++
			return fmt.Sprint((*v)[0])
		})
	}
	require.NoError(t, machinetest.CheckMachine(empty, [][]byte{nil, nil}))
}

// failsOnce changes bytes under two images. The first must fail, and the second must have its moment.
func failsOnce[V any](t *testing.T, m map[string]V, change func()) {
	t.Helper()
	t.Cleanup(typed.ShareBytesAgain)
	t.Cleanup(untyped.ShareBytesAgain)
	first := machine.MapImage(m)
	change()
	require.ErrorContains(t, first(io.Discard), "have changed in place")
	expected := written(t, machine.MapImage(m))
	second := machine.MapImage(m)
	change()
	require.True(t, bytes.Equal(expected.Bytes(), written(t, second).Bytes()))
}

func TestAChangeOfSharedBytesFailsOneImage(t *testing.T) {
	large := make([]byte, beyondCopied)
	t.Run("a large value", func(t *testing.T) {
		failsOnce(t, map[string][]byte{"k": large}, func() { large[1<<20]++ })
	})
	t.Run("a value that is verified", func(t *testing.T) {
		type Content struct{ Parts [][]byte }
		type file struct{ Content }
		failsOnce(t, map[string]file{"k": {Content{[][]byte{large}}}}, func() { large[0]++ })
	})
	t.Run("small values that swap their bytes", func(t *testing.T) {
		m := map[string][][]byte{"k": make([][]byte, beyondCopied/1000)}
		for i := range m["k"] {
			m["k"][i] = bytes.Repeat([]byte{byte(i)}, 1000)
		}
		a, b := m["k"][len(m["k"])-1], m["k"][len(m["k"])-2]
		failsOnce(t, m, func() {
			for i := range a {
				a[i], b[i] = b[i], a[i]
			}
		})
	})
}

// flagging sets a byte of a value for as long as each write takes.
type flagging struct {
	flag *byte
	saw  bool
}

func (f *flagging) Write(p []byte) (int, error) {
	*f.flag = 0xff
	f.saw = f.saw || bytes.Contains(p, []byte{0xff})
	*f.flag = 0
	return len(p), nil
}

func TestBytesThatChangeBackDoNotGetIntoAnImage(t *testing.T) {
	large := make([]byte, beyondCopied)
	w := &flagging{flag: &large[1<<19]}
	require.NoError(t, imageOf(large)(w))
	require.False(t, w.saw)
}

func TestSharedBytesMayBeReplacedOrExtended(t *testing.T) {
	batch := append(make([]byte, 0, beyondCopied+10), bytes.Repeat([]byte("abcd"), beyondCopied/4)...)
	m := map[string][]byte{"log": batch, "a": batch[:3000], "b": batch[9:], "c": batch, "nil": nil, "": {}}
	expected := maps.Clone(m)
	image := machine.MapImage(m)
	m["log"] = append(m["log"], "more"...)
	m["a"] = []byte("new")
	delete(m, "c")
	require.NoError(t, machine.RestoreMap(m, written(t, image)))
	assert.True(t, assert.ObjectsAreEqual(expected, m))
}

func TestAStateInManyMapsIsNotCopiedWhole(t *testing.T) {
	type shard map[int][]byte
	t.Cleanup(typed.ShareBytesAgain)
	t.Cleanup(untyped.ShareBytesAgain)
	m := shard{}
	for i := range 16 {
		m[i] = make([]byte, 100<<10)
	}
	var before, after runtime.MemStats
	var images []machine.Image
	runtime.ReadMemStats(&before)
	for range 32 {
		images = append(images, machine.MapImage(m))
	}
	runtime.ReadMemStats(&after)
	assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(16<<20), "of 50 MiB")

	for _, image := range images {
		require.NoError(t, image(io.Discard))
	}
	next := machine.MapImage(m)
	for _, value := range m {
		value[0]++
	}
	require.NoError(t, next(io.Discard), "written images leave room for new copies")
	runtime.KeepAlive(images)
}
