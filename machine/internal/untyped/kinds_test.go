package untyped_test

import (
	"encoding/hex"
	"hash/fnv"
	"io"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine/internal/imaging"
)

// These types have a method for the output of logs and JSON, and none for input.
type (
	Secret   string
	status   int
	faithful string
	checksum [2]byte
	point    struct {
		X     int `msgpack:",omitempty"`
		State status
	}
)

func (Secret) MarshalText() ([]byte, error)     { return []byte("[redacted]"), nil }
func (s status) MarshalText() ([]byte, error)   { return []byte([]string{"down", "up"}[s]), nil }
func (f faithful) MarshalText() ([]byte, error) { return []byte(f), nil }
func (c checksum) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, c[:]), nil }
func (*point) MarshalText() ([]byte, error)     { return []byte("a point"), nil }

func comesBackEverywhere[V comparable](t *testing.T, v V) {
	t.Helper()
	var zero V
	comesBack(t, in[V]{v})
	comesBack(t, in[V]{})
	comesBack(t, in[[]*V]{[]*V{new(v), new(zero), nil}})
	comesBack(t, in[map[V]V]{map[V]V{v: zero, zero: v}})
	comesBack(t, in[map[int]in[[1]V]]{map[int]in[[1]V]{1: {[1]V{v}}}})
}

func TestATypeWithMarshalTextAloneIsStoredByItsKind(t *testing.T) {
	type login struct {
		Secret
		Name string
	}
	comesBackEverywhere(t, Secret("s3cret"))
	comesBackEverywhere(t, status(1))
	comesBackEverywhere(t, status(7)) // Its method panics.
	comesBackEverywhere(t, faithful("a"))
	comesBackEverywhere(t, checksum{1, 2})
	comesBackEverywhere(t, point{1, 1})
	comesBackEverywhere(t, login{"s3cret", "ann"})
}

// Commit 563d37ee has written these images, and hashes the same bytes.
func TestOneWayMethodsKeepTheirDigests(t *testing.T) {
	const head = "\x00\x01\x01\x01"
	assert.Equal(t, head+"\xc4\x01a", written(t, imaging.OfMap(map[int]faithful{1: "a"})).String())
	released := fnv.New64()
	_, _ = io.WriteString(released, head+"\xc4\x0a[redacted]")
	assert.Equal(t, released.Sum64(), digestOf(t, imaging.OfMap(map[int]Secret{1: "s3cret"})))
	type Login struct{ Password Secret }
	digestOf(t, imaging.OfMap(map[int]struct{ *Login }{1: {&Login{"s3cret"}}})) // Its values are compared.
}

func TestAValueKeepsItsTypeInAnInterfaceOrIsRefused(t *testing.T) {
	for _, v := range []any{
		3, int64(3), uint8(3), time.Second, Secret("a"),
		[]string{"a"},
		[]any(nil), new(1.5),
		[]any{1.5, 3},
		map[string]any{"a": 3},
		map[string]string{},
	} {
		isRefused(t, in[[]any]{[]any{int8(1), uint8(200), []any{}, v}}, "].V, a ", "an interface forgets")
	}
	comesBack(t, in[[]any]{[]any{
		nil, true, 1.5, float32(1), "a",
		[]byte{1},
		int8(3), uint16(300), time.Unix(5, 0).UTC(),
		map[string]any{"a": []any{}},
	}})
}

func TestATimeAsAKeyIsFoundAgainOrRefused(t *testing.T) {
	type slot struct {
		Room string
		At   time.Time
	}
	for _, zone := range []*time.Location{
		time.UTC, time.Local, time.FixedZone("", 0), time.FixedZone("", 7200),
	} {
		at := time.Unix(5, 0).In(zone)
		back, err := readAs[in[map[slot]bool]](t, in[map[slot]bool]{map[slot]bool{{"hall", at}: true}})
		require.NoError(t, err)
		assert.True(t, back.V[slot{"hall", at}], zone)
	}
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	for _, zone := range []*time.Location{berlin, time.FixedZone("CET", 3600), time.FixedZone("", 19800)} {
		at := time.Unix(5, 0).In(zone)
		isRefused(t, in[map[time.Time]bool]{map[time.Time]bool{at: true}}, "].V:", "call UTC on such keys")
		pointed := in[map[*slot]time.Time]{map[*slot]time.Time{{"hall", at}: at}}
		assert.NoError(t, imaging.OfStruct(&pointed)(io.Discard))
	}
}

func changed[To, From any](t *testing.T, values ...From) (map[int]To, error) {
	t.Helper()
	stored, back := map[int]From{}, map[int]To{}
	for i, v := range values {
		stored[i] = v
	}
	return back, imaging.RestoreMap(back, written(t, imaging.OfMap(stored)))
}

// The library cannot write this struct at all, which must not pass for a function that is registered with it.
func TestAnInlinedPointerHidesNoUnexportedField(t *testing.T) {
	type Hiding struct{ Shown, hidden int }
	type outer struct {
		*Hiding `msgpack:",inline"`
	}
	isRefused(t, in[[]outer]{[]outer{{&Hiding{1, 2}}}}, "Hiding.hidden, which is unexported")
}

func TestARenameToOmitemptyIsRefused(t *testing.T) {
	type noted struct {
		Name string
		Note string `msgpack:",omitempty"`
	}
	_, err := changed[noted](t, struct{ Name, Mail string }{"ann", "a@b"})
	require.ErrorContains(t, err, "values of untyped_test.noted.Mail, which this build lacks")
}

// Commit c6768a04 has written this image. Commit 563d37ee hashes the same bytes, although it knows no list.
func TestUnusedFieldsAreListedOutsideTheDigest(t *testing.T) {
	type optional struct {
		A, B int `msgpack:",omitempty"`
	}
	const entry = "\x01\x81\xa1A\x01"
	const list = "\x00\x00\x00\x00\x00\x00\x00\x10\x01\x00\x93\xa0\xc0\x91\x93\xa1-\xc0\x91\x93\xa1B\xc0\xc0"
	image := imaging.OfMap(map[int]optional{1: {A: 1}})
	assert.Equal(t, "\x00\xcc\x01\x02\x01\x81\xa0\xc7\x18\xff"+list+entry, written(t, image).String())
	released := fnv.New64()
	_, _ = io.WriteString(released, "\x00\x01\x01"+entry)
	assert.Equal(t, released.Sum64(), digestOf(t, image))
	used := written(t, imaging.OfMap(map[int]optional{1: {A: 1}, 2: {B: 1}})).String()
	assert.True(t, strings.HasPrefix(used, "\x00\x01\x02"+entry), "an image of used fields has no list")
}
