package machine_test

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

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
		"\x00\x02\x00":              "format 2: expected 1",
		"\x00\x01\x02\xa1a\x01":     "entry 2 of 2",
		"\x00\x01\x01\xa1a\xa1\x01": "entry 1 of 1 in the image of a map[string]int",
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
