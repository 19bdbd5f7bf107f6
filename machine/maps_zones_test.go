package machine_test

import (
	"fmt"
	"hash/fnv"
	"io"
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
		check("an interface", valueOf[any](t, imageOf[any]([]time.Time{at})).([]any)[0].(time.Time))
		both := valueOf[row](t, imageOf(row{UTC: at.UTC(), At: at}))
		check("a struct without names", both.At)
		assert.Equal(t, at.UTC(), both.UTC)
		keyed := valueOf[map[time.Time]Dated](t, imageOf(map[time.Time]Dated{at: {at}}))
		require.Len(t, keyed, 1)
		for key, value := range keyed {
			check("a key", key)
			check("a map", value.At)
		}
	}
}

func TestALocalTimeKeepsItsOffset(t *testing.T) {
	local := time.Unix(5, 0)
	back := valueOf[time.Time](t, imageOf(local))
	assert.Equal(t, local.Format(time.RFC3339), back.Format(time.RFC3339))
	assert.NotSame(t, time.Local, back.Location())
}

func TestAZoneFollowsItsFieldIntoTheNextBuild(t *testing.T) {
	type before struct{ Gone, Due time.Time }
	type after struct {
		Deadline time.Time `msgpack:"Deadline,alias:Due"`
	}
	back, err := readAs[after](t, before{inPlusTwo(), inPlusTwo()})
	require.NoError(t, err)
	require.Equal(t, inPlusTwo().String(), back.Deadline.String())
}

// The entries are as commit 6e84e804 writes them. That build reads no further, and hashes the same bytes.
func TestTheZonesOfAMapHaveFormat1(t *testing.T) {
	const entries = "\x00\x01\x01\xa1k\x91\xd6\xff\x00\x00\x00\x05"
	const trailer = "\xc1\x01\xc3\xa1k\x93\xa0\xc0\x91\x93\xa10\x93\xa0\xc3\xcd\x1c\x20\xc0\xc2"
	times := []time.Time{inPlusTwo()}
	require.Equal(t, entries+trailer, written(t, imageOf(times)).String())
	require.Equal(t, entries, written(t, imageOf([]time.Time{inPlusTwo().UTC()})).String())

	digest, released := fnv.New64(), fnv.New64()
	require.NoError(t, imageOf(times)(digest))
	_, _ = io.WriteString(released, entries)
	require.Equal(t, released.Sum64(), digest.Sum64())

	m := map[string][]time.Time{}
	for image, expected := range map[string]any{entries: inPlusTwo().UTC(), entries + trailer: inPlusTwo()} {
		require.NoError(t, machine.RestoreMap(m, strings.NewReader(image)))
		require.Equal(t, fmt.Sprint(expected), m["k"][0].String())
	}
	for length := 1; length < len(trailer); length++ {
		require.ErrorContains(t, machine.RestoreMap(m, strings.NewReader(entries+trailer[:length])), "zones")
	}
	require.ErrorContains(t, machine.RestoreMap(m, strings.NewReader(entries+"\xc1\x02")), "format 2")
}

func TestAZoneThatWouldBeLostIsAnError(t *testing.T) {
	twice := map[time.Time]int{inPlusTwo(): 1, inPlusTwo().UTC(): 2}
	require.ErrorContains(t, imageOf(twice)(io.Discard), "one instant in two zones")

	image := written(t, imageOf(time.Unix(5, 0).In(loadZone(t, "Europe/Berlin")))).String()
	unknown := strings.NewReader(strings.Replace(image, "Berlin", "Nirgen", 1))
	require.ErrorContains(t, machine.RestoreMap(map[string]time.Time{}, unknown), "import time/tzdata")
}
