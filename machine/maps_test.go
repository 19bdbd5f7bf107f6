package machine_test

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
)

func written(t *testing.T, image machine.Image) *bytes.Buffer {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, image(&b))
	return &b
}

func TestTheImageOfAMapHasFormat1(t *testing.T) {
	m := map[string]int{"b": 300, "\xff": -1, "a": 1}
	image := machine.MapImage(m)
	m["later"] = 1
	require.Equal(t, "\x00\x01\x03\xa1a\x01\xa1b\xcd\x01\x2c\xa1\xff\xff", written(t, image).String())
}

func TestEqualMapsHaveEqualImagesThatKeepAllBytes(t *testing.T) {
	type value struct {
		Text  string
		Bytes []byte
	}
	m := map[string]value{"": {}}
	for i := range 256 {
		m[string([]byte{byte(i)})] = value{fmt.Sprint("\xff\x00", i), []byte{byte(i)}}
	}
	image := written(t, machine.MapImage(m))
	want, restored := image.String(), map[string]value{"stale": {}}
	require.NoError(t, machine.RestoreMap(restored, image))
	require.Equal(t, m, restored)
	require.Equal(t, want, written(t, machine.MapImage(restored)).String())
}

func TestRestoreMapReadsGob(t *testing.T) {
	m, restored := map[string]int{"\xff": 1, "a": 2}, map[string]int{"stale": 1}
	image := written(t, func(w io.Writer) error { return gob.NewEncoder(w).Encode(m) })
	require.NoError(t, machine.RestoreMap(restored, image))
	require.Equal(t, m, restored)
}

func TestRestoreMapRefusesOtherBytes(t *testing.T) {
	for image, text := range map[string]string{
		"":                          "the beginning",
		`{"a":1}`:                   "expected MapImage or encoding/gob",
		"\x00\x03\x00":              "format 3: expected 1 or 2",
		"\x00\x01\x02\xa1a\x01":     "entry 2 of 2",
		"\x00\x01\x01\xa1a\xa1\x01": "entry 1 of 1 in the snapshot of a map[string]int",
	} {
		require.ErrorContains(t, machine.RestoreMap(map[string]int{}, strings.NewReader(image)), text)
	}
}

func TestACommandThatIsNoUTF8SurvivesARestartAmongLiars(t *testing.T) {
	run(t, byzantine(), nil, func(c *cluster) {
		c.do(c.at[1], "\xff", 1)
		c.truncate(1, 2, 3, 4)
		c.Stop(3)
		c.Start(3)
		c.do(c.at[3], "\xff", 2)
		c.agree(map[string]int{"\xff": 2})
	})
}

// A machine keeps values of Command.Time, which are in UTC. In the local zone they would print differently
// at a replica that has restored them, and would not be == to the others.
func TestRestoreMapKeepsTimesInUTC(t *testing.T) {
	type lease struct {
		End     time.Time
		Renewed []time.Time
		Never   time.Time
		Next    *lease
	}
	now := time.Unix(1_800_000_000, 5).UTC()
	leases := map[string]lease{"a": {End: now, Renewed: []time.Time{now}, Next: &lease{End: now}}, "b": {}}
	var image bytes.Buffer
	require.NoError(t, machine.MapImage(leases)(&image))
	restored := map[string]lease{}
	require.NoError(t, machine.RestoreMap(restored, &image))
	require.Equal(t, leases, restored)

	ends := map[string]time.Time{}
	require.NoError(t, machine.MapImage(map[string]time.Time{"a": now})(&image))
	require.NoError(t, machine.RestoreMap(ends, &image))
	require.Equal(t, map[string]time.Time{"a": now}, ends)
}

// tree has maps in each place that a value can have one.
type tree struct {
	branch
	Name    string
	Renamed map[int]string `msgpack:"r"`
	Ends    map[time.Time]map[string]time.Time
	List    []map[string]bool
	Next    *tree
	Any     any
	Empty   map[string]int
}

type branch struct{ Leaves map[string][]time.Time }

func newTree(next *tree) *tree {
	now := time.Unix(1_800_000_000, 5).UTC()
	t := &tree{
		branch: branch{map[string][]time.Time{}}, Renamed: map[int]string{}, List: []map[string]bool{{}, nil},
		Ends: map[time.Time]map[string]time.Time{}, Next: next, Empty: map[string]int{},
	}
	anything := map[string]any{}
	for i := range 20 {
		name, at := fmt.Sprint(i), now.Add(time.Duration(i))
		t.Leaves[name], t.Renamed[i], t.List[0][name], anything[name] = []time.Time{at}, name, true, at
		t.Ends[at] = map[string]time.Time{"a": at, name: now}
	}
	t.Any = anything
	return t
}

func TestNestedMapsHaveEqualImagesAndKeepTimesInUTC(t *testing.T) {
	m, restored := map[string]tree{"a": *newTree(newTree(nil)), "b": {}}, map[string]tree{}
	image := written(t, machine.MapImage(m))
	want := image.String()
	require.NoError(t, machine.RestoreMap(restored, image))
	assert.True(t, reflect.DeepEqual(m, restored), "the restored map is equal")
	assert.True(t, want == written(t, machine.MapImage(m)).String(), "a second image is equal")
	assert.True(t, want == written(t, machine.MapImage(restored)).String(), "the restored map has that image")
}

// Apply goes on while an image is written.
func TestAnImageHasNoLaterChangeOfANestedMapOrAPointer(t *testing.T) {
	sets, counts := map[string]map[int]bool{"a": {1: true}}, map[string]*int{"a": new(1)}
	ofSets, ofCounts := machine.MapImage(sets), machine.MapImage(counts)
	sets["a"][2], *counts["a"] = true, 2
	assert.Equal(t, "\x00\x01\x01\xa1a\x81\x01\xc3", written(t, ofSets).String())
	assert.Equal(t, "\x00\x01\x01\xa1a\x01", written(t, ofCounts).String())
}

// Commit f52f1456 has written these images. It wrote the entries of a nested map in any order. Where that
// leaves no choice, the bytes stay the same, so replicas of both builds have the same digest.
func TestReleasedImagesWithNestedMaps(t *testing.T) {
	type value struct {
		Z int
		A map[string]int
	}
	const head = "\x00\x01\x01\xa1k\x82\xa1Z\x07\xa1A"
	restored := map[string]value{}
	require.NoError(t, machine.RestoreMap(restored, strings.NewReader(head+"\x82\xa1b\x02\xa1a\x01")))
	require.Equal(t, map[string]value{"k": {7, map[string]int{"a": 1, "b": 2}}}, restored)
	delete(restored["k"].A, "b")
	require.Equal(t, head+"\x81\xa1a\x01", written(t, machine.MapImage(restored)).String())
}

func TestAValueWithoutAnEncodingFailsTheImage(t *testing.T) {
	image := machine.MapImage(map[string]map[string]func(){"a": {"b": func() {}}})
	require.ErrorContains(t, image(io.Discard), "unsupported func()")
}
