package machine_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"reflect"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine"
)

func loadZone(t *testing.T, name string) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation(name)
	require.NoError(t, err)
	return zone
}

func inPlusTwo() time.Time { return time.Unix(5, 0).In(time.FixedZone("", 7200)) }

// booking writes its time by the library, which drops the zone. Its pointer makes MapImage copy it that way.
type booking struct{ At *time.Time }

func (s *booking) EncodeMsgpack(e *msgpack.Encoder) error { return e.Encode(s.At) }
func (s *booking) DecodeMsgpack(d *msgpack.Decoder) error { return d.Decode(&s.At) }

func TestATimeKeepsItsZone(t *testing.T) {
	type Dated struct{ At time.Time }
	type Due struct{ Due *time.Time }
	type row struct {
		_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads its tag.
		UTC, At  time.Time
	}
	for _, zone := range []*time.Location{
		time.UTC, time.FixedZone("", 7200), time.FixedZone("CET", 3600), time.FixedZone("GMT", 0),
		loadZone(t, "CET"), loadZone(t, "Europe/Berlin"), loadZone(t, "Etc/GMT+5"),
	} {
		at := time.Date(2030, 3, 28, 9, 0, 0, 0, zone)
		check := func(where string, back time.Time) {
			// A week later, Europe has summer time.
			assert.Equal(t, at.AddDate(0, 0, 7).String(), back.AddDate(0, 0, 7).String(), where)
			assert.Equal(t, zone.String(), back.Location().String(), where)
		}
		check("a value", valueOf[time.Time](t, imageOf(at)))
		check("a list", *valueOf[[]*time.Time](t, imageOf([]*time.Time{nil, &at}))[1])
		check("an embedded struct", valueOf[struct{ *Dated }](t, imageOf(struct{ *Dated }{&Dated{at}})).At)
		own := valueOf[struct{ Due }](t, imageOf(struct{ Due }{Due{&at}}))
		check("a field with the name of its embedded struct", *own.Due.Due)
		check("an embedded time", valueOf[struct{ time.Time }](t, imageOf(struct{ time.Time }{at})).Time)
		check("an own encoding", *valueOf[booking](t, imageOf(booking{&at})).At)
		check("an interface", valueOf[any](t, imageOf[any]([]any{at})).([]any)[0].(time.Time))
		both := valueOf[row](t, imageOf(row{UTC: at.UTC(), At: at}))
		check("a struct without names", both.At)
		assert.Equal(t, at.UTC(), both.UTC)
		check("a map", valueOf[map[int]Dated](t, imageOf(map[int]Dated{1: {at}}))[1].At)
	}
}

func TestALocalTimeKeepsItsOffset(t *testing.T) {
	inFormat1(t)
	local := time.Unix(5, 0)
	back := valueOf[time.Time](t, imageOf(local))
	assert.Equal(t, local.Format(time.RFC3339), back.Format(time.RFC3339))
	assert.NotSame(t, time.Local, back.Location())
}

func TestAZoneFollowsItsFieldIntoTheNextBuild(t *testing.T) {
	type before struct{ Gone, Due time.Time }
	type after struct {
		_        struct{}  `msgpack:"Gone"`
		Deadline time.Time `msgpack:"Deadline,alias:Due"`
	}
	back, err := readAs[after](t, before{inPlusTwo(), inPlusTwo()})
	require.NoError(t, err)
	require.Equal(t, inPlusTwo().String(), back.Deadline.String())
}

// The plain image is as commit 6e84e804 writes it, and that build hashes the same bytes.
func TestTheZonesOfAMapHaveFormat1(t *testing.T) {
	inFormat1(t)
	const entry = "\xa1k\x91\xd6\xff\x00\x00\x00\x05"
	const plain = "\x00\x01\x01" + entry
	const length, carrier = "\x00\x00\x00\x00\x00\x00\x00\x10", "\xa1k\x91\xc7\x0c\xff"
	const zones = "\x01\x00\x93\xa0\xc0\x91\x93\xa10\x93\xa0\xc3\xcd\x1c\x20\xc0"
	carried := "\x00\xcc\x01\x03" + carrier + length + zones[:4] + carrier + zones[4:] + entry
	const trailed = "\x00\xcd\x00\x01\x01" + entry + length + zones
	times := []time.Time{inPlusTwo()}
	require.Equal(t, carried, written(t, imageOf(times)).String())
	require.Equal(t, plain, written(t, imageOf([]time.Time{inPlusTwo().UTC()})).String())

	digest, released := fnv.New64(), fnv.New64()
	require.NoError(t, imageOf(times)(digest))
	_, _ = io.WriteString(released, plain)
	require.Equal(t, released.Sum64(), digest.Sum64())

	m := map[string][]time.Time{}
	restore := func(image string) error { return machine.RestoreMap(m, strings.NewReader(image)) }
	for image, at := range map[string]any{plain: times[0].UTC(), carried: times[0], trailed: times[0]} {
		require.NoError(t, restore(image))
		require.Equal(t, fmt.Sprint(at), m["k"][0].String())
		for n := range len(image) {
			require.Error(t, restore(image[:n]))
		}
	}
	require.ErrorContains(t, restore(strings.Replace(trailed, "\x10\x01", "\x10\x02", 1)), "format 2")
	require.ErrorContains(t, restore(strings.Replace(trailed, "\x10\x01\x00", "\x10\x01\x01", 1)), "skip 1")
}

// readsWithoutZones reads an image as commit 6e84e804 does. That must take all bytes, and give each value.
func readsWithoutZones[V any](t *testing.T, value func(at time.Time) V) {
	t.Helper()
	m := map[int]V{}
	for i := range 50 {
		m[i] = value(time.Unix(int64(i), 0).In(time.FixedZone("", i/2%3*3600)))
	}
	image := written(t, machine.MapImage(m))
	restored := map[int]V{}
	require.NoError(t, machine.RestoreMap(restored, bytes.NewReader(image.Bytes())))
	expected, err := json.Marshal(m)
	require.NoError(t, err)
	back, err := json.Marshal(restored)
	require.NoError(t, err)
	assert.Equal(t, string(expected), string(back))

	d := msgpack.NewDecoder(image)
	var zero, format, entries int
	require.NoError(t, d.DecodeMulti(&zero, &format, &entries))
	require.Equal(t, []int{0, 1}, []int{zero, format})
	clear(restored)
	for range entries {
		var key int
		var value V
		require.NoError(t, d.DecodeMulti(&key, &value))
		restored[key] = value
	}
	assert.Zero(t, image.Len(), "the unread bytes of %v", reflect.TypeFor[V]())
	digest, released := fnv.New64(), fnv.New64()
	require.NoError(t, machine.MapImage(m)(digest))
	require.NoError(t, machine.MapImage(restored)(released))
	assert.Equal(t, digest.Sum64(), released.Sum64())
}

func TestABuildWithoutZonesReadsAWholeImage(t *testing.T) {
	inFormat1(t)
	type order struct{ Due time.Time }
	type row struct {
		_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads its tag.
		Due      time.Time
	}
	readsWithoutZones(t, func(at time.Time) order { return order{at} })
	readsWithoutZones(t, func(at time.Time) []*order { return []*order{{at}} })
	readsWithoutZones(t, func(at time.Time) row { return row{Due: at} })
	readsWithoutZones(t, func(at time.Time) struct{ B booking } { return struct{ B booking }{booking{&at}} })
	readsWithoutZones(t, func(at time.Time) time.Time { return at })
	readsWithoutZones(t, func(at time.Time) *time.Time { return &at })
	readsWithoutZones(t, func(at time.Time) any { return at })
	readsWithoutZones(t, func(at time.Time) [2]time.Time { return [2]time.Time{at, at} })
	readsWithoutZones(t, func(at time.Time) map[string]order { return map[string]order{"a": {at}} })
	readsWithoutZones(t, func(at time.Time) map[time.Time]bool { return map[time.Time]bool{at: true} })
}

func TestRestoreMapTakesNoByteBeyondItsImage(t *testing.T) {
	at := inPlusTwo()
	var all bytes.Buffer
	for _, image := range []machine.Image{imageOf(1), imageOf(at), imageOf(booking{&at}), imageOf(2)} {
		require.NoError(t, image(&all))
	}
	all.WriteString("\xc1 and more")
	r := bufio.NewReader(&all)
	require.NoError(t, machine.RestoreMap(map[string]int{}, r))
	require.NoError(t, machine.RestoreMap(map[string]time.Time{}, r))
	require.NoError(t, machine.RestoreMap(map[string]booking{}, r))
	require.NoError(t, machine.RestoreMap(map[string]int{}, r))
	rest, err := io.ReadAll(r)
	require.NoError(t, err)
	require.Equal(t, "\xc1 and more", string(rest))
}

// task is a tree with cycles, which its encoding leaves out. Decoding only links the parents again.
type task struct {
	Due    time.Time
	Kids   []*task
	Parent *task `json:"-"`
	Owner  any   `json:"-"`
}

type project struct{ Root *task }

func (p *project) MarshalBinary() ([]byte, error) { return json.Marshal(p.Root) }

func (p *project) UnmarshalBinary(b []byte) error {
	if err := json.Unmarshal(b, &p.Root); err != nil {
		return err
	}
	for _, kid := range p.Root.Kids {
		kid.Parent = p.Root
	}
	return nil
}

func TestATypeWithItsOwnEncodingMayHaveCycles(t *testing.T) {
	inFormat1(t)
	due := time.Unix(5, 0).In(loadZone(t, "Europe/Berlin"))
	owner := map[string]any{}
	owner["self"] = owner
	root := &task{Due: inPlusTwo(), Owner: owner}
	kid := &task{Due: due, Parent: root, Owner: root}
	root.Kids = []*task{kid, kid}
	back := valueOf[project](t, imageOf(project{root})).Root
	assert.Equal(t, inPlusTwo().String(), back.Due.String())
	require.Len(t, back.Kids, 2)
	for _, kid := range back.Kids {
		assert.Equal(t, due.String(), kid.Due.String())
		assert.Same(t, back, kid.Parent)
	}
}

func TestAZoneThatWouldBeLostIsAnError(t *testing.T) {
	inFormat1(t)
	twice := map[time.Time]int{inPlusTwo(): 1, inPlusTwo().UTC(): 2}
	require.ErrorContains(t, imageOf(twice)(io.Discard), "one instant in two zones")

	image := written(t, omitting(time.Unix(5, 0).In(loadZone(t, "Europe/Berlin")))).String()
	unknown := strings.NewReader(strings.Replace(image, "Berlin", "Nirgen", 1))
	err := machine.RestoreMap(map[string]omitted[time.Time]{}, unknown)
	require.ErrorContains(t, err, "import time/tzdata")
}
